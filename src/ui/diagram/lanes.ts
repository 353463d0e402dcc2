/**
 * Builds the lanes (lifelines) of the Overview, the coarsest sequence diagram, and the status line in each lane's
 * header, such as "down". `ordinal` is the index of the trace record that the user is at.
 */
import type { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { FeatureWords } from '#content/locales/words.ts'
import type { DiagramRow, Lane, LaneGroup } from '#derive/diagram/types.ts'
import type { LaneId } from '#derive/overview/chapter.ts'
import { laneFacts } from '#derive/panels/laneFacts.ts'
import { stateIndex } from '#derive/trace/stateIndex.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { rollup } from 'd3'
import { frameworkName, stateText } from '../widgets/names.ts'

export type DiagramWords = FeatureWords<typeof OVERVIEW_TEXTS.en>

export interface Run {
  readonly trace: TraceStore
  readonly scenario: Scenario
}

export interface LaneStatus {
  readonly text: string
  /** Whether all or some of the lane's components are down. */
  readonly down?: 'all' | 'some'
  /** The ordinal at which the last of the components went down. */
  readonly downSince?: number
}

/** One lane for each scheduler, and one each for the client, the master, all agents and all executors. */
export function overviewLanes(
  { t }: DiagramWords,
  frameworks: readonly Pick<Scenario['frameworks'][number], 'id' | 'kind'>[],
  rows: readonly DiagramRow[],
): readonly Lane[] {
  const touchedLanes = rows.flatMap(({ hops, lane }) => (lane ? [lane] : hops.flatMap(({ from, to }) => [from, to])))
  const counts = rollup(touchedLanes, ({ length }) => length, String)
  const laneOf = (id: LaneId, role: LaneGroup, name: string, framework: string | null = null): Lane => {
    return { id, name, program: id, programName: name, role, framework, component: id, rows: counts.get(id) ?? 0 }
  }
  const hasClient = counts.has('client') || frameworks.some(({ kind }) => kind === 'marathon' || kind === 'bcs')
  // In an imported log, the framework has the placeholder id `scheduler`.
  const nameOf = (id: string): string => (id === 'scheduler' ? t('lane.anyScheduler') : frameworkName(id))
  return [
    ...(hasClient ? [laneOf('client', 'client', t('lane.client'))] : []),
    ...frameworks.map(({ id }) => laneOf(`framework:${id}`, 'scheduler', nameOf(id), id)),
    laneOf('master', 'master', t('lane.master')),
    laneOf('agents', 'agent', t('lane.agents')),
    laneOf('executors', 'executor', t('lane.executors')),
  ]
}

/** The lanes of both runs of a comparison. The order of the runs does not matter, so both sides get the same lanes. */
export function mergedLanes(one: readonly Lane[], other: readonly Lane[]): readonly Lane[] {
  const key = (lanes: readonly Lane[]): string => lanes.map(({ id }) => id).join()
  const [first, second] = key(one) < key(other) ? [one, other] : [other, one]
  const merged = [...first]
  let insertIndex = 0
  for (const lane of second) {
    const knownIndex = merged.findIndex(({ id }) => id === lane.id)
    if (knownIndex < 0) merged.splice(insertIndex, 0, lane)
    else merged[knownIndex] = { ...lane, rows: lane.rows + (merged[knownIndex] as Lane).rows }
    insertIndex = (knownIndex < 0 ? insertIndex : knownIndex) + 1
  }
  const roles: readonly LaneGroup[] = ['client', 'scheduler', 'master', 'agent', 'executor']
  return merged.toSorted((a, b) => roles.indexOf(a.role) - roles.indexOf(b.role))
}

/** Returns the status of a lane; `isShared` if it stands for several programs. */
export function laneStatuses(words: DiagramWords, run: Run, ordinal: number) {
  const { t } = words
  const facts = laneFacts(run, ordinal)
  const downSince = (since: number): LaneStatus => ({ text: t('state.down'), down: 'all', downSince: since })
  return ({ id, name, role, program, component }: Lane, isShared: boolean): LaneStatus => {
    const since = facts.down.get(id as LaneId) ?? facts.down.get(`framework:${program}`)
    if (since !== undefined && !isShared) return downSince(since)
    if (role === 'client') return { text: t('lane.client.detail') }
    // The daemon and the registry of BCS have no tasks of their own.
    if (/^(?:daemon|process|registry)$/.test(id)) return { text: name }
    if (role === 'executor' && facts.outOfContact > 0)
      return { text: t('lane.executors.outOfContact', { count: facts.runningTasks, some: facts.outOfContact }) }
    if (role === 'executor') return { text: t('lane.executors.detail', { count: facts.runningTasks }) }
    if (id === 'agents' && facts.agentsDown > 0)
      return { text: t('lane.agents.down', { count: facts.agentsDown }), down: 'some' }
    if (id === 'agents') return { text: t('lane.agents.detail', { count: facts.agents }) }
    if (isShared || id.startsWith('framework:')) return { text: isShared ? '' : t('lane.scheduler') }
    const state = stateIndex(run.trace).at(component ?? id, ordinal)
    if (!state) return { text: t('state.notStarted') }
    // An empty state means that the component's state machine has ended.
    return state.state === '' ? downSince(state.ordinal) : { text: stateText(words, state.state) }
  }
}
