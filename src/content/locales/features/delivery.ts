// Written by `npm run texts`.
import en from '../en/delivery.ts'
import zh from '../zh/delivery.ts'
import type { FeatureTexts } from '../words.ts'

export const DELIVERY_TEXTS: FeatureTexts<typeof en> = { en, zh }
