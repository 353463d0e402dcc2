// Written by `npm run texts`.
import en from '../en/loadErrors.ts'
import zh from '../zh/loadErrors.ts'
import type { FeatureTexts } from '../words.ts'

export const LOAD_ERRORS_TEXTS: FeatureTexts<typeof en> = { en, zh }
