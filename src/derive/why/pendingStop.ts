/** Finds out why a scheduler still waits for an instance that it wants to stop. */
import type { WhyFacts } from '#model/whyFacts.ts'
import { historyOf } from '../history/history.ts'
import { stepAt, stepsUntil } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { recordedStateAt, unreachableSince } from './connections.ts'
import type { PlacedInstance } from './instances.ts'
import { isOverdue, launchedTask } from './launchHops.ts'
import { isDeadUnnoticed, representativeTask } from './taskReality.ts'

function hasGotSigterm({ trace, ordinal }: TraceMoment, { id, acceptOrdinal }: Task): boolean {
  for (let record = ordinal; record > acceptOrdinal; record -= 1)
    if (trace.nameAt(record) === 'SIGTERM' && trace.toAt(record) === `task:${id}`) return true
  return false
}

/** No facts if the kill is on its way, or the process is just slow to end. */
export function pendingStopFacts(moment: TraceMoment, framework: string, instance: PlacedInstance): WhyFacts {
  if (isDeadUnnoticed(moment, framework, instance)) return { check: 'ended' }
  if (unreachableSince(moment, instance.agent) !== null) return { check: 'cutOff' }
  const task = launchedTask(moment, framework, representativeTask(moment, framework, instance.task))
  if (!task || recordedStateAt(moment, `task:${task.id}`).state !== 'running') return {}
  const decision = stepsUntil(task.steps, moment.ordinal).find((step) => step.state !== 'ended' && step.stopping)
  if (!decision || !isOverdue(moment, decision.ordinal) || hasGotSigterm(moment, task)) return {}
  const masterSteps = historyOf(moment).component('master')?.steps ?? []
  return { check: stepAt(masterSteps, decision.ordinal)?.states.includes('down') ? 'dropped' : 'undelivered' }
}
