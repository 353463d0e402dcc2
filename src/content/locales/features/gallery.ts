// Written by `npm run texts`.
import en from '../en/gallery.ts'
import zh from '../zh/gallery.ts'
import type { FeatureTexts } from '../words.ts'

export const GALLERY_TEXTS: FeatureTexts<typeof en> = { en, zh }
