// Written by `npm run texts`.
import en from '../en/work.ts'
import zh from '../zh/work.ts'
import type { FeatureTexts } from '../words.ts'

export const WORK_TEXTS: FeatureTexts<typeof en> = { en, zh }
