// Written by `npm run texts`.
import en from '../en/explain.ts'
import zh from '../zh/explain.ts'
import type { FeatureTexts } from '../words.ts'

export const EXPLAIN_TEXTS: FeatureTexts<typeof en> = { en, zh }
