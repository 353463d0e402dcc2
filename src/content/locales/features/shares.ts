// Written by `npm run texts`.
import en from '../en/shares.ts'
import zh from '../zh/shares.ts'
import type { FeatureTexts } from '../words.ts'

export const SHARES_TEXTS: FeatureTexts<typeof en> = { en, zh }
