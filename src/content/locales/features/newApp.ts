// Written by `npm run texts`.
import en from '../en/newApp.ts'
import zh from '../zh/newApp.ts'
import type { FeatureTexts } from '../words.ts'

export const NEW_APP_TEXTS: FeatureTexts<typeof en> = { en, zh }
