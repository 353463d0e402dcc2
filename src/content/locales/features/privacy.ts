// Written by `npm run texts`.
import en from '../en/privacy.ts'
import zh from '../zh/privacy.ts'
import type { FeatureTexts } from '../words.ts'

export const PRIVACY_TEXTS: FeatureTexts<typeof en> = { en, zh }
