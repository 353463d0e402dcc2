// Written by `npm run texts`.
import en from '../en/transcript.ts'
import zh from '../zh/transcript.ts'
import type { FeatureTexts } from '../words.ts'

export const TRANSCRIPT_TEXTS: FeatureTexts<typeof en> = { en, zh }
