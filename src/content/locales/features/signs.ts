// Written by `npm run texts`.
import en from '../en/signs.ts'
import zh from '../zh/signs.ts'
import type { FeatureTexts } from '../words.ts'

export const SIGN_TEXTS: FeatureTexts<typeof en> = { en, zh }
