// Written by `npm run texts`.
import en from '../en/jsonErrors.ts'
import zh from '../zh/jsonErrors.ts'
import type { FeatureTexts } from '../words.ts'

export const JSON_ERRORS_TEXTS: FeatureTexts<typeof en> = { en, zh }
