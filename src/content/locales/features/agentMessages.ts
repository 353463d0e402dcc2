// Written by `npm run texts`.
import en from '../en/agentMessages.ts'
import zh from '../zh/agentMessages.ts'
import type { FeatureTexts } from '../words.ts'

export const AGENT_MESSAGES_TEXTS: FeatureTexts<typeof en> = { en, zh }
