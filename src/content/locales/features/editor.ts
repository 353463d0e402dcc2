// Written by `npm run texts`.
import en from '../en/editor.ts'
import zh from '../zh/editor.ts'
import type { FeatureTexts } from '../words.ts'

export const EDITOR_TEXTS: FeatureTexts<typeof en> = { en, zh }
