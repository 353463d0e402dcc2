import { CLUSTER_TEXTS } from '#content/locales/features/cluster.ts'
import { DRF_TEXTS } from '#content/locales/features/drf.ts'
import { type FeatureTexts, LANGS } from '#content/locales/words.ts'
import { useWords } from '../../../widgets/context.ts'
import type { DrfWords } from './drfText.ts'

const TEXTS = Object.fromEntries(
  LANGS.map((lang) => [lang, { ...CLUSTER_TEXTS[lang], ...DRF_TEXTS[lang] }]),
) as FeatureTexts<typeof CLUSTER_TEXTS.en & typeof DRF_TEXTS.en>

/** The texts of the DRF picture, and those of the cluster picture for amounts. */
export function useDrfWords(): DrfWords {
  return useWords(TEXTS)
}
