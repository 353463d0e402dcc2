// Written by `npm run texts`.
import en from '../en/warnings.ts'
import zh from '../zh/warnings.ts'
import type { FeatureTexts } from '../words.ts'

export const WARNINGS_TEXTS: FeatureTexts<typeof en> = { en, zh }
