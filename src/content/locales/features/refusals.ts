// Written by `npm run texts`.
import en from '../en/refusals.ts'
import zh from '../zh/refusals.ts'
import type { FeatureTexts } from '../words.ts'

export const REFUSALS_TEXTS: FeatureTexts<typeof en> = { en, zh }
