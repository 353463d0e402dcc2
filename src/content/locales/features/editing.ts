// Written by `npm run texts`.
import en from '../en/editing.ts'
import zh from '../zh/editing.ts'
import type { FeatureTexts } from '../words.ts'

export const EDITING_TEXTS: FeatureTexts<typeof en> = { en, zh }
