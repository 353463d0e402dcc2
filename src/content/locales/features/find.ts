// Written by `npm run texts`.
import en from '../en/find.ts'
import zh from '../zh/find.ts'
import type { FeatureTexts } from '../words.ts'

export const FIND_TEXTS: FeatureTexts<typeof en> = { en, zh }
