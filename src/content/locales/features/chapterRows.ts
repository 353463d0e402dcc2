// Written by `npm run texts`.
import en from '../en/chapterRows.ts'
import zh from '../zh/chapterRows.ts'
import type { FeatureTexts } from '../words.ts'

export const CHAPTER_ROWS_TEXTS: FeatureTexts<typeof en> = { en, zh }
