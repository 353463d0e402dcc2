// Written by `npm run texts`.
import en from '../en/capacity.ts'
import zh from '../zh/capacity.ts'
import type { FeatureTexts } from '../words.ts'

export const CAPACITY_TEXTS: FeatureTexts<typeof en> = { en, zh }
