// Written by `npm run texts`.
import en from '../en/handout.ts'
import zh from '../zh/handout.ts'
import type { FeatureTexts } from '../words.ts'

export const HANDOUT_TEXTS: FeatureTexts<typeof en> = { en, zh }
