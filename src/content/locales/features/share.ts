// Written by `npm run texts`.
import en from '../en/share.ts'
import zh from '../zh/share.ts'
import type { FeatureTexts } from '../words.ts'

export const SHARE_TEXTS: FeatureTexts<typeof en> = { en, zh }
