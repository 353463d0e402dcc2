// Written by `npm run texts`.
import en from '../en/inspector.ts'
import zh from '../zh/inspector.ts'
import type { FeatureTexts } from '../words.ts'

export const INSPECTOR_TEXTS: FeatureTexts<typeof en> = { en, zh }
