// Written by `npm run texts`.
import en from '../en/storyboard.ts'
import zh from '../zh/storyboard.ts'
import type { FeatureTexts } from '../words.ts'

export const STORYBOARD_TEXTS: FeatureTexts<typeof en> = { en, zh }
