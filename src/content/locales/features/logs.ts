// Written by `npm run texts`.
import en from '../en/logs.ts'
import zh from '../zh/logs.ts'
import type { FeatureTexts } from '../words.ts'

export const LOGS_TEXTS: FeatureTexts<typeof en> = { en, zh }
