/** The order of offers before and after the user's change of a weight or quota. */
import { orderAroundChange } from '#derive/drf/change.ts'
import type { NextOffer } from '#derive/drf/next.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { ReactNode } from 'react'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './drf.module.css'
import { decidingShareText, type DrfWords, useDrfWords } from './drfText.ts'

const MAX_LINES = 5

/** Each framework with the share that decides its place. An unmet guarantee comes before all shares. */
function rankingLines(words: DrfWords, order: NextOffer): readonly string[] {
  const { entries, winner, guaranteedRole, frameworksAtLimit } = order
  const guaranteed = guaranteedRole === null ? undefined : entries[winner]
  const sorted = guaranteed ? [guaranteed, ...entries.filter((entry) => entry !== guaranteed)] : entries
  return sorted.slice(0, MAX_LINES).map((entry) => {
    const params = { name: frameworkName(entry.framework), share: decidingShareText(words, order, entry) }
    if (entry === guaranteed) return words.t('change.guaranteed', params)
    return words.t(frameworksAtLimit.includes(entry.framework) ? 'change.limited' : 'change.place', params)
  })
}

export function OrderChange({ moment }: { readonly moment: TraceMoment }): ReactNode {
  const words = useDrfWords()
  const orders = orderAroundChange(moment)
  if (!orders) return null
  return (
    <div className={styles.change}>
      {(['before', 'after'] as const).map((when) => (
        <div key={when} data-order={when}>
          <h3>{words.t(`change.${when}`)}</h3>
          <ol>
            {rankingLines(words, orders[when]).map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ol>
        </div>
      ))}
    </div>
  )
}
