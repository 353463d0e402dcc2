/** Finds out why a scheduler still waits for an instance that it wants to stop. */
import type { WhyFacts } from '#model/whyFacts.ts'
import { realEndOf } from '../history/census.ts'
import { historyOf } from '../history/history.ts'
import { IN_FLIGHT_MS, stepAt, stopDecisionOf } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { countedTasks } from './cause.ts'
import { recordedStateAt, stateInMaster, unreachableSince } from './connections.ts'
import type { PlacedInstance } from './instances.ts'
import { isOverdue, launchedTask } from './launchHops.ts'
import { representativeTask } from './taskReality.ts'

/** Returns a test of whether a task has got SIGTERM. Its calls share one backward pass over the trace. */
function makeSigtermCheck({ trace, ordinal }: TraceMoment): (task: Task) => boolean {
  const lastSignals = new Map<string, number>()
  let record = ordinal
  return ({ id, acceptOrdinal }) => {
    const process = `task:${id}`
    for (let isFound = lastSignals.has(process); !isFound && record > acceptOrdinal; record -= 1) {
      if (trace.nameAt(record) !== 'SIGTERM') continue
      const target = trace.toAt(record)
      if (!lastSignals.has(target)) lastSignals.set(target, record)
      isFound = target === process
    }
    return (lastSignals.get(process) ?? -1) > acceptOrdinal
  }
}

/** An upgrade or a scaling waits only for its own kills, also after a restart. Source: TaskReplaceActor.scala. */
export function awaitedStops(moment: TraceMoment, framework: string, app: string, outgoing: readonly PlacedInstance[]) {
  const actions = ['scale', 'replace'].map((action) => recordedStateAt(moment, `${framework}/${action}:${app}`))
  const beganMs = Math.max(...actions.map(({ since }) => since))
  const own = outgoing.filter(({ task: id }) => {
    const task = launchedTask(moment, framework, representativeTask(moment, framework, id))
    return ((task && stopDecisionOf(task, moment.ordinal))?.atMs ?? Infinity) >= beganMs
  })
  return own.length > 0 ? own : outgoing
}

/** Describes `instance`, together with those of `awaited` that have not stopped for the same reason. */
export function pendingStopFacts(
  moment: TraceMoment,
  framework: string,
  instance: PlacedInstance,
  awaited: readonly PlacedInstance[],
): WhyFacts {
  const hasGotSigterm = makeSigtermCheck(moment)
  const reason = reasonOf(moment, framework, instance, hasGotSigterm)
  const isMarked = ({ agent }: PlacedInstance): boolean => stateInMaster(moment, 'agent', agent).state === 'unreachable'
  const isAlike = (peer: PlacedInstance): boolean =>
    peer === instance ||
    (reasonOf(moment, framework, peer, hasGotSigterm).check === reason.check && isMarked(peer) === isMarked(instance))
  return { ...countedTasks(awaited.filter(isAlike), awaited), ...reason }
}

/** No facts if the kill is on its way, or the process is just slow to end. */
function reasonOf(
  moment: TraceMoment,
  framework: string,
  instance: PlacedInstance,
  hasGotSigterm: (task: Task) => boolean,
): WhyFacts {
  const task = launchedTask(moment, framework, representativeTask(moment, framework, instance.task))
  const containers = task?.workload.kind === 'pod' ? historyOf(moment).launchedBy(task.acceptOrdinal) : []
  const end = task && realEndOf(moment, [task, ...containers.filter((one) => one.instance === task.instance)])
  if (end && (end.end === 'powerOff' || moment.at - end.atMs > IN_FLIGHT_MS)) return { check: 'ended' }
  if (unreachableSince(moment, instance.agent) !== null) return { check: 'cutOff' }
  if (!task || recordedStateAt(moment, `task:${task.id}`).state !== 'running') return {}
  const decision = stopDecisionOf(task, moment.ordinal)
  if (!decision || !isOverdue(moment, decision.ordinal) || hasGotSigterm(task)) return {}
  const masterSteps = historyOf(moment).component('master')?.steps ?? []
  return { check: stepAt(masterSteps, decision.ordinal)?.states.includes('down') ? 'dropped' : 'undelivered' }
}
