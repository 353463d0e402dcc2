// Written by `npm run texts`.
import en from '../en/lessonEditor.ts'
import zh from '../zh/lessonEditor.ts'
import type { FeatureTexts } from '../words.ts'

export const LESSON_EDITOR_TEXTS: FeatureTexts<typeof en> = { en, zh }
