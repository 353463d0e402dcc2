// Written by `npm run texts`.
import en from '../en/allocation.ts'
import zh from '../zh/allocation.ts'
import type { FeatureTexts } from '../words.ts'

export const ALLOCATION_TEXTS: FeatureTexts<typeof en> = { en, zh }
