// Written by `npm run texts`.
import en from '../en/cluster.ts'
import zh from '../zh/cluster.ts'
import type { FeatureTexts } from '../words.ts'

export const CLUSTER_TEXTS: FeatureTexts<typeof en> = { en, zh }
