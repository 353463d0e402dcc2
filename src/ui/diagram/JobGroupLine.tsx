/** One line in the list of chapters that stands for those of many batch jobs. A click lists them. */
import type { Chapter } from '#derive/overview/chapter.ts'
import { frameworkCount } from '#derive/overview/jobGroups.ts'
import type { ReactNode } from 'react'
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

export function JobGroupLine({ group, color, isExpanded, onToggle }: Props): ReactNode {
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
