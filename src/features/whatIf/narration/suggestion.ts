/** Chooses the setting that a result depends on most. */
import { historyOf } from '#facts/history/history.ts'
import { serviceAt } from '#facts/history/service.ts'
import { isProcessRunning, stepAt, stepsUntil, workloadsUntil } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { Span, Task, Version, Wait, Workload } from '#facts/history/types.ts'
import { periodAt } from '#narration/result/period.ts'
import { isWaiting } from '#narration/result/phases.ts'
import type { Result } from '#narration/result/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { waitCauseAt, waitsOf } from '#facts/waits/waits.ts'
import { isMisfit } from '#facts/why/nextOffer.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'
import { blockedDirections } from '#model/actions/cutWays.ts'
import { actsOn, crashes, isNetworkFault, TRAITS } from '#model/actions/traits.ts'
import type { Why } from '#model/explanation.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { SETTING_IDS, type SettingId } from '#model/settings/ids.ts'
import { SETTINGS } from '#model/settings/settings.ts'
import type { Situation } from '#model/settings/types.ts'
import { greatest } from 'd3'
import { CRASHES, endTimes, isTeam, subjectOf, workloadsOf } from '#features/whatIf/facts/subjects.ts'

const SITUATION_OF_WAIT: Partial<Record<Why, Situation>> = {
  HeldByOthers: 'heldOffer',
  Filtered: 'filter',
  InsufficientCpus: 'lacksCpus',
  InsufficientMemory: 'lacksMemory',
}

/** The agent that an action stops, drains or cuts off from the master. */
export function hostHitBy(now: TraceMoment, action: Action): string | null {
  if (TRAITS[action.do].kind !== 'fault' || action.do === 'deactivateAgent') return null
  if (actsOn(action, 'agent', 'agentUse', 'machine')) return String(action['agent'])
  const ends: readonly string[] = blockedDirections(action)[0] ?? []
  const peer = ends.includes('master') ? ends.find((end) => end !== 'master') : undefined
  return peer !== undefined && historyOf(now).component(peer)?.kind === 'agent' ? peer : null
}

/** The subject of the headline; else one that the action has touched; else the newest. */
export function mainSubject(now: TraceMoment, result: Result | null): Subject | null {
  const history = historyOf(now)
  const {
    actions: [first],
    ordinal,
  } = periodAt(now)
  const host = first && hostHitBy(now, first.action)
  const ofRole = now.scenario.frameworks.find(({ roles }) => roles.some((role) => role === first?.action['role']))
  const framework = ofRole?.id ?? result?.splits[0]?.parts[0]?.owner.framework ?? first?.action['framework']
  const workloads = workloadsUntil(history, now.ordinal).filter(
    (one) => isTeam(one) || stepAt(one.counts, now.ordinal)?.presence !== 'gone',
  )
  const workload =
    workloads.find((one) => one === result?.subject && result.splits.length === 0) ??
    history.tasksOn(host ?? '').findLast((task) => isProcessRunning(task, ordinal - 1))?.workload ??
    workloads.findLast((one) => one.framework === framework) ??
    workloads.at(-1)
  return workload ? subjectOf(now, workload) : null
}

/** The subject's last wait in a period for an agent on which it fits. Noticing a fault sooner does not shorten it. */
export function lastMisfitWait(now: TraceMoment, subject: Subject, fromMs: number): Wait | undefined {
  const waits = workloadsOf(now, subject).flatMap((workload) => waitsOf(now, workload))
  return waits.findLast(({ toMs, step: { why } }) => toMs > fromMs && why !== null && isMisfit(why))?.step
}

function longestWait(now: TraceMoment, subject: Subject, fromMs: number): Span<Wait> | undefined {
  const waits = workloadsOf(now, subject).flatMap((workload) => waitsOf(now, workload))
  return greatest(
    waits.filter(({ toMs, step }) => toMs > fromMs && step.why !== null),
    (wait) => wait.toMs - wait.fromMs,
  )
}

type Launch = 'unconfirmed' | 'staging' | null

/** The launch in the middle of a wait, or else at the cursor: `unconfirmed` if Marathon has had no status of it. */
export function launchDuring(
  now: TraceMoment,
  { framework, id }: Pick<Workload, 'framework' | 'id'>,
  wait?: Span<Wait>,
): Launch {
  const ordinal = wait ? now.trace.ordinalAt((wait.fromMs + wait.toMs) / 2) : now.ordinal
  const { tasks = [] } = appAt(now.trace, framework, id, ordinal)?.point ?? {}
  if (tasks.some(({ condition }) => condition === 'Provisioned')) return 'unconfirmed'
  return tasks.some(({ condition }) => condition === 'Staging' || condition === 'Starting') ? 'staging' : null
}

export function awaitedLaunch(now: TraceMoment, subject: Subject, fromMs: number): Launch {
  return launchDuring(now, { framework: subject.framework, id: subject.workload.id }, longestWait(now, subject, fromMs))
}

export function situationOfCause({ why, facts }: Partial<Pick<Wait, 'why' | 'facts'>>): Situation | undefined {
  if (facts?.alsoShort) return undefined // No single setting would help.
  if (why === 'ClusterFull') return facts?.resource === 'mem' ? 'lacksMemory' : 'lacksCpus'
  return why ? SITUATION_OF_WAIT[why] : undefined
}

