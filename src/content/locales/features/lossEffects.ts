// Written by `npm run texts`.
import en from '../en/lossEffects.ts'
import type { DiagramTexts } from '../words.ts'

export const LOSS_EFFECTS_TEXTS: DiagramTexts<typeof en> = { en, name: 'lossEffects' }
