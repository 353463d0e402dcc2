// Written by `npm run texts`.
import en from '../en/chapterLines.ts'
import zh from '../zh/chapterLines.ts'
import type { FeatureTexts } from '../words.ts'

export const CHAPTER_LINES_TEXTS: FeatureTexts<typeof en> = { en, zh }
