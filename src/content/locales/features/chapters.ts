// Written by `npm run texts`.
import en from '../en/chapters.ts'
import zh from '../zh/chapters.ts'
import type { FeatureTexts } from '../words.ts'

export const CHAPTERS_TEXTS: FeatureTexts<typeof en> = { en, zh }
