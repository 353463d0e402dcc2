// Written by `npm run texts`.
import en from '../en/premises.ts'
import zh from '../zh/premises.ts'
import type { FeatureTexts } from '../words.ts'

export const PREMISES_TEXTS: FeatureTexts<typeof en> = { en, zh }
