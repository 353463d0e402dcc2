// Written by `npm run texts`.
import en from '../en/lossEffects.ts'
import zh from '../zh/lossEffects.ts'
import type { FeatureTexts } from '../words.ts'

export const LOSS_EFFECTS_TEXTS: FeatureTexts<typeof en> = { en, zh }
