// Written by `npm run texts`.
import en from '../en/chapterLines.ts'
import type { DiagramTexts } from '../words.ts'

export const CHAPTER_LINES_TEXTS: DiagramTexts<typeof en> = { en, name: 'chapterLines' }
