/** The popover's contents for a task: its state, its actions and its state machines, as in the Overview. */
import { launchOfTask } from '#narration/cluster/launch.ts'
import type { Task } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { ReactNode } from 'react'
import { TaskActions, useTaskFacts } from '../panels/inspect/cluster/Selected.tsx'
import { TaskStrips } from '../panels/inspect/machine/Strips.tsx'
import { useWords } from '../widgets/context.ts'
import { useShownMoment } from '../widgets/moment.ts'
import { useMayAct } from '../widgets/useMayAct.ts'
import styles from './popover.module.css'

interface TaskProps {
  readonly task: Task
  readonly now: TraceMoment
}

export function TaskState({ task, now }: TaskProps): ReactNode {
  const facts = useTaskFacts(now, launchOfTask(now, task.framework, task.id))
  return facts.length > 0 ? <span className={styles.state}>{facts.join(' · ')}</span> : null
}

/** `now` is earlier than the present while a row is selected. Actions happen in the present. */
export function TaskMachines({ task, now }: TaskProps): ReactNode {
  const mayAct = useMayAct()
  const { t } = useWords('flow')
  const present = useShownMoment()
  const launch = launchOfTask(present, task.framework, task.id)
  if (!launch || !launchOfTask(now, task.framework, task.id)) return <p>{t('notLaunched')}</p>
  return (
    <>
      <div className={styles.machines}>
        <TaskStrips
          framework={task.framework}
          id={task.id}
          past={now.ordinal < present.ordinal ? now : null}
          hasLinkToAll
        />
      </div>
      {mayAct ? <TaskActions launch={launch} /> : null}
    </>
  )
}
