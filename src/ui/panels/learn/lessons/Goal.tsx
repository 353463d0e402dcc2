/** The reader's task in a lesson, with a button that opens the required form. */
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import type { LessonProgress } from '#derive/lessons/lessonProgress.ts'
import type { LessonAction, LessonGoal } from '#model/lesson.ts'
import { type DialogName, openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { actionLabel } from '../../../acting/actionLabel.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import styles from './lesson.module.css'

/** The dialog for the task and its subject; null if the task is done through a menu. */
function formOf(action: LessonAction): readonly [DialogName, string | null] | null {
  switch (action.do) {
    case 'submitApp':
      return ['submit', null]
    case 'updateApp':
      return ['submit', String(action.app['id'])]
    case 'scaleApp':
      return ['scale', action.app]
    case 'setQuota':
    case 'setWeight':
    case 'addAgent':
    case 'stopProcess':
      return ['operate', action.do]
    case 'healLink':
      // The menus contain only the master's links.
      return action.between.includes('master') ? null : ['operate', action.do]
    default:
      return null
  }
}

interface GoalProps {
  readonly goal: LessonGoal
  readonly state: LessonProgress['goal']
  /** Whether the reader pressed Play while the task is open. */
  readonly isHeld: boolean
}

export function Goal({ goal, state, isHeld }: GoalProps): ReactNode {
  const { panels } = useApp()
  const words = useWords(LESSON_TEXTS)
  const { t, documentLang: lang } = words
  const say = useWords(LESSON_TEXTS).t
  const isOpen = state === 'open'
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'nearest' })
  }, [goal, isOpen])
  const form = formOf(goal.solution)
  const hint = words.say(goal.hint[lang], { act: actionLabel(words, goal.solution) })
  return (
    <div ref={box} className={styles.goal} data-state={state} data-held={(isOpen && isHeld) || undefined}>
      <p className={styles.goalText}>
        <strong>{t('lesson.goal')}</strong> {goal.text[lang]} {isOpen ? '' : <span>{say('done')}</span>}
      </p>
      {isOpen ? <p className={styles.hint}>{hint}</p> : null}
      {isOpen && isHeld ? <p className={styles.hint}>{say('held')}</p> : null}
      {isOpen && form ? <Button onClick={() => openDialog(panels, ...form)}>{say('form')}</Button> : null}
    </div>
  )
}
