// Written by `npm run texts`.
import en from '../en/search.ts'
import zh from '../zh/search.ts'
import type { FeatureTexts } from '../words.ts'

export const SEARCH_TEXTS: FeatureTexts<typeof en> = { en, zh }
