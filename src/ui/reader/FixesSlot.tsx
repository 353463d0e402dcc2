/** The box of a wait's tested fixes. Their code loads after the figure. */
import { subjectToFix } from '#narration/suggestions/experiments.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import styles from './reader.module.css'
import type { ResultProps } from './Sections.tsx'

const TestedFixes = lazily(async () => (await import('./TestedFixes.tsx')).TestedFixes)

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
