/** An accordion of the run's chapters (episodes, such as a launch). The open one holds the sequence diagram's rows. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { type ReactNode, useState } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import styles from './diagram.module.css'

/** Number of chapters listed on each side of the open one; a button triples it. */
const INITIAL_PER_SIDE = 25

export interface ChaptersProps<C> {
  readonly chapters: readonly C[]
  /** Id of the expanded chapter. */
  readonly open: string | null
  readonly colorOf: (owner: Owner | null) => string
  readonly isDimmed?: ((owner: Owner | null) => boolean) | undefined
  readonly onOpenChapter?: ((chapter: C) => void) | undefined
  /** If given, a click on the triangle, or Shift+Enter, calls this instead. */
  readonly onToggleChapter?: ((chapter: C) => void) | undefined
  /** Whether the open chapter is listed below later ones. */
  readonly isContinued?: boolean | undefined
  /** By default the chapter's start in virtual time. */
  readonly timeOf?: (chapter: C) => string
  /** The text at the right of a line; by default what came of the chapter. */
  readonly remarkOf?: ((chapter: C) => string | undefined) | undefined
}

export function Chapters<C extends Chapter>(props: ChaptersProps<C> & { readonly children: ReactNode }): ReactNode {
  const { chapters, open, colorOf, isDimmed, onOpenChapter, timeOf, remarkOf, children } = props
  const { onToggleChapter = onOpenChapter, isContinued } = props
  const { t, number } = useWords(OVERVIEW_TEXTS)
  const [countPerSide, setCountPerSide] = useState(INITIAL_PER_SIDE)
  const openIndex = chapters.findIndex(({ id }) => id === open)
  const middle = openIndex < 0 ? chapters.length : openIndex
  const [from, to] = [Math.max(0, middle - countPerSide), Math.min(chapters.length, middle + countPerSide + 1)]
  const dotColor = ({ kind, isTrouble, owner }: Chapter): string =>
    kind === 'fault' && isTrouble ? 'var(--trouble)' : colorOf(owner)
  const moreButton = (label: string): ReactNode => (
    <li>
      <Button variant="bare" wide onClick={() => setCountPerSide(countPerSide * 3)}>
        {label}
      </Button>
    </li>
  )
  return (
    <ol className={styles.chapters} aria-label={t('chapters')}>
      {from > 0 ? moreButton(t('earlier', { count: from })) : null}
      {chapters.slice(from, to).map((chapter) => (
        <li key={chapter.id} data-chapter={chapter.id}>
          <button
            type="button"
            className={styles.chapter}
            aria-expanded={chapter.id === open}
            data-trouble={(chapter.isResultTrouble && remarkOf?.(chapter) === undefined) || undefined}
            data-dimmed={isDimmed?.(chapter.owner) || undefined}
            onClick={({ target }) => ((target as Element).closest('svg') ? onToggleChapter : onOpenChapter)?.(chapter)}
            onKeyDown={(event) => {
              if (event.key !== 'Enter' || !event.shiftKey) return
              event.preventDefault()
              onToggleChapter?.(chapter)
            }}
          >
            <Icon name={chapter.id === open ? 'down' : 'right'} />
            <time>{timeOf?.(chapter) ?? t('time.s', { s: number(chapter.fromMs / 1000, 1) })}</time>
            <i style={{ background: dotColor(chapter) }} />
            <span>{isContinued && chapter.id === open ? t('continued', { label: chapter.label }) : chapter.label}</span>
            <small>{remarkOf?.(chapter) ?? chapter.result}</small>
          </button>
          {chapter.id === open ? children : null}
        </li>
      ))}
      {to < chapters.length ? moreButton(t('later', { count: chapters.length - to })) : null}
    </ol>
  )
}
