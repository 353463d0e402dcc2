// Written by `npm run texts`.
import en from '../en/drf.ts'
import zh from '../zh/drf.ts'
import type { FeatureTexts } from '../words.ts'

export const DRF_TEXTS: FeatureTexts<typeof en> = { en, zh }
