// Written by `npm run texts`.
import en from '../en/presentation.ts'
import zh from '../zh/presentation.ts'
import type { FeatureTexts } from '../words.ts'

export const PRESENTATION_TEXTS: FeatureTexts<typeof en> = { en, zh }
