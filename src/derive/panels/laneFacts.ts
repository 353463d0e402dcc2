/** What the heads of the Overview's lanes say at a record. */
import type { Series } from '#model/trace/store.ts'
import { componentsOf } from '../diagram/lanes.ts'
import { historyOf } from '../history/history.ts'
import { componentsUntil, isProcessRunning, stepAt, tasksUntil } from '../history/steps.ts'
import type { LaneId } from '../overview/chapter.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'

export interface LaneFacts {
  /** State of the master; null before its start, empty while it is down. */
  readonly master: string | null
  /** Registered and active agents, as the master knows them. */
  readonly agents: number
  /** Tasks whose processes run, whatever the master believes. */
  readonly runningTasks: number
  /** Running tasks that the master has given up. */
  readonly outOfContact: number
  readonly agentsDown: number
  /** Lanes whose components are all down, with the ordinal at which the last one went down. */
  readonly down: ReadonlyMap<LaneId, number>
}

type Run = Pick<TraceMoment, 'trace' | 'scenario'>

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

export function laneFacts(run: Run, ordinal: number): LaneFacts {
  const { trace } = run
  const isActive = (series: Series): boolean => series.values[trace.pointAt(series, ordinal)] === 1
  const running = tasksUntil(historyOf(run), ordinal).filter((task) => isProcessRunning(task, ordinal))
  return {
    master: stateIndex(trace).at('master', ordinal)?.state ?? null,
    agents: seriesIndex(trace).of('agent').filter(isActive).length,
    runningTasks: running.length,
    outOfContact: running.filter(({ steps }) => stepAt(steps, ordinal)?.discrepancy === 'stillRunning').length,
    ...downAt(run, ordinal),
  }
}
