// Written by `npm run texts`.
import en from '../en/runs.ts'
import zh from '../zh/runs.ts'
import type { FeatureTexts } from '../words.ts'

export const RUNS_TEXTS: FeatureTexts<typeof en> = { en, zh }
