// Written by `npm run texts`.
import { en } from './en/index.ts'
import { zh } from './zh/index.ts'
import type { Dictionary, Lang } from './words.ts'

export const DICTIONARIES: Readonly<Record<Lang, Dictionary>> = { en, zh }
