// Written by `npm run texts`.
import en from '../en/loss.ts'
import zh from '../zh/loss.ts'
import type { FeatureTexts } from '../words.ts'

export const LOSS_TEXTS: FeatureTexts<typeof en> = { en, zh }
