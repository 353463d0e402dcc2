/** List of all differences, with folded equal records between them; the one at the cursor is highlighted. */
import type { Difference } from '#derive/compare/differences.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { useMoment } from '../../../widgets/moment.ts'
import styles from './compare.module.css'
import { recordName, timesOf, type Labels } from './differenceText.ts'
import type { Paired } from './useComparison.ts'

/** Number of rows shown around the cursor. */
const MAX_ROWS = 120

const SIGNS: Readonly<Record<Difference['kind'], string>> = { left: '◁', right: '▷', moved: '⇅', changed: '≠' }

interface RowProps extends Paired {
  readonly k: number
  readonly here: boolean
}

function Row({ k, here, pair, labels, navigation }: RowProps): ReactNode {
  const { say, words } = labels
  const difference = pair.differences.list[k] as Difference
  const { kind, left, right, at } = difference
  const what = recordName(labels, left >= 0 ? pair.models.left : pair.models.right, left >= 0 ? left : right)
  const [a, b] = kind === 'moved' ? timesOf(pair, difference) : [at, at]
  const when = a === b ? words.seconds(a) : say('shift', { a: words.seconds(a), b: words.seconds(b) })
  const row = useRef<HTMLLIElement>(null)
  useEffect(() => {
    if (here) row.current?.scrollIntoView({ block: 'nearest' })
  }, [here])
  return (
    <li ref={row} data-kind={kind}>
      <button
        type="button"
        className={styles.press}
        aria-current={here ? 'step' : undefined}
        aria-pressed={k === navigation.chosen}
        onClick={() => navigation.choose(k)}
      >
        <span className={styles.sign} aria-hidden="true">
          {SIGNS[kind]}
        </span>
        <span className={styles.when}>{when}</span>
        <span className={styles.what}>{what}</span>
        <span className={styles.kind}>{say(`kind.${kind}`)}</span>
      </button>
    </li>
  )
}

function Equal({ count, labels }: { readonly count: number; readonly labels: Labels }): ReactNode {
  return count === 0 ? null : <li className={styles.equal}>{labels.say('equal', { count })}</li>
}

export function DifferenceList(props: Paired): ReactNode {
  const { pair, labels, navigation } = props
  const { list, counts, equalAfter } = pair.differences
  const moment = useMoment()
  const here = navigation.chosen ?? list.findLastIndex(({ at }) => at <= moment.at)
  const first = Math.max(0, Math.min(here - MAX_ROWS / 2, list.length - MAX_ROWS))
  const shown = list.slice(first, first + MAX_ROWS)
  const behind = list.length - first - shown.length
  const { say } = labels
  const kinds = (['left', 'right', 'moved', 'changed'] as const).filter((kind) => counts[kind] > 0)
  return (
    <section className={styles.panel} aria-label={say('list')}>
      <ol className={styles.rows}>
        <li className={styles.kinds}>
          {labels.words.series(kinds.map((kind) => say(`count.${kind}`, { count: counts[kind] })))}
        </li>
        {first > 0 ? <li className={styles.equal}>{say('list.more', { count: first })}</li> : null}
        {shown.flatMap((difference, i) => [
          <Equal key={`e${first + i}`} count={difference.equalBefore} labels={labels} />,
          <Row key={first + i} {...props} k={first + i} here={first + i === here} />,
        ])}
        {behind > 0 ? <li className={styles.equal}>{say('list.more', { count: behind })}</li> : null}
        {behind > 0 ? null : <Equal count={equalAfter} labels={labels} />}
      </ol>
    </section>
  )
}
