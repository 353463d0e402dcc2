// Written by `npm run texts`.
import en from '../en/overview.ts'
import type { DiagramTexts } from '../words.ts'

export const OVERVIEW_TEXTS: DiagramTexts<typeof en> = { en, name: 'overview' }
