// Written by `npm run texts`.
import en from '../en/contest.ts'
import zh from '../zh/contest.ts'
import type { FeatureTexts } from '../words.ts'

export const CONTEST_TEXTS: FeatureTexts<typeof en> = { en, zh }
