/** The learner's exercise (`task`, not a Mesos task) in a lesson, with a button that opens the required form. */
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import type { LessonAction, Task } from '#model/lesson/document.ts'
import type { LessonTextFormatter } from '#derive/lessons/placeholders.ts'
import { taskReminderStore } from '#store/learning/lessonStores.ts'
import { type DialogName, openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect } from 'react'
import { actionLabel } from '../../../acting/actionLabel.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useScrollIntoView } from '../../../widgets/useScrollIntoView.ts'
import styles from './lesson.module.css'

/** The dialog that performs the action, and what it is `about` (an app id or action name); null if none helps. */
function formOf(action: LessonAction): { name: DialogName; about: string | null } | null {
  switch (action.do) {
    case 'submitApp':
      return { name: 'submit', about: null }
    case 'updateApp':
      return { name: 'submit', about: String(action.app['id']) }
    case 'scaleApp':
      return { name: 'scale', about: action.app }
    case 'loseNext':
      return null
    default:
      return { name: 'operate', about: action.do }
  }
}

/** An action as the dialog `operate`, the generic form for all actions, stores it: the text of each field. */
function formDraft(action: LessonAction): string {
  const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value, null, 2))
  return JSON.stringify(Object.fromEntries(Object.entries(action).map(([key, value]) => [key, textOf(value)])))
}

interface TaskProps {
  readonly task: Task
  readonly state: LessonProgress['task']
  /** Whether the learner pressed Play while the task is open. */
  readonly isPlayBlocked: boolean
  readonly formatText: LessonTextFormatter
}

export function TaskBox({ task, state, isPlayBlocked, formatText }: TaskProps): ReactNode {
  const { panels, intents } = useApp()
  const words = useWords('lessons')
  const { t } = words
  const isOpen = state === 'open'
  const box = useScrollIntoView<HTMLDivElement>(isPlayBlocked)
  // A hint may contain `{act}`, which stands for the name of the solution's action in the menus.
  const hint = words.say(formatText(task.hint), { act: actionLabel(words, task.solution) })

  // Published in a store, so that a dialog that covers this box can repeat the task.
  const reminder = isOpen ? [t('lesson.goal'), formatText(task.text), hint].join(words.gap) : null
  useEffect(() => {
    taskReminderStore.setState(reminder, /* replace */ true)
    return () => taskReminderStore.setState(null, /* replace */ true)
  }, [reminder])

  const form = formOf(task.solution)
  const openForm = (name: DialogName, about: string | null): void => {
    // We fill in the solution only for built-in tasks, whose text states it anyway. Other tasks may be puzzles.
    const isBuiltIn = panels.getState().lesson?.id !== undefined // Only built-in lessons have an id.
    if (name === 'operate' && isBuiltIn) intents.setDraft(`operate ${about}`, formDraft(task.solution))
    openDialog(panels, name, about)
  }
  return (
    <div ref={box} className={styles.task} data-state={state}>
      <div>
        <p>
          <strong>{t('lesson.goal')}</strong> {formatText(task.text)} {isOpen ? '' : <span>{t('done')}</span>}
        </p>
        {isOpen && hint ? <p className={styles.hint}>{hint}</p> : null}
        {isOpen && isPlayBlocked ? <p className={styles.hint}>{t('held')}</p> : null}
      </div>
      {isOpen && form ? <Button onClick={() => openForm(form.name, form.about)}>{t('form')}</Button> : null}
    </div>
  )
}
