// Written by `npm run texts`.
import en from '../en/bcsMessages.ts'
import zh from '../zh/bcsMessages.ts'
import type { FeatureTexts } from '../words.ts'

export const BCS_MESSAGES_TEXTS: FeatureTexts<typeof en> = { en, zh }
