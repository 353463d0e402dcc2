// Written by `npm run texts`.
import en from '../en/marathonMessages.ts'
import zh from '../zh/marathonMessages.ts'
import type { FeatureTexts } from '../words.ts'

export const MARATHON_MESSAGES_TEXTS: FeatureTexts<typeof en> = { en, zh }
