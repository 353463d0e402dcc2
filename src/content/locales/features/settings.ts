// Written by `npm run texts`.
import en from '../en/settings.ts'
import zh from '../zh/settings.ts'
import type { FeatureTexts } from '../words.ts'

export const SETTINGS_TEXTS: FeatureTexts<typeof en> = { en, zh }
