/**
 * Lists the candidates for an event between the master and a member (an agent or a framework): the faults in force, as
 * for damage in `causes.ts`, or else the repair that has restored contact.
 */
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { greatest } from 'd3'
import { actionBehind, type Candidates, decisionOrdinal } from './causes.ts'
import { contactActionsOn, outageFaultsOn, type Run } from './faults.ts'
import { endCauseOfStep, stepAt, stepsUntil, tasksUntil } from './steps.ts'
import { LASTING_MS } from './thresholds.ts'
import type { Task, UserAction } from './types.ts'

const isRepair = ({ action }: UserAction): boolean => TRAITS[action.do].kind === 'recovery'

function lastOf(actions: readonly UserAction[]): Candidates {
  const last = greatest(actions, ({ ordinal }) => ordinal)
  return last ? [last] : []
}

/** The action that has brought some components into their present state. Of several repairs, the last restores contact. */
export const lastContactChange = (run: Run, ids: readonly string[], ordinal: number): Candidates =>
  lastOf(ids.flatMap((id) => contactActionsOn(run, id, ordinal)))

/** For the record at which the master loses a member, or reports on the tasks of a lost one. */
export function outageCandidates(run: Run, id: string, ordinal: number): Candidates {
  const faults = outageFaultsOn(run, id, ordinal)
  // A planned removal takes effect at once, so later events follow from what was done since.
  if (!faults.some(({ action }) => TRAITS[action.do].fault)) return lastContactChange(run, [id, 'master'], ordinal)
  // A restarted master has never heard from the member, and gives it up by a timeout of its own.
  const last = lastOf([...faults, ...contactActionsOn(run, 'master', ordinal).filter(isRepair)])
  if (faults.length === 1 || last.some(isRepair)) return last
  const direct = actionBehind(run, ordinal, run.trace.ordinalAt((run.trace.at[ordinal] ?? 0) - LASTING_MS))
  return direct && faults.includes(direct) ? [direct] : faults
}

/** A cut link drops a ping when it is sent. Only one that gets through can be lost to a stopped agent. */
export function lostPingCandidates(run: Run, agent: string, ordinal: number): Candidates {
  const faults = outageFaultsOn(run, agent, ordinal).filter(({ action }) => !actsOn(action, 'message', 'latency'))
  const isDropped = run.trace.at[run.trace.sentRecordOf(ordinal)] === run.trace.at[ordinal]
  return faults.length > 1 ? faults.filter(({ action }) => actsOn(action, 'link') === isDropped) : faults
}

/** The agent, if any, whose return has made a task one too many: its own, or that of the task which it had replaced. */
export function returnedAgentOf(task: Task, ordinal: number): string | undefined {
  const decision = decisionOrdinal(task, ordinal)
  const returnOrdinal = ({ steps }: Task): number | undefined =>
    stepsUntil(steps, decision).findLast(
      ({ state }, k) => state !== 'unreachable' && steps[k - 1]?.state === 'unreachable',
    )?.ordinal
  if (endCauseOfStep(stepAt(task.steps, ordinal)) !== 'surplus' || returnOrdinal(task)) return task.agent
  const live = tasksUntil(task.workload, decision).filter(({ steps }) => stepAt(steps, decision)?.state !== 'ended')
  return greatest(live, returnOrdinal)?.agent
}

/** For the kill of such a task. It needs the agent, the master and the scheduler, and may wait for the repair of each. */
export function returnCandidates(run: Run, task: Task, agent: string, ordinal: number): Candidates {
  const actions = [agent, task.agent, task.framework, 'master'].flatMap((id) => contactActionsOn(run, id, ordinal))
  // Behind a one-way cut, an agent returns without a repair.
  return lastOf([...actions.filter(isRepair), ...lastContactChange(run, [agent], decisionOrdinal(task, ordinal))])
}
