// Written by `npm run texts`.
import en from '../en/chapters.ts'
import type { DiagramTexts } from '../words.ts'

export const CHAPTERS_TEXTS: DiagramTexts<typeof en> = { en, name: 'chapters' }
