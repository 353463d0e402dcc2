/**
 * The status line in a header of the sequence diagram, such as "down" or the number of running tasks. A header stands
 * for one program (an OS process), or for several with the same role (kind of program). `ordinal` is the index of the
 * trace record that the user is at.
 */
import type { Lane } from '#derive/diagram/types.ts'
import type { LaneId } from '#derive/overview/chapter.ts'
import { laneFacts } from '#derive/panels/laneFacts.ts'
import { stateIndex } from '#derive/trace/stateIndex.ts'
import { stateText } from '../widgets/names.ts'
import type { Head } from './columns.ts'
import type { DiagramWords, Run } from './lanes.ts'

export interface LaneStatus {
  readonly text: string
  /** Whether all or some of the lane's components are down. */
  readonly outage?: 'all' | 'some'
  /** The ordinal at which the last of the components went down. */
  readonly downSince?: number
}

/** Lanes of BCS that have the role `executor`, but no tasks of their own. */
const BCS_SERVICES = ['daemon', 'process', 'registry']

export function laneStatuses(
  words: DiagramWords,
  run: Run,
  ordinal: number,
): (lane: Lane, kind: Head['kind']) => LaneStatus {
  const { t } = words
  const { down, runningTasks, outOfContact, agents, agentsDown } = laneFacts(run, ordinal)
  const downSince = (since: number): LaneStatus => ({ text: t('state.down'), outage: 'all', downSince: since })
  const executorsText =
    outOfContact > 0
      ? t('lane.executors.outOfContact', { count: runningTasks, some: outOfContact })
      : t('lane.executors.detail', { count: runningTasks })
  const agentsStatus: LaneStatus =
    agentsDown > 0
      ? { text: t('lane.agents.down', { count: agentsDown }), outage: 'some' }
      : { text: t('lane.agents.detail', { count: agents }) }
  const machineStatus = ({ id, component }: Lane): LaneStatus => {
    const change = stateIndex(run.trace).at(component ?? id, ordinal)
    if (!change) return { text: t('state.notStarted') }
    const hasEnded = change.state === ''
    return hasEnded ? downSince(change.ordinal) : { text: stateText(words, change.state) }
  }
  return (lane, kind) => {
    // `down` has the lane ids of the Overview, the coarsest view: `master`, `agents` and `framework:ID`.
    const since = down.get(lane.id as LaneId) ?? down.get(`framework:${lane.program}`)
    if (since !== undefined && kind !== 'shared') return downSince(since)
    // Only a lane of a single master, agent or scheduler has a state machine to read.
    if (lane.role === 'client') return { text: t('lane.client.detail') }
    if (lane.role === 'executor') return { text: BCS_SERVICES.includes(lane.id) ? lane.name : executorsText }
    if (lane.id === 'agents') return agentsStatus
    if (kind === 'shared') return { text: '' }
    const isOverviewScheduler = lane.id.startsWith('framework:')
    return isOverviewScheduler ? { text: t('lane.scheduler') } : machineStatus(lane)
  }
}
