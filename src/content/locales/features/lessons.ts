// Written by `npm run texts`.
import en from '../en/lessons.ts'
import zh from '../zh/lessons.ts'
import type { FeatureTexts } from '../words.ts'

export const LESSON_TEXTS: FeatureTexts<typeof en> = { en, zh }
