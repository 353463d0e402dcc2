/** The tested fixes and the next questions of a result. Their code loads after the figure. */
import { subjectToFix } from '#narration/suggestions/experiments.ts'
import type { Result } from '#narration/result/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import styles from './reader.module.css'

export interface ResultProps {
  readonly now: TraceMoment
  readonly result: Result
}

const TestedFixes = lazily(async () => (await import('./TestedFixes.tsx')).TestedFixes)
export const NextSlot = lazily(async () => (await import('./NextQuestions.tsx')).NextQuestions)

/** It has the room for two fixes from the start, so that nothing moves when they arrive. */
export function FixesSlot({ now, result }: ResultProps): ReactNode {
  const { t } = useWords('reader')
  const subject = subjectToFix({ chapter: result.chapter, result })
  // For frameworks that compete, waiting is normal.
  if (!subject || result.splits.length > 0) return null
  return (
    <section className={styles.fixes} data-fixes>
      <h3>{t('fixes')}</h3>
      <div>
        <TestedFixes now={now} subject={subject} />
      </div>
    </section>
  )
}
