/** The limit of a role as a bar: used and free parts, and the part of another instance that exceeds the limit. */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { WhyFacts } from '#model/questions.ts'
import { type ReactNode, useId } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { capacityText } from './whyText.ts'
import styles from './limit.module.css'

const WIDTH = 360
const HEIGHT = 28

export function Limit({ facts }: { readonly facts: WhyFacts }): ReactNode {
  const words = useWords(WHY_TEXTS)
  const hatch = useId()
  const { role = '', resource = 'cpus' } = facts
  const [limit, used, needed] = [Number(facts['limit']), Number(facts['used']), Number(facts['needed'])]
  const missing = Math.max(0, used + needed - limit)
  const scale = WIDTH / Math.max(limit + missing, 0.001)
  const amount = (value: number): string => capacityText(words, `${resource}:${Math.round(value * 1000) / 1000}`)
  const bar = { y: 1, height: HEIGHT, rx: 2 }
  return (
    <section className={styles.picture}>
      <svg className={styles.bar} viewBox={`0 0 ${WIDTH + 2} ${HEIGHT + 2}`} aria-hidden="true">
        <defs>
          <pattern id={hatch} width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
            <path className={styles.hatch} d="M0 0V7" />
          </pattern>
        </defs>
        <rect className={styles.free} {...bar} x={1} width={limit * scale} />
        <rect className={styles.hull} {...bar} x={1} width={Math.min(used, limit) * scale} />
        <rect
          className={styles.missing}
          {...bar}
          x={1 + limit * scale}
          width={missing * scale}
          fill={`url(#${hatch})`}
        />
      </svg>
      <p className={styles.limit}>
        <b>{words.t('picture.limit', { role, amount: amount(limit) })}</b>
        <small>{words.t('picture.used', { amount: amount(used) })}</small>
        <small className={styles.wrong}>{words.t('picture.missing', { amount: amount(missing) })}</small>
      </p>
    </section>
  )
}
