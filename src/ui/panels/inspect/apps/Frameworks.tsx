/** Rows for frameworks that compete or have no apps: their tasks as the master counts them, and their controls. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import { CONDITION_TEXTS } from '#content/locales/features/condition.ts'
import { DRF_TEXTS } from '#content/locales/features/drf.ts'
import type { AppAt } from '#derive/panels/seriesIndex.ts'
import { isWaiting, tasksOf, troubleOf } from '#derive/why/instances.ts'
import { hasStarted, type WhyContext } from '#derive/why/moment.ts'
import type { BatchSpec, FrameworkSpec } from '#model/scenario/types.ts'
import type { TaskPoint } from '#model/trace/series.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import type { CSSProperties, ReactNode } from 'react'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import { FrameworkControls } from '../drf/FrameworkControls.tsx'
import styles from './apps.module.css'
import { standingOfTasks } from './clause.ts'
import { Broken, Mark } from './Mark.tsx'
import { WhyButton } from './WhyButton.tsx'

/** For larger frameworks, only tasks known to the master are counted, as the list is updated several times a second. */
const MAX_COUNTED = 2000

function isSmall({ tasks }: BatchSpec): boolean {
  return tasks.reduce((sum, { count }) => sum + (count ?? 1), 0) <= MAX_COUNTED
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

/** With more frameworks, only the selected one shows its controls. */
const MAX_CONTROLLED = 4

interface RowProps {
  readonly spec: FrameworkSpec
  readonly list: readonly TaskPoint[]
  readonly moment: WhyContext
  /** Whether other frameworks compete with it; its row then stays, and has the controls. */
  readonly competes: boolean
}

function Row({ spec, list, moment, competes }: RowProps): ReactNode {
  const { highlight } = useApp()
  const { t, maybe } = useWords(APP_TEXTS)
  const say = useWords(CONDITION_TEXTS).t
  const drf = useWords(DRF_TEXTS)
  const owner = { framework: spec.id, app: null }
  const color = useOwnerColor()(owner)
  const isSelected = isHighlighted(useHighlight().owner, owner)
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const tasks = spec.kind === 'batch' && isSmall(spec) && hasStarted(moment, spec.id) ? tasksOf(moment, spec) : null
  const waits = tasks !== null && tasks.wanted > 0 && isWaiting(moment, spec.id, tasks)
  if (list.length === 0 && !waits && !competes) return null
  const trouble = tasks && waits ? troubleOf(moment, spec.id, tasks) : null
  const framework = frameworkName(spec.id)
  const states = [...grouped(list, ({ state }) => state)].map(
    ([state, same]) => `${same.length} ${maybe(`task.${state}`, {}, state)}`,
  )
  const role = competes ? [drf.t('role', { role: drf.series(spec.roles) })] : []
  const hasControls = isSelected || (competes && !isInLesson && moment.scenario.frameworks.length <= MAX_CONTROLLED)
  return (
    <li
      data-framework={spec.id}
      className={styles.app}
      style={{ '--owner': color } as CSSProperties}
      data-selected={isSelected || undefined}
    >
      <Mark standing={trouble ? 'sick' : waits ? 'waits' : standingOfTasks(list.map(({ state }) => state))} />
      <button
        type="button"
        className={styles.name}
        aria-pressed={isSelected}
        onClick={() => highlight.toggleOwner(owner)}
      >
        <Broken text={framework} />
      </button>
      <div className={styles.state}>
        <p>
          {waits ? say('tasks', tasks) : t('apps.tasks', { count: list.length })}
          {trouble ? ` · ${say(trouble, { framework })}` : ''} <small>{[...states, ...role].join(' · ')}</small>
        </p>
        {waits ? <WhyButton id={spec.id} name={framework} /> : null}
      </div>
      {hasControls ? <FrameworkControls spec={spec} /> : null}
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
  readonly moment: WhyContext
}): ReactNode {
  const { frameworks } = moment.scenario
  const competes = frameworks.length > 1
  const withApps = new Set(apps.map(({ framework }) => framework))
  const lists = grouped(tasks, ({ framework }) => framework)
  return frameworks
    .filter(({ id, kind }) => competes || (!withApps.has(id) && (kind === 'batch' || lists.has(id))))
    .map((spec) => (
      <Row key={spec.id} spec={spec} list={lists.get(spec.id) ?? []} moment={moment} competes={competes} />
    ))
}
