// Written by `npm run texts`.
import en from '../en/glossary.ts'
import zh from '../zh/glossary.ts'
import type { FeatureTexts } from '../words.ts'

export const GLOSSARY_TEXTS: FeatureTexts<typeof en> = { en, zh }