function situationOfWait(now: TraceMoment, subject: Subject, fromMs: number): Situation | undefined {
  const newest = workloadsOf(now, subject).at(-1)
  return situationOfCause(longestWait(now, subject, fromMs)?.step ?? (newest && waitCauseAt(now, newest)) ?? {})
}

/** A new version with no instances to replace is only a launch. */
export const isUpgrade = (workload: Workload, { cause, ordinal }: Version): boolean =>
  cause !== 'created' && serviceAt(workload, ordinal - 1) > 0

/** The grace period ends when a check first passes, so it has no effect on later kills. */
function wasKilledWhileStarting({ steps }: Task, fromMs: number, ordinal: number): boolean {
  const last = stepAt(steps, ordinal)
  const isKilled = last?.state === 'ended' && last.end.cause === 'health' && last.atMs >= fromMs
  return isKilled && !steps.some(({ state }) => state === 'running')
}

export function situationOfFault(now: TraceMoment, action: Action): Situation | false {
  if (hostHitBy(now, action) !== null) return TRAITS[action.do].fault ? 'silentHost' : 'lostHost'
  if (crashes(action, 'scheduler')) return 'schedulerCrash'
  return actsOn(action, 'message') && /offers/i.test(String(action['name'])) && 'heldOffer'
}

/** No setting of a host fault matters if the host had no task then, and has been sent none since. */
function hitsEmptyHost(now: TraceMoment, action: Action, ordinal: number): boolean {
  const host = hostHitBy(now, action)
  const wasHit = ({ acceptOrdinal, steps }: Task): boolean =>
    acceptOrdinal <= now.ordinal && stepAt(steps, ordinal - 1)?.state !== 'ended'
  return host !== null && !historyOf(now).tasksOn(host).some(wasHit)
}

/** What lies behind the largest part of an outage. */
function situationOfLargestPhase(now: TraceMoment, subject: Subject, result: Result): Situation | false | undefined {
  const phase = greatest(result.phases, ({ ms }) => ms)
  const fromMs = phase?.spans[0]?.fromMs ?? 0
  if (!phase || phase.ms < LASTING_MS) return undefined
  if (phase.kind !== 'notice' && phase.kind !== 'unnoticed')
    return isWaiting(phase.kind) && situationOfWait(now, subject, fromMs)
  const actions = stepsUntil(historyOf(now).actions, now.trace.ordinalAt(fromMs))
  return actions.some(({ action }) => situationOfFault(now, action) === 'silentHost') && 'silentHost'
}

/** What has happened to the subject in the result's period, the most telling first. */
export function situationsAt(now: TraceMoment, subject: Subject, result: Result | null): readonly Situation[] {
  const { fromMs, actions } = periodAt(now)
  const kinds = actions.map(({ action }) => TRAITS[action.do].kind)
  const [workload] = workloadsOf(now, subject)
  const versions = stepsUntil(workload?.versions ?? [], now.ordinal).filter(({ atMs }) => atMs >= fromMs)
  const isLaunch = kinds.length === 0 || kinds.includes('launch') || kinds.includes('change')
  // A smaller request does not help an app that is waiting for a port or for the master.
  const obstacle = workload && result?.waiting && result.subject === workload ? waitCauseAt(now, workload) : null
  const situations: readonly (Situation | false | null | undefined)[] = [
    result?.affected && result.subject === workload && situationOfLargestPhase(now, subject, result),
    ...actions.map(
      ({ action, ordinal }) =>
        action.impossible === undefined && !hitsEmptyHost(now, action, ordinal) && situationOfFault(now, action),
    ),
    result !== null && result.splits.length > 0 && 'contest',
    workload?.tasks.some((task) => wasKilledWhileStarting(task, fromMs, now.ordinal)) && 'checkKills',
    actions.some(({ action }) => isNetworkFault(action)) && awaitedLaunch(now, subject, fromMs) && 'lostLaunch',
    endTimes(now, subject, fromMs, ['overdue']).length > 0 && 'lostLaunch',
    !isTeam(subject.workload) && endTimes(now, subject, fromMs, CRASHES).length > 1 && 'crashLoop',
    workload && versions.some((version) => isUpgrade(workload, version)) && 'upgrade',
    situationOfWait(now, subject, fromMs),
    isLaunch && subject.workload.kind === 'process' && 'processLaunch',
    isLaunch && (obstacle ? situationOfCause(obstacle) : 'launch'),
  ]
  // Noticing a lost host sooner does not help if the replacement then fits nowhere, unless another app gains.
  const fitsNowhere = Boolean(obstacle?.why && isMisfit(obstacle.why)) && !result?.others.some((one) => one.affected)
  return situations.filter((one) => typeof one === 'string').filter((one) => !fitsNowhere || one !== 'silentHost')
}

/** Null if the result depends on none of the settings, as after a crash of the master. */
export function suggestedSetting(
  now: TraceMoment,
  document: ScenarioDocument,
  result: Result | null,
): SettingId | null {
  const subject = mainSubject(now, result)
  if (!subject) return null
  const suggested = situationsAt(now, subject, result).flatMap((situation) =>
    SETTING_IDS.filter((id) => SETTINGS[id].suggestedAfter.includes(situation)),
  )
  return suggested.find((id) => SETTINGS[id].place(document, subject)) ?? null
}
