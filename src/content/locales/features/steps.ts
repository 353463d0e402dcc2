// Written by `npm run texts`.
import en from '../en/steps.ts'
import zh from '../zh/steps.ts'
import type { FeatureTexts } from '../words.ts'

export const STEP_TEXTS: FeatureTexts<typeof en> = { en, zh }
