// Written by `npm run texts`.
import en from '../en/live.ts'
import zh from '../zh/live.ts'
import type { FeatureTexts } from '../words.ts'

export const LIVE_TEXTS: FeatureTexts<typeof en> = { en, zh }
