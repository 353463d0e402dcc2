import { CLUSTER_TEXTS } from '#content/locales/features/cluster.ts'
import { DRF_TEXTS } from '#content/locales/features/drf.ts'
import { useWords } from '../../widgets/context.ts'
import type { DrfWords } from './drfText.ts'

const TEXTS = { en: { ...CLUSTER_TEXTS.en, ...DRF_TEXTS.en }, zh: { ...CLUSTER_TEXTS.zh, ...DRF_TEXTS.zh } }

/** The texts of the DRF picture, and those of the cluster picture for amounts. */
export function useDrfWords(): DrfWords {
  return useWords(TEXTS)
}
