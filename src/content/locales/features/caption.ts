// Written by `npm run texts`.
import en from '../en/caption.ts'
import zh from '../zh/caption.ts'
import type { FeatureTexts } from '../words.ts'

export const CAPTION_TEXTS: FeatureTexts<typeof en> = { en, zh }
