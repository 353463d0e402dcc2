// Written by `npm run texts`.
import en from '../en/submit.ts'
import zh from '../zh/submit.ts'
import type { FeatureTexts } from '../words.ts'

export const SUBMIT_TEXTS: FeatureTexts<typeof en> = { en, zh }
