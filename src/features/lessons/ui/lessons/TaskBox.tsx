/** The learner's exercise (`task`, not a Mesos task) in a lesson. It points at the lab's control that does it. */
import { historyOf } from '#facts/history/history.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import { diagramSubjects } from '#views/subjects/lessonSubject.ts'
import type { LessonProgress } from '#features/lessons/views/lessonProgress.ts'
import type { LessonTextFormatter } from '#features/lessons/views/placeholders.ts'
import { pressNext } from '#features/lessons/store/learning/lessonNext.ts'
import type { Task } from '#model/lesson/document.ts'
import { showsFlow } from '#store/session/flow.ts'
import { taskReminderStore } from '#store/session/lessonStores.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useEffect, useMemo } from 'react'
import { actionLabel } from '#ui/acting/actionLabel.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, useSession, useSessionShallow, useWords } from '#ui/widgets/context.ts'
import { onSingleClick } from '#ui/widgets/doubleClick.ts'
import { useScreenSize } from '#ui/widgets/media.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import styles from './lesson.module.css'
import { markNextControl } from './markControl.ts'
import { displayedRun } from './markSubject.ts'
import { type TaskRoute, taskRoute } from './taskRoute.ts'

/** Null without a task, and in a presentation, which has no controls. */
export function useTaskRoute(task: Task | undefined): TaskRoute | null {
  const words = useWords()
  const scenario = useBranch((branch) => branch.scenario)
  const presenting = useOpenPanels((panels) => panels.presenting)
  const isDesktop = useScreenSize() === 'desktop'
  const hasSheet = useSession(({ embed }) => embed || !isDesktop)
  const isFlow = useSession(showsFlow)
  const workloads = useSessionShallow((session) =>
    task ? workloadsUntil(historyOf(currentBranch(session)), session.cursor.ordinal) : [],
  )
  const message = useSession((session) => {
    if (task?.solution.do !== 'loseNext') return -1
    const { from, to, name } = task.solution
    const match = { type: 'sent', where: { from, to, ...(name && { name }) } } as const
    return diagramSubjects(displayedRun(session, words), [{ kind: 'row', match }]).records[0] ?? -1
  })
  return useMemo(
    () =>
      task && !presenting ? taskRoute({ words, scenario, hasSheet, isFlow, workloads, message }, task.solution) : null,
    [task, presenting, words, scenario, hasSheet, isFlow, workloads, message],
  )
}

function usePointAtControls(route: TaskRoute | null): void {
  const { panels } = useApp()
  const isTaskOpen = route !== null
  useEffect(() => (route ? markNextControl(route.controls) : undefined), [route])
  useEffect(() => {
    if (!isTaskOpen) return undefined
    panels.setState({ isTaskOpen })
    return () => panels.setState(({ sheet }) => ({ isTaskOpen: false, sheet: { ...sheet, size: 'closed' } }))
  }, [panels, isTaskOpen])
}

/** It stands beside the task, so that a click that was meant for Next cannot hit it. */
function SolveButton(): ReactNode {
  const app = useApp()
  const { t } = useWords('lessons')
  return (
    <Button variant="link" className={styles.solve} onClick={onSingleClick(() => pressNext(app))}>
      {t('lesson.do')}
    </Button>
  )
}

interface TaskProps {
  readonly task: Task
  readonly route: TaskRoute | null
  readonly state: LessonProgress['task']
  /** Whether the task tests a prediction that stands above it. */
  readonly followsGuess: boolean
  /** Whether the learner pressed Play or Next while the task is open. */
  readonly isPlayBlocked: boolean
  readonly formatText: LessonTextFormatter
}

export function TaskBox({ task, route, state, followsGuess, isPlayBlocked, formatText }: TaskProps): ReactNode {
  const words = useWords('lessons')
  const { t } = words
  const isOpen = state === 'open'
  // An open sheet leaves the lesson only a few lines.
  const hasSheet = useOpenPanels(({ sheet }) => isOpen && sheet.size !== 'closed')
  const box = useScrollIntoView<HTMLDivElement>(
    isPlayBlocked || followsGuess || hasSheet,
    `${isPlayBlocked} ${hasSheet}`,
  )
  // A hint may contain `{act}`, which stands for the name of the solution's action in the menus.
  // It is about the controls, so it needs a route to them.
  const hint = route ? words.say(formatText(task.hint), { act: actionLabel(words, task.solution) }) : ''
  usePointAtControls(isOpen ? route : null)

  // Published in a store, so that a dialog that covers this box can repeat the task.
  const reminder = isOpen ? [t('lesson.goal'), formatText(task.text), hint].join(words.gap) : null
  useEffect(() => {
    taskReminderStore.setState(reminder, /* replace */ true)
    return () => taskReminderStore.setState(null, /* replace */ true)
  }, [reminder])

  return (
    <div ref={box} className={styles.task} data-state={state}>
      <p>
        <strong>{t(followsGuess ? 'findOut' : 'lesson.goal')}</strong> {formatText(task.text)}{' '}
        {isOpen ? <SolveButton /> : <span>{t('done')}</span>}
      </p>
      {isOpen && route?.directions ? <p className={styles.hint}>{route.directions}</p> : null}
      {isOpen && hint ? <p className={styles.hint}>{hint}</p> : null}
      {isOpen && isPlayBlocked ? <p className={styles.hint}>{t('held')}</p> : null}
    </div>
  )
}
