/** Sequence diagram labels for `--lang`. The "figure" is the DC/OS documentation's numbered diagram of a launch. */
import { loadWords } from '#content/locales/index.ts'
import type { Lang } from '#content/locales/words.ts'
import type { Participant } from '#narration/text/participants.ts'
import { stepLabel } from '#model/messages/catalogue.ts'

export interface TranslatedLabels {
  /** Label of a step, such as `step 3: decline offer`. */
  readonly step: (step: number) => string
  /** The figure's label of a message by its key; the key itself if there is none. */
  readonly words: (figure: string) => string
  readonly laneName: (lane: Participant) => string
}

export async function translatedLabels(lang: Lang): Promise<TranslatedLabels> {
  const { t, maybe } = await loadWords(lang)
  return {
    step: (step) => t('message.withStep', { n: step, name: t(`message.${stepLabel(step)}`) }),
    words: (figure) => maybe(`message.${figure}`, {}, figure),
    laneName: ({ role, id }) => {
      const name = maybe(`lane.${role}`, {}, role)
      return id === role ? name : `${name} ${id}`
    },
  }
}
