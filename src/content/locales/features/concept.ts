// Written by `npm run texts`.
import en from '../en/concept.ts'
import zh from '../zh/concept.ts'
import type { FeatureTexts } from '../words.ts'

export const CONCEPT_TEXTS: FeatureTexts<typeof en> = { en, zh }
