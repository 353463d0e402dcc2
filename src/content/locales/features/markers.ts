// Written by `npm run texts`.
import en from '../en/markers.ts'
import zh from '../zh/markers.ts'
import type { FeatureTexts } from '../words.ts'

export const MARKERS_TEXTS: FeatureTexts<typeof en> = { en, zh }
