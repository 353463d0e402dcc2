/**
 * Texts of the boxes in the architecture diagram, which text keys call `concept`. A box's `role` is its kind of
 * component, not a Mesos role. A box may stand for several tasks or executors: `alive` counts them and `newest` is the
 * latest one's id. Agents or schedulers for which there is no room are collapsed into one box; `members` counts them.
 */
import { memberAt } from '#base/json.ts'
import type { FeatureWords } from '#content/locales/words.ts'
import type { Box } from '#derive/concept/components.ts'
import type { BoxState } from '#derive/concept/boxStates.ts'
import { appsAt } from '#derive/trace/seriesIndex.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { componentName, frameworkName, shortTaskId, stateText } from '../../../widgets/names.ts'

/** Ids of tasks that run in a container from a Docker image, at the trace record with this index. */
export function dockerTasks(trace: TraceStore, ordinal: number): ReadonlySet<string> {
  const apps = appsAt(trace, ordinal).filter(
    ({ point: state }) => memberAt(state.app, ['container', 'type']) === 'DOCKER',
  )
  return new Set(apps.flatMap(({ point: state }) => state.tasks.map(({ id }) => id)))
}

export interface BoxTextContext {
  readonly words: FeatureWords<'inspector'>
  readonly scenario: Scenario
  /** Ids of the tasks that run in Docker. */
  readonly docker: ReadonlySet<string>
}

/** The BCS framework calls its tasks processes. A daemon on the agent runs them, and shares the executor's box. */
function hasOnlyBcsFrameworks({ scenario }: BoxTextContext): boolean {
  return scenario.frameworks.every(({ kind }) => kind === 'bcs')
}

export function boxName(context: BoxTextContext, { box, newest }: BoxState): string {
  const { words, docker } = context
  const { t } = words
  switch (box.role) {
    case 'schedulers':
      return t('concept.schedulers', { count: box.members })
    case 'agents':
      return t('lane.agents', { count: box.members })
    case 'scheduler':
      return frameworkName(box.id)
    case 'agent':
      return box.id
    case 'task':
      if (newest !== null && docker.has(newest)) return t('concept.container')
      return t(hasOnlyBcsFrameworks(context) ? 'lane.process' : 'lane.task')
    default:
      return t(`lane.${box.role}`)
  }
}

/** Paler detail after or below the name: the role, or the task's id. */
export function boxDetail(context: BoxTextContext, { box, newest, alive }: BoxState): string {
  const { t } = context.words
  if (box.role === 'scheduler') return t('concept.scheduler')
  if (newest === null) return ''
  if (box.role === 'task') return alive > 1 ? t('concept.tasks', { count: alive }) : shortTaskId(newest)
  if (box.role !== 'executor') return ''
  if (newest.startsWith('daemon:')) return t('lane.daemon')
  // An executor's id is `executor:TASK@AGENT`. A framework's own executor has `custom` in place of a task.
  const task = newest.slice(newest.indexOf(':') + 1, newest.lastIndexOf('@'))
  if (context.docker.has(task)) return t('concept.dockerExecutor')
  if (hasOnlyBcsFrameworks(context)) return t('concept.processExecutor')
  return task === 'custom' ? t('concept.customExecutor') : t('concept.commandExecutor')
}

/** `state` is null before a box's components start, and empty once all have ended. A collapsed box has no state. */
export function boxPhase({ box, state }: BoxState): 'collapsed' | 'notStarted' | 'alive' | 'ended' {
  if (box.members > 0) return 'collapsed'
  if (state === null) return 'notStarted'
  return state === '' ? 'ended' : 'alive'
}

/** Text of the state pill in a box. */
export function boxStateText({ words }: BoxTextContext, boxState: BoxState): string {
  const { t, number } = words
  const { box, state, cpus, taskState, alive } = boxState
  const taskStateText = taskState && words.maybe(`task.${taskState}`, {}, /* fallback */ taskState)
  switch (boxPhase(boxState)) {
    case 'collapsed':
      return ''
    case 'notStarted':
      return t('state.notStarted')
    case 'ended':
      if (box.role === 'task' && taskStateText) return taskStateText
      // A box with a fixed `component`, such as the master, is down and may return. Executors are gone for good.
      return t(box.component === null ? 'state.gone' : 'state.down')
    case 'alive':
      if (taskStateText) return taskStateText
      if (cpus) return t('stateShort.cpus', { used: number(cpus.used, 1), total: number(cpus.total, 1) })
      return alive > 1 ? t('state.alive', { count: alive }) : stateText(words, state ?? '')
  }
}

/** Accessible name of a box: its visible texts in their order, then a detail without room, and its agent. */
export function boxLabel(context: BoxTextContext, boxState: BoxState, showsDetail: boolean): string {
  const { box, waiting: unacknowledgedUpdates, offers } = boxState
  const { words } = context
  const detail = boxDetail(context, boxState)
  const parts = [
    [boxName(context, boxState), showsDetail ? detail : ''].filter(Boolean).join(' '),
    boxStateText(context, boxState),
    offers > 0 ? words.t('concept.offers', { count: offers }) : '',
    unacknowledgedUpdates > 0 ? words.t('concept.waiting', { count: unacknowledgedUpdates }) : '',
    showsDetail ? '' : detail,
    box.agent !== null && box.role !== 'agent' ? box.agent : '',
  ]
  return words.series(parts.filter(Boolean))
}

/** Name of a box as sender or receiver of a message. */
export function messageEndpointName(context: BoxTextContext, box: Box): string {
  const { words } = context
  if (box.role === 'client') return words.t('lane.client')
  if (box.component !== null) return componentName(words, box.component)
  if (box.agent !== null) {
    const part = words.t(box.role === 'task' ? 'lane.task' : 'lane.executor')
    return words.t('concept.partOn', { part, agent: box.agent })
  }
  const params = { count: box.members }
  return box.role === 'schedulers' ? words.t('concept.schedulers', params) : words.t('lane.agents', params)
}
