/** The chapters as one line each, with the open one's diagram below its line. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { type ReactNode, useState } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import styles from './overview.module.css'

/** Chapters listed on each side of the open one; a button shows as many more. */
const PAGE = 25

interface ChaptersProps<C> {
  readonly chapters: readonly C[]
  readonly open: string | null
  readonly isDimmed: (owner: Owner | null) => boolean
  readonly onOpen: (chapter: C) => void
  /** By default the chapter's period in virtual time. */
  readonly timeOf?: (chapter: C) => string
  /** The diagram of the open chapter. */
  readonly children: ReactNode
}

export function Chapters<C extends Chapter>({
  chapters,
  open,
  isDimmed,
  onOpen,
  timeOf,
  children,
}: ChaptersProps<C>): ReactNode {
  const { t, number } = useWords(OVERVIEW_TEXTS)
  const colorOf = useOwnerColor()
  const [reach, setReach] = useState(PAGE)
  const place = chapters.findIndex(({ id }) => id === open)
  const middle = place < 0 ? chapters.length : place
  const [from, to] = [Math.max(0, middle - reach), Math.min(chapters.length, middle + reach + 1)]
  // A line that tells a longer time is true at its end.
  const period = ({ fromMs, toMs }: Chapter): string => {
    const seconds = toMs - fromMs < 1000 ? [number(fromMs / 1000, 1)] : [fromMs, toMs].map((ms) => number(ms / 1000, 0))
    return t('time.s', { s: seconds.join('–') })
  }
  const more = (label: string): ReactNode => (
    <li>
      <Button variant="bare" wide onClick={() => setReach(reach * 3)}>
        {label}
      </Button>
    </li>
  )
  return (
    <ol className={styles.chapters} aria-label={t('chapters')}>
      {from > 0 ? more(t('earlier', { count: from })) : null}
      {chapters.slice(from, to).map((chapter) => (
        <li key={chapter.id} data-chapter={chapter.id}>
          <button
            type="button"
            className={styles.chapter}
            aria-expanded={chapter.id === open}
            data-trouble={chapter.isTrouble || undefined}
            data-dimmed={isDimmed(chapter.owner) || undefined}
            onClick={() => onOpen(chapter)}
          >
            <Icon name={chapter.id === open ? 'down' : 'right'} />
            <time>{timeOf?.(chapter) ?? period(chapter)}</time>
            <i style={{ background: colorOf(chapter.owner) }} />
            <span>{chapter.title}</span>
            <small>{chapter.remark}</small>
          </button>
          {chapter.id === open ? children : null}
        </li>
      ))}
      {to < chapters.length ? more(t('later', { count: chapters.length - to })) : null}
    </ol>
  )
}
