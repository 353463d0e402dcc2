// Written by `npm run texts`.
import en from '../en/stepCaption.ts'
import zh from '../zh/stepCaption.ts'
import type { FeatureTexts } from '../words.ts'

export const STEP_CAPTION_TEXTS: FeatureTexts<typeof en> = { en, zh }
