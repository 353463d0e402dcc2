/** Phone layout: a single card instead of panels. */
import { isOverviewShown } from '#store/session/overviewShown.ts'
import type { ReactNode } from 'react'
import { LessonOrNarration } from '../panels/learn/lessons/LessonOrNarration.tsx'
import { useSession } from '../widgets/context.ts'
import { StepCard } from './later.tsx'
import styles from './shell.module.css'

export function Caption(): ReactNode {
  const isOverview = useSession(isOverviewShown)
  return (
    <div className={styles.caption}>
      <LessonOrNarration otherwise={isOverview ? null : <StepCard />} />
    </div>
  )
}
