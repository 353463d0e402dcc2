// Written by `npm run texts`.
import en from '../en/machine.ts'
import zh from '../zh/machine.ts'
import type { FeatureTexts } from '../words.ts'

export const MACHINE_TEXTS: FeatureTexts<typeof en> = { en, zh }
