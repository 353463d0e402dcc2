/**
 * Lists the *candidates* for a task's damage: the faults in force that can have done it, or the request that stopped the
 * task. It never chooses among them. Only the records up to that moment count, so an answer never changes.
 */
import { actsOn, killsHost, losesMessage, takesDown, TRAITS } from '#model/actions/traits.ts'
import { scopeIncludes } from '#model/launchFaults.ts'
import { RECORD } from '#model/trace/records.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { appDefinitionAt } from '../trace/seriesIndex.ts'
import { ownLifetimeMs } from '#model/marathon/appProcesses.ts'
import { faultsOn, outageFaultsOn, type Run, targetsOf, WHOLE_CLUSTER } from './faults.ts'
import { historyOf } from './history.ts'
import { reallyServes } from './service.ts'
import { endCauseOfStep, stepAt, stepsUntil, tasksUntil } from './steps.ts'
import { LASTING_MS } from './thresholds.ts'
import type { RecordStamp, Task, TaskStep, UserAction, Workload } from './types.ts'

/** Empty if the cause is unknown, or was no action. */
export type Candidates = readonly UserAction[]

/** The same action on several hosts at once, such as a rack, is one cause. */
export const causeKey = ({ atMs, action }: UserAction): string =>
  `${action.do} ${atMs} ${actsOn(action, 'workload', 'request', 'task', 'launches') ? JSON.stringify(action) : ''}`

/** Whether all lists have the same single candidate, or all are empty. */
export const haveOneCause = (lists: readonly Candidates[]): boolean =>
  new Set(lists.flatMap((list) => (list.length > 0 ? list.map(causeKey) : ''))).size <= 1

/** The only cause that may be named: the single candidate of every list. */
export const soleCause = (lists: readonly Candidates[]): UserAction | undefined =>
  haveOneCause(lists) ? lists[0]?.[0] : undefined

/** A request reaches its effect in a few dozen records. Periodic timers form longer chains, which lead nowhere. */
const MAX_CHAIN = 100
/** Two faults on a host within this time cannot be told apart by their damage. */
const SAME_MOMENT_MS = 2000

/** Whether a process has ended by itself: it has exited, or outgrown its memory limit without the user's help. */
function isOwnExit({ trace }: Run, ordinal: number): boolean {
  const cause = trace.cause[ordinal] ?? -1
  return trace.nameAt(ordinal) === 'run' || (cause >= 0 && trace.nameAt(cause).startsWith('memoryGrowth'))
}

/** Each record names the one that caused it. This follows that chain back to an action after `earliest`. */
export function actionBehind(run: Run, ordinal: number, earliest = -1): UserAction | undefined {
  const { type, cause } = run.trace
  for (let [k, depth] = [ordinal, 0]; k > earliest && depth < MAX_CHAIN; k = cause[k] ?? -1, depth += 1)
    if (type[k] === RECORD.action) return stepAt(historyOf(run).actions, k)
  return undefined
}

/** Whether a process has survived the action at `actionOrdinal`, and then ended by a later action or by itself. */
export function hasEndedOtherwise(run: Run, task: Task, actionOrdinal: number, ordinal: number): boolean {
  const first = stepAt(historyOf(run).actions, actionOrdinal)
  const exit = stepAt(task.processChanges, ordinal)
  if (first?.ordinal !== actionOrdinal || !exit || exit.isAlive || exit.ordinal < actionOrdinal) return false
  // Only the loss of an agent or a link is sure to have no part in a program's own exit.
  if (isOwnExit(run, exit.ordinal))
    return TRAITS[first.action.do].fault !== undefined && actsOn(first.action, 'agent', 'link')
  const later = actionBehind(run, exit.ordinal, Math.max(actionOrdinal, task.acceptOrdinal))
  return later !== undefined && later.atMs > first.atMs && takesDown(later.action)
}

/** The request that has led to a step, such as a new version or a kill. */
export function requestBehind(run: Run, step: RecordStamp | undefined): Candidates {
  const found = step && actionBehind(run, step.ordinal)
  return found && actsOn(found.action, 'workload', 'request') ? [found] : []
}

/** The faults through which the master has lost a task with its agent. */
export function hostCandidates(run: Run, { agent }: Task, ordinal: number): Candidates {
  const { trace, scenario } = run
  const inForce = outageFaultsOn(run, agent, ordinal)
  // A few lost pings add nothing to a cut or a crash, which keeps the agent away by itself.
  const lasting = inForce.filter(({ action }) => !losesMessage(action))
  if (inForce.length > 0) return lasting.length > 0 ? lasting : inForce
  // A repair may come too late: after the last ping was lost, but before its timeout.
  const lastPing = trace.ordinalAt((trace.at[ordinal] ?? 0) - scenario.master.agentPingTimeoutMs)
  const daemonFaults = faultsOn(run, agent, ordinal).filter(({ action }) => actsOn(action, 'daemon'))
  return [...outageFaultsOn(run, agent, ordinal, lastPing), ...daemonFaults]
}

