// Written by `npm run texts`.
import en from '../en/aftermath.ts'
import zh from '../zh/aftermath.ts'
import type { FeatureTexts } from '../words.ts'

export const AFTER_TEXTS: FeatureTexts<typeof en> = { en, zh }
