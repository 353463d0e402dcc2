// Written by `npm run texts`.
import en from '../en/sweep.ts'
import zh from '../zh/sweep.ts'
import type { FeatureTexts } from '../words.ts'

export const SWEEP_TEXTS: FeatureTexts<typeof en> = { en, zh }
