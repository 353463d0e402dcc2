// Written by `npm run texts`.
import en from '../en/operate.ts'
import zh from '../zh/operate.ts'
import type { FeatureTexts } from '../words.ts'

export const OPERATE_TEXTS: FeatureTexts<typeof en> = { en, zh }
