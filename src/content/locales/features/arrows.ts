// Written by `npm run texts`.
import en from '../en/arrows.ts'
import zh from '../zh/arrows.ts'
import type { FeatureTexts } from '../words.ts'

export const ARROW_TEXTS: FeatureTexts<typeof en> = { en, zh }
