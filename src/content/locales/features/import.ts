// Written by `npm run texts`.
import en from '../en/import.ts'
import zh from '../zh/import.ts'
import type { FeatureTexts } from '../words.ts'

export const IMPORT_TEXTS: FeatureTexts<typeof en> = { en, zh }
