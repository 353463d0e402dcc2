// Written by `npm run texts`.
import en from '../en/briefing.ts'
import zh from '../zh/briefing.ts'
import type { FeatureTexts } from '../words.ts'

export const BRIEFING_TEXTS: FeatureTexts<typeof en> = { en, zh }
