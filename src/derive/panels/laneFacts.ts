/** What the heads of the Overview's lanes say at a record. */
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { componentsOf } from '../diagram/lanes.ts'
import { historyOf } from '../history/history.ts'
import { componentsUntil, stepAt } from '../history/steps.ts'
import type { LaneId } from '../overview/chapter.ts'
import { seriesIndex, taskPoint } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'

export interface LaneFacts {
  /** State of the master; null before its start, empty while it is down. */
  readonly master: string | null
  /** Registered and active agents, as the master knows them. */
  readonly agents: number
  /** Includes those that the master has given up, but whose processes still run. */
  readonly runningTasks: number
  /** Those of them that the master has given up. */
  readonly outOfContact: number
  /** Agents that are down, and lanes all of whose components are, with the record since which. */
  readonly agentsDown: number
  readonly down: ReadonlyMap<LaneId, number>
}

interface Run {
  readonly trace: TraceStore
  readonly scenario: Scenario
}

function downAt(run: Run, ordinal: number): Pick<LaneFacts, 'agentsDown' | 'down'> {
  const down = new Map<LaneId, number>()
  const agents: number[] = []
  for (const { id, kind, steps } of componentsUntil(historyOf(run), ordinal)) {
    const step = stepAt(steps, ordinal)
    if (!step?.states.includes('down') || step.down === 'recovering') continue
    if (kind === 'agent') agents.push(step.ordinal)
    else down.set(kind === 'master' ? 'master' : `framework:${id}`, step.ordinal)
  }
  if (agents.length > 0 && agents.length >= componentsOf(run.scenario).agents.length)
    down.set(
      'agents',
      agents.reduce((a, b) => Math.max(a, b)),
    )
  return { agentsDown: agents.length, down }
}

function stillRunningAt(run: Run, ordinal: number): number {
  const history = historyOf(run)
  if (history.components.length === 0) return 0
  return history.workloads.reduce(
    (count, { tasks }) =>
      count + tasks.filter(({ steps }) => stepAt(steps, ordinal)?.discrepancy === 'stillRunning').length,
    0,
  )
}

export function laneFacts(run: Run, ordinal: number): LaneFacts {
  const { trace } = run
  const index = seriesIndex(trace)
  let [agents, runningTasks] = [0, 0]
  for (const series of index.of('agent')) if (series.values[trace.pointAt(series, ordinal)] === 1) agents += 1
  for (const series of index.of('task')) {
    const k = trace.pointAt(series, ordinal)
    if (series.values[k] === 1 && taskPoint(trace, series, k).state === 'TASK_RUNNING') runningTasks += 1
  }
  const outOfContact = stillRunningAt(run, ordinal)
  return {
    master: stateIndex(trace).at('master', ordinal)?.state ?? null,
    agents,
    runningTasks: runningTasks + outOfContact,
    outOfContact,
    ...downAt(run, ordinal),
  }
}
