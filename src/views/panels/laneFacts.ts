/**
 * Computes the status shown above each lane (column) of the sequence diagram: how many agents and tasks there are, and
 * what is down. An ordinal is the index of a trace record.
 */
import { lastAtMost } from '#base/search.ts'
import { type Run } from '#facts/history/faults.ts'
import { componentsOf } from '#facts/trace/components.ts'
import { historyOf } from '#facts/history/history.ts'
import { troubledComponentsUntil, stepAt } from '#facts/history/steps.ts'
import type { ComponentStep } from '#facts/history/types.ts'
import type { LaneId } from '#narration/chapters/chapter.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { seriesIndex } from '#facts/trace/seriesIndex.ts'
import { type TaskCounts, taskCountsAt } from './taskCounts.ts'

export interface LaneFacts extends TaskCounts {
  /** Registered and active agents, as the master knows them. */
  readonly agents: number
  readonly agentsDown: number
  /** Agents that run, but whose link to the master is cut. */
  readonly agentsCutOff: number
  /** Lanes whose components are all down, with the step at which the last one went down. */
  readonly down: ReadonlyMap<LaneId, Pick<ComponentStep, 'ordinal' | 'down'>>
  /** Lanes of the frameworks that the master has removed. Their schedulers may still be running. */
  readonly removed: ReadonlySet<LaneId>
}

/** Each agent has a time series in the trace, which has this value while the agent is active. */
const ACTIVE = 1

const countAtMost = (ascending: readonly number[], limit: number): number => lastAtMost(ascending, limit) + 1

export function laneFacts(run: Run, ordinal: number): LaneFacts {
  const { joins, leaves } = agentChanges(run.trace)
  return {
    agents: countAtMost(joins, ordinal) - countAtMost(leaves, ordinal),
    ...taskCountsAt(historyOf(run), ordinal),
    ...downAt(run, ordinal),
  }
}

function downAt(run: Run, ordinal: number): Pick<LaneFacts, 'agentsDown' | 'agentsCutOff' | 'down' | 'removed'> {
  const down = new Map<LaneId, Pick<ComponentStep, 'ordinal' | 'down'>>()
  const removed = new Set<LaneId>()
  const agentDownOrdinals: number[] = []
  let agentsCutOff = 0
  for (const { id, kind, steps } of troubledComponentsUntil(historyOf(run), ordinal)) {
    const step = stepAt(steps, ordinal)
    if (kind === 'scheduler' && step?.states.includes('removed')) removed.add(`framework:${id}`)
    if (kind === 'agent' && step?.states.includes('cutOff') && !step.states.includes('down')) agentsCutOff += 1
    // A recovering component has been started again, so it does not count as down.
    if (!step?.states.includes('down') || step.down === 'recovering') continue
    if (kind === 'agent') agentDownOrdinals.push(step.ordinal)
    else down.set(kind === 'master' ? 'master' : `framework:${id}`, step)
  }
  const agentsDown = agentDownOrdinals.length
  if (agentsDown > 0 && agentsDown >= componentsOf(run.scenario).agents.length) {
    const lastDownOrdinal = agentDownOrdinals.reduce((a, b) => Math.max(a, b))
    down.set('agents', { ordinal: lastDownOrdinal })
  }
  return { agentsDown, agentsCutOff, down, removed }
}

/**
 * The ordinals at which an agent becomes active, and those at which one stops being so; both ascending. The trace gets
 * longer as the simulation runs, so `memoizePerTrace` calls `grow` at every access, to read what has been added.
 */
const agentChanges = memoizePerTrace((trace) => {
  const joins: number[] = []
  const leaves: number[] = []
  // The trace numbers the samples (points) of all its series with one counter, so an agent's `points` may be
  // [3, 17, 40]. If 20 points of the trace have been read, only the last of these is new.
  let pointsRead = 0
  function grow(): void {
    if (pointsRead === trace.pointCount) return
    for (const { points, ordinals, values } of seriesIndex(trace).withTopic('agent')) {
      const firstUnread = countAtMost(points, pointsRead - 1)
      for (let index = firstUnread; index < points.length; index += 1) {
        const [wasActive, isActive] = [values[index - 1] === ACTIVE, values[index] === ACTIVE]
        if (isActive && !wasActive) joins.push(ordinals[index] as number)
        if (wasActive && !isActive) leaves.push(ordinals[index] as number)
      }
    }
    for (const list of [joins, leaves]) list.sort((a, b) => a - b)
    pointsRead = trace.pointCount
  }
  return { joins, leaves, grow }
})
