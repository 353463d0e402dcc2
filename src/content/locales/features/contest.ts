// Written by `npm run texts`.
import en from '../en/contest.ts'
import type { DiagramTexts } from '../words.ts'

export const CONTEST_TEXTS: DiagramTexts<typeof en> = { en, name: 'contest' }
