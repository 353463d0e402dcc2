// Written by `npm run texts`.
import en from '../en/why.ts'
import zh from '../zh/why.ts'
import type { FeatureTexts } from '../words.ts'

export const WHY_TEXTS: FeatureTexts<typeof en> = { en, zh }
