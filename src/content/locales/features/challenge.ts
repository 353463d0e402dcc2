// Written by `npm run texts`.
import en from '../en/challenge.ts'
import zh from '../zh/challenge.ts'
import type { FeatureTexts } from '../words.ts'

export const CHALLENGE_TEXTS: FeatureTexts<typeof en> = { en, zh }
