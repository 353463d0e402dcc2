// Written by `npm run texts`.
import en from '../en/launchFaults.ts'
import zh from '../zh/launchFaults.ts'
import type { FeatureTexts } from '../words.ts'

export const LAUNCH_FAULTS_TEXTS: FeatureTexts<typeof en> = { en, zh }
