// Written by `npm run texts`.
import en from '../en/units.ts'
import zh from '../zh/units.ts'
import type { FeatureTexts } from '../words.ts'

export const UNIT_TEXTS: FeatureTexts<typeof en> = { en, zh }
