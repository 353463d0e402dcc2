// Written by `npm run texts`.
import en from '../en/until.ts'
import zh from '../zh/until.ts'
import type { FeatureTexts } from '../words.ts'

export const UNTIL_TEXTS: FeatureTexts<typeof en> = { en, zh }
