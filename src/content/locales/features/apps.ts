// Written by `npm run texts`.
import en from '../en/apps.ts'
import zh from '../zh/apps.ts'
import type { FeatureTexts } from '../words.ts'

export const APP_TEXTS: FeatureTexts<typeof en> = { en, zh }
