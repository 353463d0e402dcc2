// Written by `npm run texts`.
import en from '../en/jsonErrors.ts'
import type { DiagramTexts } from '../words.ts'

export const JSON_ERRORS_TEXTS: DiagramTexts<typeof en> = { en, name: 'jsonErrors' }
