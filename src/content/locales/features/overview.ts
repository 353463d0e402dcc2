// Written by `npm run texts`.
import en from '../en/overview.ts'
import zh from '../zh/overview.ts'
import type { FeatureTexts } from '../words.ts'

export const OVERVIEW_TEXTS: FeatureTexts<typeof en> = { en, zh }
