/** Tasks of an app: condition, agent, and actions. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import type { AppSnapshot } from '#derive/trace/seriesIndex.ts'
import type { AppTask } from '#model/trace/series.ts'
import { historyOf } from '#derive/history/history.ts'
import { stepAt } from '#derive/history/steps.ts'
import type { ReactNode } from 'react'
import { taskMenuEntries } from '../../../acting/workMenus.ts'
import { IconButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { MenuButton, type MenuGroup } from '../../../widgets/Menu.tsx'
import { shortTask } from '../../../widgets/names.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import styles from './apps.module.css'

const MAX_TASKS = 40

/** Length of the part at the end of a task's name that distinguishes it from other tasks of the app. */
const SUFFIX_LENGTH = 6

/** The task's name, truncated in the middle if there is not enough room. */
function TaskName({ id }: { readonly id: string }): ReactNode {
  const name = shortTask(id)
  return (
    <span className={styles.taskName} title={id}>
      <span>{name.slice(0, -SUFFIX_LENGTH)}</span>
      <span>{name.slice(-SUFFIX_LENGTH)}</span>
    </span>
  )
}

function TaskRow({ id, agent, condition, keptMb, framework }: AppTask & { readonly framework: string }): ReactNode {
  const app = useApp()
  const words = useWords(APP_TEXTS)
  const { t, maybe } = words
  const moment = useShownMoment()
  const step = stepAt(historyOf(moment).task(id, framework)?.steps ?? [], moment.ordinal)
  const live = step?.state === 'ended' ? undefined : step?.state
  // Before its launch and after its end, only the scheduler knows the instance.
  const state = live ? t(`instance.${live}`) : maybe(`condition.${condition}`, {}, condition)
  const isRunning = live === 'running' || live === 'checking' || live === 'unhealthy'
  const groups = (): readonly MenuGroup[] => [
    { items: taskMenuEntries(app, words, { id, framework, isRunning, hasVolume: keptMb !== undefined }) },
  ]
  return (
    <li className={styles.task}>
      <span className={styles.taskText}>
        <TaskName id={id} />
        <span className="muted">
          {state}
          {agent ? ` · ${agent}` : ''}
          {keptMb === undefined ? null : <span className="flex-row">{t('apps.keeps', { mb: keptMb })}</span>}
        </span>
      </span>
      {agent === null ? null : (
        <MenuButton
          trigger={<IconButton icon="more" label={t('apps.taskMenu', { name: shortTask(id) })} />}
          groups={groups}
        />
      )}
    </li>
  )
}

export function Tasks({ row: { point, framework } }: { readonly row: AppSnapshot }): ReactNode {
  return (
    <ul>
      {point.tasks.slice(0, MAX_TASKS).map((task) => (
        <TaskRow key={task.id} {...task} framework={framework} />
      ))}
    </ul>
  )
}
