/** One line in the list of chapters that stands for all those above the current ones. A click lists them. */
import type { Chapter } from '#narration/chapters/chapter.ts'
import { useState } from 'react'
import { useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import type { ChaptersProps } from './Chapters.tsx'
import styles from './diagram.module.css'

/** Fewer chapters keep their own lines. */
const MIN_COLLAPSED = 4

/**
 * Returns that line, if there is one, and how many chapters it hides. Without `currentIds`, nothing collapses. In a
 * comparison, only the chapters that both runs share do.
 */
export function useEarlierChapters(
  lines: readonly Chapter[],
  pinnedIds: readonly string[],
  { currentIds, sharedIds }: Pick<ChaptersProps<Chapter>, 'currentIds' | 'sharedIds'>,
) {
  const { t } = useWords('overview')
  const [isExpanded, setIsExpanded] = useState(false)
  const isCurrent = (id: string): boolean => (sharedIds ? !sharedIds.includes(id) : (currentIds?.includes(id) ?? true))
  const count = lines.findIndex(({ id }) => isCurrent(id) || pinnedIds.includes(id))
  if (count < (sharedIds ? 2 : MIN_COLLAPSED)) return { line: null, hiddenCount: 0 }
  const line = (
    <button
      type="button"
      className={`${styles.chapter} ${styles.earlier}`}
      aria-expanded={isExpanded}
      onClick={() => setIsExpanded(!isExpanded)}
    >
      <Icon name={isExpanded ? 'down' : 'right'} />
      <span>{t(sharedIds ? 'shared' : 'earlier', { count })}</span>
    </button>
  )
  return { line, hiddenCount: isExpanded ? 0 : count }
}
