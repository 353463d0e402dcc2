/** One line in the list of chapters that stands for those of many batch jobs. A click lists them. */
import type { Chapter } from '#narration/chapters/chapter.ts'
import { frameworkCount, jobGroupsOf } from '#narration/chapters/jobGroups.ts'
import { type ReactNode, useState } from 'react'
import { useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import styles from './diagram.module.css'

interface Props {
  readonly group: readonly Chapter[]
  readonly color: string
  readonly isExpanded: boolean
  readonly onToggle: () => void
}

const OUTCOMES = ['running', 'waiting', 'failing', 'finished', 'stopped'] as const

/** `lines` are the chapters that are listed, or that begin a group. An open chapter is always listed. */
export function useJobGroups<C extends Chapter>(chapters: readonly C[], openIds: readonly string[], color: string) {
  const [expandedIds, setExpandedIds] = useState<readonly string[]>([])
  const groups = jobGroupsOf(chapters)
  const isExpanded = (chapter: C): boolean => expandedIds.includes(groups.get(chapter)?.[0]?.id ?? '')
  const isListed = (chapter: C): boolean => !groups.has(chapter) || openIds.includes(chapter.id) || isExpanded(chapter)
  const groupLineAbove = (chapter: C): ReactNode => {
    const group = groups.get(chapter)
    if (group?.[0] !== chapter) return null
    const toggled = isExpanded(chapter) ? expandedIds.filter((id) => id !== chapter.id) : [...expandedIds, chapter.id]
    return (
      <JobGroupLine
        group={group}
        color={color}
        isExpanded={isExpanded(chapter)}
        onToggle={() => setExpandedIds(toggled)}
      />
    )
  }
  const lines = chapters.filter((chapter) => isListed(chapter) || groups.get(chapter)?.[0] === chapter)
  return { lines, expandedCount: lines.filter(isExpanded).length, isListed, groupLineAbove }
}

function JobGroupLine({ group, color, isExpanded, onToggle }: Props): ReactNode {
  const { t, number, series } = useWords('overview')
  const { fromMs, jobPart = 'first' } = group[0] as Chapter
  const results = OUTCOMES.flatMap((outcome) => {
    const count = group.filter((chapter) => chapter.outcome === outcome).length
    return count > 0 ? t(`jobs.${outcome}`, { count }) : []
  })
  return (
    <button
      type="button"
      className={styles.chapter}
      aria-expanded={isExpanded}
      data-trouble={group.some(({ isResultTrouble }) => isResultTrouble) || undefined}
      onClick={onToggle}
    >
      <Icon name={isExpanded ? 'down' : 'right'} />
      <time>{t('time.s', { s: number(fromMs / 1000, 1) })}</time>
      <i style={{ background: color }} />
      <span>{t(`jobs.${jobPart}`, { count: frameworkCount(group) })}</span>
      <small>{series(results)}</small>
    </button>
  )
}
