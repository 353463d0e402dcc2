// Written by `npm run texts`.
import en from '../en/chapterActions.ts'
import zh from '../zh/chapterActions.ts'
import type { FeatureTexts } from '../words.ts'

export const CHAPTER_ACTIONS_TEXTS: FeatureTexts<typeof en> = { en, zh }
