// Written by `npm run texts`.
import en from '../en/tour.ts'
import zh from '../zh/tour.ts'
import type { FeatureTexts } from '../words.ts'

export const TOUR_TEXTS: FeatureTexts<typeof en> = { en, zh }
