// Written by `npm run texts`.
import en from '../en/chapterActions.ts'
import type { DiagramTexts } from '../words.ts'

export const CHAPTER_ACTIONS_TEXTS: DiagramTexts<typeof en> = { en, name: 'chapterActions' }
