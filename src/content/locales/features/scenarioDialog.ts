// Written by `npm run texts`.
import en from '../en/scenarioDialog.ts'
import zh from '../zh/scenarioDialog.ts'
import type { FeatureTexts } from '../words.ts'

export const SCENARIO_DIALOG_TEXTS: FeatureTexts<typeof en> = { en, zh }
