// Written by `npm run texts`.
import en from '../en/dialogs.ts'
import zh from '../zh/dialogs.ts'
import type { FeatureTexts } from '../words.ts'

export const DIALOGS_TEXTS: FeatureTexts<typeof en> = { en, zh }
