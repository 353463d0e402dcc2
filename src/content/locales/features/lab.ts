// Written by `npm run texts`.
import en from '../en/lab.ts'
import zh from '../zh/lab.ts'
import type { FeatureTexts } from '../words.ts'

export const LAB_TEXTS: FeatureTexts<typeof en> = { en, zh }
