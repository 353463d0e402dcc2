// Written by `npm run texts`.
import en from '../en/compare.ts'
import zh from '../zh/compare.ts'
import type { FeatureTexts } from '../words.ts'

export const COMPARE_TEXTS: FeatureTexts<typeof en> = { en, zh }
