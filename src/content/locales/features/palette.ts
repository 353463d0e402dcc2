// Written by `npm run texts`.
import en from '../en/palette.ts'
import zh from '../zh/palette.ts'
import type { FeatureTexts } from '../words.ts'

export const PALETTE_TEXTS: FeatureTexts<typeof en> = { en, zh }
