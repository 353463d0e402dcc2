// Written by `npm run texts`.
import en from '../en/masterMessages.ts'
import zh from '../zh/masterMessages.ts'
import type { FeatureTexts } from '../words.ts'

export const MASTER_MESSAGES_TEXTS: FeatureTexts<typeof en> = { en, zh }
