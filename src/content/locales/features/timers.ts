// Written by `npm run texts`.
import en from '../en/timers.ts'
import zh from '../zh/timers.ts'
import type { FeatureTexts } from '../words.ts'

export const TIMERS_TEXTS: FeatureTexts<typeof en> = { en, zh }
