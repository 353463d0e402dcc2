/** Rows for frameworks without apps: their tasks as counted by the master, and whether tasks are waiting. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import { CONDITION_TEXTS } from '#content/locales/features/condition.ts'
import type { AppAt } from '#derive/panels/seriesIndex.ts'
import { isWaiting, tasksOf, troubleOf } from '#derive/why/instances.ts'
import { hasStarted, type Moment } from '#derive/why/moment.ts'
import type { BatchSpec, FrameworkSpec } from '#model/scenario/types.ts'
import type { TaskPoint } from '#model/trace/series.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../widgets/context.ts'
import { frameworkName } from '../../widgets/names.ts'
import styles from './apps.module.css'
import { standingOfTasks } from './clause.ts'
import { Broken, Mark } from './Mark.tsx'
import { WhyButton } from './WhyButton.tsx'

/** For larger frameworks, only tasks known to the master are counted, as the list is updated several times a second. */
const MOST_COUNTED = 2000

function isSmall({ tasks }: BatchSpec): boolean {
  return tasks.reduce((sum, { count }) => sum + (count ?? 1), 0) <= MOST_COUNTED
}

function grouped<T>(items: readonly T[], by: (item: T) => string): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>()
  for (const item of items) {
    const group = groups.get(by(item))
    if (group) group.push(item)
    else groups.set(by(item), [item])
  }
  return groups
}

function Row({
  spec,
  list,
  moment,
}: {
  readonly spec: FrameworkSpec
  readonly list: readonly TaskPoint[]
  readonly moment: Moment
}): ReactNode {
  const words = useWords(APP_TEXTS)
  const { t, maybe } = words
  const say = useWords(CONDITION_TEXTS).t
  const tasks = spec.kind === 'batch' && isSmall(spec) && hasStarted(moment, spec.id) ? tasksOf(moment, spec) : null
  const waits = tasks !== null && tasks.wanted > 0 && isWaiting(moment, spec.id, tasks)
  if (list.length === 0 && !waits) return null
  const trouble = tasks && waits ? troubleOf(moment, spec.id, tasks) : null
  const framework = frameworkName(spec.id)
  const states = [...grouped(list, ({ state }) => state)].map(
    ([state, same]) => `${same.length} ${maybe(`task.${state}`, {}, state)}`,
  )
  return (
    <li className={styles.app}>
      <Mark standing={trouble ? 'sick' : waits ? 'waits' : standingOfTasks(list.map(({ state }) => state))} />
      <b className={styles.name}>
        <Broken text={framework} />
      </b>
      <div className={styles.state}>
        <p>
          {waits ? say('tasks', tasks) : t('apps.tasks', { count: list.length })}
          {trouble ? ` · ${say(trouble, { framework })}` : ''} <small>{states.join(' · ')}</small>
        </p>
        {waits ? <WhyButton id={spec.id} name={framework} /> : null}
      </div>
    </li>
  )
}

export function Frameworks({
  tasks,
  apps,
  moment,
}: {
  readonly tasks: readonly TaskPoint[]
  readonly apps: readonly AppAt[]
  readonly moment: Moment
}): ReactNode {
  const withApps = new Set(apps.map(({ framework }) => framework))
  const lists = grouped(tasks, ({ framework }) => framework)
  return moment.scenario.frameworks
    .filter(({ id, kind }) => !withApps.has(id) && (kind === 'batch' || lists.has(id)))
    .map((spec) => <Row key={spec.id} spec={spec} list={lists.get(spec.id) ?? []} moment={moment} />)
}
