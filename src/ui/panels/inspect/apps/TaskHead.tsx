/** The head of a row of tasks that follow each other on one agent: the one that lives at the cursor, and its menu. */
import { stepAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { AppSnapshot } from '#facts/trace/seriesIndex.ts'
import type { ReactNode } from 'react'
import { taskMenuEntries } from '../../../acting/workMenus.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { shortTaskId } from '../../../widgets/names.ts'
import styles from './heads.module.css'
import { type HeadItem, HeadMenu, ShortenedText } from './OwnerHead.tsx'

/** The indent, and the menu. */
const CHROME_PX = 80

interface TaskHeadProps {
  readonly item: HeadItem
  readonly moment: TraceMoment
  readonly agent: string
  readonly tasks: readonly Task[]
  /** The app as its scheduler recorded it last; a job has none. */
  readonly snapshot: AppSnapshot | undefined
}

export function TaskHead({ item, moment, agent, tasks, snapshot }: TaskHeadProps): ReactNode {
  const page = useApp()
  const words = useWords('apps')
  const { t, maybe: textOr } = words
  const width = item.width - CHROME_PX
  const task = tasks.findLast(({ steps }) => stepAt(steps, moment.ordinal))
  const { state, discrepancy } = (task && stepAt(task.steps, moment.ordinal)) ?? {}
  const listed = snapshot?.point.tasks.find(({ id }) => id === task?.id)
  if (!task || !state || (state === 'ended' && !listed))
    return (
      <li className={styles.task} style={item.style}>
        <ShortenedText text={agent} width={width} />
      </li>
    )
  // After its end only the scheduler knows the task, as with one that has a volume, so show the scheduler's `condition`.
  const { condition = '', keptMb } = listed ?? {}
  const stateText =
    state === 'ended' ? textOr(`condition.${condition}`, {}, condition) : t(`instance.${discrepancy ?? state}`)
  const name = shortTaskId(task.id)
  const parts = [agent, stateText, ...(keptMb === undefined ? [] : [t('apps.keeps', { mb: keptMb })])]
  const isRunning = state === 'running' || state === 'checking' || state === 'unhealthy'
  const menuTask = { id: task.id, framework: task.workload.framework, isRunning, hasVolume: keptMb !== undefined }
  return (
    <li className={styles.task} style={item.style}>
      <ShortenedText text={[...parts, name].join(' · ')} short={parts.join(' · ')} width={width} />
      <HeadMenu
        label={t('apps.taskMenu', { name })}
        groups={() => [{ items: taskMenuEntries(page, words, menuTask) }]}
      />
    </li>
  )
}
