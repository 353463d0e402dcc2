// Written by `npm run texts`.
import en from '../en/story.ts'
import zh from '../zh/story.ts'
import type { FeatureTexts } from '../words.ts'

export const STORY_TEXTS: FeatureTexts<typeof en> = { en, zh }
