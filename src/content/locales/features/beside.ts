// Written by `npm run texts`.
import en from '../en/beside.ts'
import zh from '../zh/beside.ts'
import type { FeatureTexts } from '../words.ts'

export const BESIDE_TEXTS: FeatureTexts<typeof en> = { en, zh }
