// Written by `npm run texts`.
import en from '../en/schedulerMessages.ts'
import zh from '../zh/schedulerMessages.ts'
import type { FeatureTexts } from '../words.ts'

export const SCHEDULER_MESSAGES_TEXTS: FeatureTexts<typeof en> = { en, zh }
