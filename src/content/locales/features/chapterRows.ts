// Written by `npm run texts`.
import en from '../en/chapterRows.ts'
import type { DiagramTexts } from '../words.ts'

export const CHAPTER_ROWS_TEXTS: DiagramTexts<typeof en> = { en, name: 'chapterRows' }