export const drainsOf = (run: Run, agent: string, ordinal: number): Candidates =>
  faultsOn(run, agent, ordinal).filter(({ action }) => action.do === 'drainAgent')

/** The cuts that keep a scheduler's own health checks from reaching a task. */
export const cutsOfChecks = (run: Run, { agent, framework }: Task, ordinal: number): Candidates =>
  faultsOn(run, agent, ordinal).filter(
    ({ action }) => TRAITS[action.do].fault === 'cut' && targetsOf(action).includes(framework),
  )

/** The launch faults that can have ended a task. Only `exit` and `memory` let its process start. */
export function launchFaultsOf(run: Run, task: Task, ordinal: number): Candidates {
  const [start, exit] = stepsUntil(task.processChanges, ordinal)
  return faultsOn(run, WHOLE_CLUSTER, start?.ordinal ?? ordinal, task.acceptOrdinal).filter(({ action }) => {
    if (action.do !== 'failLaunches' || !scopeIncludes(action, task)) return false
    // The program may exit before it reaches its memory limit.
    if (action.step === 'memory' && exit && run.trace.nameAt(exit.ordinal) === 'run') return false
    if (action.step === 'exit' || action.step === 'memory') return start !== undefined
    return !start && (action.step !== 'pull' || task.image !== null)
  })
}

/**
 * A program that fails by itself does so because of the request that shipped it. A restart ships nothing new. If the
 * version before failed by itself too, either request may be to blame.
 */
function shipmentOf(run: Run, { workload, version }: Task): Candidates {
  const [shipped, before] = workload.versions
    .slice(0, version)
    .filter(({ cause }) => cause !== 'restart')
    .toReversed()
  if (!shipped || !before) return requestBehind(run, shipped)
  // A rollback brings back a program that an earlier request has shipped.
  const original = shipped.restores === undefined ? undefined : workload.versions[shipped.restores - 1]
  const crashed = tasksUntil(workload, shipped.ordinal - 1).findLast((task) => {
    const [, exit] = stepsUntil(task.processChanges, shipped.ordinal)
    const isOfVersionBefore = (task.version ?? 0) >= before.number && (task.version ?? 0) < shipped.number
    if (!exit || !isOfVersionBefore || !isOwnExit(run, exit.ordinal)) return false
    return launchFaultsOf(run, task, exit.ordinal).length === 0
  })
  return [
    ...requestBehind(run, original),
    ...(crashed ? requestBehind(run, before) : []),
    ...requestBehind(run, shipped),
  ]
}

/** For how long a task's process runs if nothing interferes. */
function lifetimeMsOf({ trace }: Run, { framework, app, acceptOrdinal }: Task): number {
  return ownLifetimeMs(appDefinitionAt(trace, framework, app, acceptOrdinal) as AppPoint['app'])
}

/** Whether a task's program was about to end by itself, or did so as early before the launch fault. */
function failsAnyway(run: Run, task: Task, fault: UserAction, ordinal: number): boolean {
  const [start] = stepsUntil(task.processChanges, ordinal)
  if (!start) return false
  const uptimeMs = (run.trace.at[ordinal] ?? 0) - start.atMs
  if (lifetimeMsOf(run, task) - uptimeMs < LASTING_MS) return true
  return tasksUntil(task.workload, fault.ordinal).some((other) => {
    const [otherStart, exit] = stepsUntil(other.processChanges, ordinal)
    if (other.version !== task.version || !otherStart || !exit || !isOwnExit(run, exit.ordinal)) return false
    if (hasFinishedInPod(other, ordinal) || launchFaultsOf(run, other, exit.ordinal).length > 0) return false
    return exit.atMs - otherStart.atMs - uptimeMs < LASTING_MS
  })
}

function crashCandidates(run: Run, task: Task, ordinal: number): Candidates {
  const faults = launchFaultsOf(run, task, ordinal)
  return faults[0] && !failsAnyway(run, task, faults[0], ordinal) ? faults : [...shipmentOf(run, task), ...faults]
}

/** A container of a pod may finish without ending its instance. */
const hasFinishedInPod = ({ workload, steps }: Task, ordinal: number): boolean =>
  workload.kind === 'pod' && endCauseOfStep(stepAt(steps, ordinal)) === 'finished'

/** The record at which the cause of a task's end, as known at `ordinal`, arose. */
export function decisionOrdinal({ steps }: Task, ordinal: number): number {
  const end = endCauseOfStep(stepAt(steps, ordinal))
  return steps.find((step) => endCauseOfStep(step) === end)?.ordinal ?? ordinal
}

