/** Below the board's lines: the step's changes to machines without a line, and the colour key. Its height is fixed. */
import { sameJson } from '#base/json.ts'
import type { BoardLine, BoardStop } from '#views/charts/board.ts'
import { machineChoice, openStateChart } from '#store/session/machineChoice.ts'
import { cumsum } from 'd3'
import { memo, type ReactNode, useRef } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { textWidth } from '../../../widgets/textWidth.ts'
import { useSize } from '../../../widgets/useSize.ts'
import styles from './board.module.css'
import { stopAttributes } from './BoardLine.tsx'
import lineStyles from './boardLine.module.css'
import { fullLineName, nameStop } from './boardTexts.ts'

/** The gaps and padding of one change, and the room for "Also" and "more". */
const PX = { change: 44, labels: 110 }

const KEY = [
  ['taken', { phase: 'taken' }],
  ['current', { phase: 'current' }],
  ['lit', { phase: 'current', isLit: true }],
  ['ahead', { phase: 'ahead' }],
  ['ended', { phase: 'current', isEnd: true }],
  ['failed', { phase: 'current', isTrouble: true }],
] as const

function OtherChanges({ others }: { readonly others: readonly BoardLine[] }): ReactNode {
  const words = useWords('board')
  const { t, colon } = words
  const row = useRef<HTMLDivElement>(null)
  const { width } = useSize(row)
  const changes = others.map((line) => {
    const last = nameStop(words, line, line.stops.at(-1) as BoardStop)
    return { id: line.id ?? '', label: `${fullLineName(words, line)} → `, last }
  })
  const ends = cumsum(changes, ({ label, last }) => textWidth(label + last.name) + PX.change)
  const count = Math.max(1, ends.filter((end) => end <= width - PX.labels).length)
  const rest = changes
    .slice(count)
    .map(({ label, last }) => label + last.name)
    .join(' · ')
  return (
    <div ref={row} className={styles.others} data-focus-row data-other-changes>
      {changes.length > 0 ? <span>{t('board.also') + colon}</span> : null}
      {changes.slice(0, count).map(({ id, label, last }) => (
        <button
          key={id}
          type="button"
          tabIndex={-1}
          data-tip={`${label}${last.name}${colon}${last.meaning}`}
          onClick={() => openStateChart(id, last.change?.ordinal)}
        >
          <span>{label}</span>
          <span className={lineStyles.state} {...stopAttributes(last)}>
            {last.name}
          </span>
        </button>
      ))}
      {rest ? (
        <button
          type="button"
          className={styles.more}
          tabIndex={-1}
          aria-label={t('board.more') + colon + rest}
          data-tip={rest}
          onClick={() => machineChoice.setState({ showsAll: true })}
        >
          {t('board.more')}
        </button>
      ) : null}
    </div>
  )
}

function UnmemoizedFooter({ others }: { readonly others: readonly BoardLine[] }): ReactNode {
  const { t } = useWords('board')
  const machineWords = useWords('machine')
  return (
    <>
      <OtherChanges others={others} />
      <p className={styles.key} aria-hidden="true">
        {KEY.map(([name, stop]) => (
          <span key={name}>
            <i className={lineStyles.state} {...stopAttributes(stop)} />
            {t(`colours.${name}`)}
          </span>
        ))}
        <span>
          <i className={lineStyles.state} {...stopAttributes({ phase: 'current' })} data-stale />
          {machineWords.t('outOfDate')}
        </span>
      </p>
    </>
  )
}

export const BoardFooter = memo(UnmemoizedFooter, sameJson)
