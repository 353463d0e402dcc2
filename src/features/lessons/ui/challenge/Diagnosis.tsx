/** Explains a near miss in a challenge: the learner's change came too late, or the goal held only briefly. */
import type { Lesson } from '#model/lesson/document.ts'
import { appliedFromStart } from '#model/lesson/fromStart.ts'
import { type Goal, HOLD_MS, type Verdict } from '#model/lesson/goal.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { type ReactNode, useMemo } from 'react'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useBranch, useWords } from '#ui/widgets/context.ts'
import styles from './challenge.module.css'
import { useSolvedVerdict } from './useVerdict.ts'

export interface GoalProps {
  readonly lesson: Lesson
  readonly goal: Goal
}

/** Shown only if `early`, the scenario with the learner's changes applied from the start, meets the goal. */
function TooLate({ lesson, goal, early }: GoalProps & { readonly early: ScenarioDocument }): ReactNode {
  const app = useApp()
  const { t } = useWords('challenge')
  if (!useSolvedVerdict(goal, lesson.scenario, early)) return null
  const open = () => openBranch(app, early, t('goal.fromStart'), { atMs: app.store.getState().cursor.at })
  return (
    <p className={styles.help}>
      {t('goal.tooLate')} <Button onClick={open}>{t('goal.applyEarly')}</Button>
    </p>
  )
}

export function Diagnosis({ lesson, goal, verdict }: GoalProps & { readonly verdict: Verdict }): ReactNode {
  const { t, duration } = useWords('challenge')
  const document = useBranch((branch) => branch.document)
  const early = useMemo(() => appliedFromStart(document, lesson.scenario), [document, lesson])
  const isBrief = verdict.items.some(({ finding }) => finding?.is === 'relapsed')
  return (
    <div className={styles.diagnosis}>
      {isBrief ? <p className={styles.help}>{t('goal.brief', { time: duration(HOLD_MS) })}</p> : null}
      {early ? <TooLate lesson={lesson} goal={goal} early={early} /> : null}
    </div>
  )
}