/** The step at which the master last gave up a task that was still running. */
function givenUpAt({ steps }: Task, ordinal: number): TaskStep | undefined {
  return stepsUntil(steps, ordinal).findLast(
    ({ discrepancy }, k) => discrepancy === 'stillRunning' && steps[k - 1]?.discrepancy !== 'stillRunning',
  )
}

/** Whether a task is stopped as a leftover: the master had given it up, and its agent has returned. */
export function isLeftover(task: Task, ordinal: number): boolean {
  const end = endCauseOfStep(stepAt(task.steps, ordinal))
  return end === 'givenUp' || end === 'surplus' || (end === 'upgrade' && givenUpAt(task, ordinal) !== undefined)
}

/** An upgrade that resumes after a master's crash kills old instances in favour of new ones whose accept was lost. */
function upgradeCandidates(run: Run, workload: Workload, ordinal: number): Candidates {
  const version = stepAt(workload.versions, ordinal)
  const crashes = faultsOn(run, 'master', ordinal, version?.ordinal).filter(({ action }) => action.do === 'crashMaster')
  const newest = crashes.length > 0 && workload.acceptedTasks.findLast((task) => task.acceptOrdinal <= ordinal)
  if (!version || !newest || newest.acceptOrdinal < version.ordinal || stepAt(newest.steps, ordinal))
    return requestBehind(run, version)
  const acceptMs = run.trace.at[newest.acceptOrdinal] ?? 0
  const atAccept = crashes.filter(({ atMs }) => Math.abs(atMs - acceptMs) < SAME_MOMENT_MS)
  return atAccept.length > 0 ? atAccept : requestBehind(run, version)
}

/** `ordinal` is the record at which the task ceased to serve. */
export function lossCandidates(run: Run, task: Task, ordinal: number): Candidates {
  const { workload, steps, agent, framework } = task
  const down = stepAt(historyOf(run).component(agent)?.steps ?? [], ordinal)?.down
  if (down === 'powerOff') return faultsOn(run, agent, ordinal).filter(({ action }) => killsHost(action))
  // The chain of a process that exits by itself leads back to its launch, and to whatever made that possible.
  const direct = actionBehind(run, ordinal, stepAt(task.launch.service, ordinal - 1)?.ordinal ?? task.acceptOrdinal)
  // An action on the task or its agent ends the process, whatever the master had concluded before.
  if (direct && actsOn(direct.action, 'task', 'agent', 'agentUse') && takesDown(direct.action)) return [direct]
  const end = endCauseOfStep(stepAt(steps, ordinal))
  const decision = decisionOrdinal(task, ordinal)
  switch (end) {
    case 'drain':
      return drainsOf(run, agent, decision)
    case 'upgrade': {
      // A reboot ends a process whose kill has not arrived.
      const faults = direct?.action.do === 'restartAgent' ? hostCandidates(run, task, direct.ordinal - 1) : []
      return [...upgradeCandidates(run, workload, decision), ...faults]
    }
    case 'scale':
    case 'destroy':
      return requestBehind(
        run,
        stepsUntil(workload.counts, decision).findLast(({ wanted }, k, all) => wanted < (all[k - 1]?.wanted ?? 0)),
      )
    case 'user':
      return requestBehind(run, stepAt(steps, decision))
    case 'teardown': {
      // Only the failover timeout can have several causes.
      const request = actionBehind(run, decision)
      return request?.action.do === 'teardown' ? [request] : outageFaultsOn(run, framework, decision)
    }
    case 'givenUp':
    case 'surplus': {
      const faults = hostCandidates(run, task, givenUpAt(task, ordinal)?.ordinal ?? ordinal)
      // A cancelled upgrade leaves surplus instances too.
      const newer = stepsUntil(workload.versions, decision).slice(task.version)
      return faults.length > 0 ? faults : newer.flatMap((version) => requestBehind(run, version))
    }
    case 'lost':
    case 'maintenance':
      return hostCandidates(run, task, decision)
    case null:
    case 'failed':
    case 'finished':
    case 'memory': {
      if (direct && TRAITS[direct.action.do].kind !== 'recovery') return [direct]
      if (!isOwnExit(run, ordinal) && (direct || down))
        return [
          ...launchFaultsOf(run, task, ordinal),
          ...hostCandidates(run, task, direct ? direct.ordinal - 1 : ordinal),
        ]
      return crashCandidates(run, task, ordinal)
    }
    default:
      if (direct && takesDown(direct.action)) return [direct]
      return end === 'health' ? cutsOfChecks(run, task, decision) : []
  }
}

