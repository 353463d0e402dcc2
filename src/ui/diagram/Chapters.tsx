/** An accordion of the run's chapters (episodes, such as a launch). The open one holds the sequence diagram's rows. */
import type { Chapter } from '#derive/overview/chapter.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { Fragment, memo, type ReactNode, useEffect, useState } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import styles from './diagram.module.css'
import { useJobGroups } from './useJobGroups.tsx'

/** Number of chapters listed on each side of the open one; a button triples it. */
const INITIAL_PER_SIDE = 25
/** In a longer list, the lines out of view are written only when the cursor has rested for a moment. */
const MAX_EAGER_LINES = 40
const REST_MS = 250

export interface ChaptersProps<C> {
  readonly chapters: readonly C[]
  /** Id of the expanded chapter. */
  readonly open: string | null
  readonly colorOf: (owner: Owner | null) => string
  readonly isDimmed?: ((owner: Owner | null) => boolean) | undefined
  readonly onOpenChapter?: ((chapter: C) => void) | undefined
  /** If given, a click on the triangle, or Shift+Enter, calls this instead. */
  readonly onToggleChapter?: ((chapter: C) => void) | undefined
  /** If the open chapter is listed below later ones: the time at which it continues. */
  readonly continuesAtMs?: number | undefined
  /** By default the chapter's start in virtual time. */
  readonly timeOf?: (chapter: C) => string
  /** The text at the right of a line; by default what came of the chapter. */
  readonly remarkOf?: ((chapter: C) => string | undefined) | undefined
}

interface ListProps<C> extends ChaptersProps<C> {
  /** How many lines on each side of the open chapter can be in view. */
  readonly linesInView: number
  readonly children: ReactNode
}

export function Chapters<C extends Chapter>(props: ListProps<C>): ReactNode {
  const { chapters, open, linesInView, children } = props
  const { t } = useWords('overview')
  const [countPerSide, setCountPerSide] = useState(INITIAL_PER_SIDE)
  const { lines, expandedCount, isListed, groupLineAbove } = useJobGroups(chapters, open, props.colorOf(null))
  const openIndex = lines.findIndex(({ id }) => id === open)
  const middle = openIndex < 0 ? lines.length : openIndex
  const reach = countPerSide + expandedCount
  const [from, to] = [Math.max(0, middle - reach), Math.min(lines.length, middle + reach + 1)]

  const [restedOn, setRestedOn] = useState(chapters)
  const isMoving = lines.length > MAX_EAGER_LINES && restedOn !== chapters
  useEffect(() => {
    const timer = isMoving ? setTimeout(() => setRestedOn(chapters), REST_MS) : undefined
    return () => clearTimeout(timer)
  }, [isMoving, chapters])
  const catchUp = isMoving ? () => setRestedOn(chapters) : undefined

  const moreButton = (label: string): ReactNode => (
    <li>
      <Button variant="bare" wide onClick={() => setCountPerSide(countPerSide * 3)}>
        {label}
      </Button>
    </li>
  )
  return (
    <ol className={styles.chapters} aria-label={t('chapters')} onWheel={catchUp} onTouchMove={catchUp}>
      {from > 0 ? moreButton(t('earlier', { count: from })) : null}
      {lines.slice(from, to).map((chapter, index) => (
        <Fragment key={chapter.id}>
          {groupLineAbove(chapter)}
          {isListed(chapter) ? (
            <li data-chapter={chapter.id}>
              <Deferrable
                isOpen={chapter.id === open}
                isDeferred={isMoving && Math.abs(from + index - middle) > linesInView}
              >
                <Line list={props} chapter={chapter} />
              </Deferrable>
              {chapter.id === open ? children : null}
            </li>
          ) : null}
        </Fragment>
      ))}
      {to < lines.length ? moreButton(t('later', { count: lines.length - to })) : null}
    </ol>
  )
}

/** A deferred line keeps what it shows. A new one is empty. */
const Deferrable = memo(
  ({
    isDeferred,
    children,
  }: {
    readonly isOpen: boolean
    readonly isDeferred: boolean
    readonly children: ReactNode
  }) => (isDeferred ? <div className={styles.chapter} /> : children),
  (shown, next) => next.isDeferred && !shown.isOpen,
)

function Line<C extends Chapter>({ list, chapter }: { readonly list: ChaptersProps<C>; readonly chapter: C }) {
  const { colorOf, isDimmed, onOpenChapter, onToggleChapter = onOpenChapter, timeOf, remarkOf } = list
  const { t, number } = useWords('overview')
  const { label, kind, owner } = chapter
  const isOpen = chapter.id === list.open
  const timeText = (ms: number): string => t('time.s', { s: number(ms / 1000, 1) })
  const time = timeText((isOpen ? list.continuesAtMs : undefined) ?? chapter.fromMs)
  return (
    <button
      type="button"
      className={styles.chapter}
      aria-expanded={isOpen}
      data-trouble={chapter.isResultTrouble || undefined}
      data-dimmed={isDimmed?.(owner) || undefined}
      onClick={({ target }) => ((target as Element).closest('svg') ? onToggleChapter : onOpenChapter)?.(chapter)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' || !event.shiftKey) return
        event.preventDefault()
        onToggleChapter?.(chapter)
      }}
    >
      <Icon name={isOpen ? 'down' : 'right'} />
      <time>{timeOf?.(chapter) ?? time}</time>
      <i style={{ background: kind === 'fault' && chapter.isTrouble ? 'var(--trouble)' : colorOf(owner) }} />
      <span>{time === timeText(chapter.fromMs) ? label : t('continued', { label })}</span>
      <small>{remarkOf?.(chapter) ?? chapter.result}</small>
    </button>
  )
}
