// Written by `npm run texts`.
import en from '../en/simplifications.ts'
import zh from '../zh/simplifications.ts'
import type { FeatureTexts } from '../words.ts'

export const SIMPLIFICATIONS_TEXTS: FeatureTexts<typeof en> = { en, zh }
