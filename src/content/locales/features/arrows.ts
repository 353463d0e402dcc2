// Written by `npm run texts`.
import en from '../en/arrows.ts'
import type { DiagramTexts } from '../words.ts'

export const ARROW_TEXTS: DiagramTexts<typeof en> = { en, name: 'arrows' }
