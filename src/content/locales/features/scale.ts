// Written by `npm run texts`.
import en from '../en/scale.ts'
import zh from '../zh/scale.ts'
import type { FeatureTexts } from '../words.ts'

export const SCALE_TEXTS: FeatureTexts<typeof en> = { en, zh }
