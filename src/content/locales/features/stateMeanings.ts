// Written by `npm run texts`.
import en from '../en/stateMeanings.ts'
import zh from '../zh/stateMeanings.ts'
import type { FeatureTexts } from '../words.ts'

export const STATE_MEANINGS_TEXTS: FeatureTexts<typeof en> = { en, zh }
