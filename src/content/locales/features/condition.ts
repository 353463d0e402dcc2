// Written by `npm run texts`.
import en from '../en/condition.ts'
import zh from '../zh/condition.ts'
import type { FeatureTexts } from '../words.ts'

export const CONDITION_TEXTS: FeatureTexts<typeof en> = { en, zh }
