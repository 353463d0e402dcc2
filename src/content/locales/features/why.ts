// Written by `npm run texts`.
import en from '../en/why.ts'
import type { DiagramTexts } from '../words.ts'

export const WHY_TEXTS: DiagramTexts<typeof en> = { en, name: 'why' }
