import { type Dictionary, FEATURES } from '../words.ts'
import { initial } from './initial.ts'
import lazyFeatures from './lazyFeatures.ts'

export const en: Dictionary = { ...initial, [FEATURES]: { ...initial[FEATURES], ...lazyFeatures } }
