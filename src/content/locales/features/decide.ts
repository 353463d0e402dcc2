// Written by `npm run texts`.
import en from '../en/decide.ts'
import zh from '../zh/decide.ts'
import type { FeatureTexts } from '../words.ts'

export const DECIDE_TEXTS: FeatureTexts<typeof en> = { en, zh }
