// Written by `npm run texts`.
import en from '../en/predict.ts'
import zh from '../zh/predict.ts'
import type { FeatureTexts } from '../words.ts'

export const PREDICT_TEXTS: FeatureTexts<typeof en> = { en, zh }
