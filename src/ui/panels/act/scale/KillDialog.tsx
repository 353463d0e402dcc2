/** Dialog that ends a task: killed by its scheduler, or by a failure of its process. */
import { SCALE_TEXTS } from '#content/locales/features/scale.ts'
import { appsAt, tasksAt } from '#derive/panels/seriesIndex.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { shortTask } from '../../../widgets/names.ts'
import { kindOf } from '../../../acting/fitting.ts'
import { perform } from '../../../acting/perform.ts'
import styles from '../../../widgets/form.module.css'

const MAX_TASKS = 200
const ENDED = new Set([
  'TASK_FINISHED',
  'TASK_FAILED',
  'TASK_KILLED',
  'TASK_ERROR',
  'TASK_LOST',
  'TASK_GONE',
  'TASK_DROPPED',
])

interface Living {
  readonly framework: string
  readonly id: string
  readonly state: string
  /** Whether the task belongs to a Marathon app, for which the follow-up can be selected. */
  readonly ofApp: boolean
}

/** Marathon's options after a task was killed (docs/reference/marathon.md#rest-interface). */
const AFTER = ['again', 'scale', 'wipe'] as const
type After = (typeof AFTER)[number]
const AFTER_KEYS = { again: {}, scale: { scale: true }, wipe: { wipe: true } } as const

/** Running tasks: those of apps as known to their Marathon, others as known to the master. */
function livingTasks(session: Session): readonly Living[] {
  const { trace, scenario } = currentBranch(session)
  const { ordinal } = session.cursor
  const apps = appsAt(trace, ordinal).flatMap(({ framework, point }) =>
    point.tasks
      .filter(({ agent }) => agent !== null)
      .map(({ id, condition }) => ({
        framework,
        id,
        state: `condition.${condition}`,
        ofApp: kindOf(scenario, framework) === 'marathon',
      })),
  )
  const known = new Set(apps.map(({ id }) => id))
  const others = tasksAt(trace, ordinal, MAX_TASKS)
    .filter(({ task, state }) => !known.has(task) && !ENDED.has(state))
    .map(({ framework, task, state }) => ({ framework, id: task, state: `task.${state}`, ofApp: false }))
  return [...apps, ...others]
}

function AfterChoice({ value, choose }: { readonly value: After; readonly choose: (after: After) => void }): ReactNode {
  const { t } = useWords(SCALE_TEXTS)
  return (
    <label>
      {t('kill.after')}
      <select value={value} onChange={(event) => choose(AFTER.find((one) => one === event.target.value) ?? 'again')}>
        {AFTER.map((one) => (
          <option key={one} value={one}>
            {t(`kill.after.${one}`)}
          </option>
        ))}
      </select>
    </label>
  )
}

export function KillDialog(): ReactNode {
  const app = useApp()
  const words = useWords(SCALE_TEXTS)
  const { t, maybe } = words
  const tasks = livingTasks(app.store.getState())
  const [id, setId] = useState(tasks[0]?.id ?? '')
  const [after, setAfter] = useState<After>('again')
  const chosen = tasks.find((task) => task.id === id)
  if (!chosen)
    return (
      <DialogFrame title={t('kill.title')} size="small">
        {t('kill.none')}
      </DialogFrame>
    )
  const end = (what: 'killTask' | 'failTask' | 'finishTask'): void => {
    const request =
      what === 'killTask'
        ? ({ do: what, framework: chosen.framework, task: id, ...(chosen.ofApp ? AFTER_KEYS[after] : {}) } as const)
        : ({ do: what, task: id } as const)
    if (!perform(app, words, request)) return
    closeDialog(app.panels)
    app.intents.setPlaying(true)
  }
  const actions = (
    <>
      <Button onClick={() => end('finishTask')}>{t('kill.finish')}</Button>
      <Button onClick={() => end('failTask')}>{t('kill.fail')}</Button>
      <Button look="primary" onClick={() => end('killTask')}>
        {t('kill.kill')}
      </Button>
    </>
  )
  return (
    <DialogFrame title={t('kill.title')} size="small" actions={actions}>
      <div className={styles.form}>
        <label>
          {t('kill.task')}
          <select value={id} onChange={(event) => setId(event.target.value)}>
            {tasks.map((task) => (
              <option key={task.id} value={task.id}>
                {shortTask(task.id)} · {maybe(task.state, {}, task.state)}
              </option>
            ))}
          </select>
        </label>
        {chosen.ofApp && <AfterChoice value={after} choose={setAfter} />}
        <p className={styles.note}>{t('kill.note')}</p>
      </div>
    </DialogFrame>
  )
}