/** The causes of a crash loop, if it has ended a task or was about to, whatever else was stopping that task. */
export function imminentCrashCandidates(run: Run, task: Task, ordinal: number): Candidates {
  const { workload, version, processChanges } = task
  const [start] = stepsUntil(processChanges, ordinal)
  if (!start) return []
  if (isOwnExit(run, ordinal)) return crashCandidates(run, task, ordinal)
  const isHostDown = stepAt(historyOf(run).component(task.agent)?.steps ?? [], ordinal)?.down
  const uptimeMs = (run.trace.at[ordinal] ?? 0) - start.atMs
  // The loss of a host lasts until the master notices. That costs far more than a crash, unless the program hardly runs.
  const endsSoon = (lifetimeMs: number): boolean =>
    Math.abs(lifetimeMs - uptimeMs) < LASTING_MS && !(isHostDown && lifetimeMs >= LASTING_MS)
  if (endsSoon(lifetimeMsOf(run, task))) return shipmentOf(run, task)
  for (const other of tasksUntil(workload, ordinal).toReversed()) {
    const [otherStart, exit] = stepsUntil(other.processChanges, ordinal - 1)
    if (other.version !== version || !otherStart || !exit || !isOwnExit(run, exit.ordinal)) continue
    if (hasFinishedInPod(other, ordinal)) continue
    if (!endsSoon(exit.atMs - otherStart.atMs)) return []
    const inForce = new Set([...launchFaultsOf(run, task, ordinal), ...shipmentOf(run, task)])
    return lossCandidates(run, other, exit.ordinal).filter((cause) => inForce.has(cause))
  }
  return []
}

/**
 * The crash of an instance that had ceased to serve but still ran, such as an unhealthy one. From then on it would be
 * missing anyway. Instances that started together crash within moments, so the first of those crashes counts.
 */
export function crashAfterLoss(
  run: Run,
  task: Task,
  loss: RecordStamp,
  untilOrdinal: number,
): (RecordStamp & { readonly candidates: Candidates }) | undefined {
  if (!stepAt(task.processChanges, loss.ordinal)?.isAlive || isOwnExit(run, loss.ordinal)) return undefined
  const crashOf = (other: Task) => {
    const exit = stepsUntil(other.processChanges, untilOrdinal).find(
      (one) => !one.isAlive && one.ordinal > loss.ordinal,
    )
    return exit && isOwnExit(run, exit.ordinal) && !hasFinishedInPod(other, untilOrdinal)
      ? { ...exit, task: other }
      : []
  }
  const [own] = task.launch.tasks.flatMap(crashOf)
  if (!own) return undefined
  const { ordinal, atMs } = tasksUntil(task.workload, untilOrdinal)
    .flatMap(crashOf)
    .filter((crash) => own.atMs - crash.atMs < SAME_MOMENT_MS)
    .reduce((first, crash) => (crash.ordinal < first.ordinal ? crash : first))
  return { ordinal, atMs, candidates: crashCandidates(run, own.task, own.ordinal) }
}

/**
 * The later actions up to `untilOrdinal` that would have caused a loss anyway: a fault that emptied its host within
 * moments, or the teardown of its framework.
 */
export function laterCandidates(
  run: Run,
  { agent, framework }: Task,
  loss: RecordStamp,
  untilOrdinal: number,
): Candidates {
  const laterOn = (target: string): Candidates =>
    faultsOn(run, target, untilOrdinal, loss.ordinal).filter(({ ordinal }) => ordinal > loss.ordinal)
  const onHost = laterOn(agent).filter(
    ({ action, atMs }) =>
      atMs - loss.atMs < SAME_MOMENT_MS &&
      (killsHost(action) || actsOn(action, 'machine') || action.do === 'drainAgent' || action.do === 'unregisterAgent'),
  )
  return [...onHost, ...laterOn(framework).filter(({ action }) => action.do === 'teardown')]
}

/** For the processes that still serve although their tasks have failed, as those of BCS do without their executor. */
export function orphanCandidates(run: Run, workload: Workload, ordinal: number): Candidates {
  return tasksUntil(workload, ordinal)
    .filter((task) => endCauseOfStep(stepAt(task.steps, ordinal)) === 'failed' && reallyServes(task, ordinal))
    .flatMap((task) => lossCandidates(run, task, decisionOrdinal(task, ordinal)))
}

/** For the record at which the master learns of a loss. The task may still run then, or have died long before. */
export function reportedLossCandidates(run: Run, task: Task, ordinal: number): Candidates {
  const exit = stepAt(task.processChanges, ordinal)
  if (exit && !exit.isAlive) return lossCandidates(run, task, exit.ordinal)
  const { state, discrepancy } = stepAt(task.steps, ordinal) ?? {}
  const isOutOfReach = state === 'unreachable' || discrepancy === 'cutOff'
  return isOutOfReach ? hostCandidates(run, task, ordinal) : lossCandidates(run, task, ordinal)
}
