// Written by `npm run texts`.
import en from '../en/help.ts'
import zh from '../zh/help.ts'
import type { FeatureTexts } from '../words.ts'

export const HELP_TEXTS: FeatureTexts<typeof en> = { en, zh }
