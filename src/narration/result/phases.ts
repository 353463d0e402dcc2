/**
 * Splits an outage or a launch into the phases in which its time was spent. Several sources tell of a period, and the
 * first that covers a moment names it:
 *
 *     the lost task         |--notice--|
 *     the new task                                 |--pulling--|-starting-|
 *     the causes of waiting       |------room------|
 *     the result            |--notice--|---room----|--pulling--|-starting-|
 */
import type { Why } from '#model/explanation.ts'
import { greatest, max, rollup, sort, sum } from 'd3'
import { launchOfTask, type Phase as LaunchPhase } from '../cluster/launch.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { censusAt } from '#facts/history/census.ts'
import { historyOf } from '#facts/history/history.ts'
import { durationOf, lacksInstances, type Level } from '#facts/history/service.ts'
import { IN_FLIGHT_MS, outagesOf, stepAt, stepsUntil, tasksUntil } from '#facts/history/steps.ts'
import { isSampledCoarsely, NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { ServiceStep, Span, Task, Wait, Workload } from '#facts/history/types.ts'
import { stretchesOf, stretchesSince } from '#facts/waits/waits.ts'
import { isResourceShortage } from '../text/shortCauseText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { hasOneCause, lossPart, masterParts, recentLossParts, withinGap } from './lossParts.ts'
import { outageParts } from './outageParts.ts'

const WAITING_KINDS = [
  'offer',
  'filter',
  'heldOffer',
  'room',
  'constraint',
  'backoff',
  'strategy',
  'master',
  'scheduler',
  'removed',
  'lostLaunch',
  'failedLaunch',
  'stopping',
  'noRestart',
  'dependency',
  'blocked',
] as const
/** In the order in which a launch goes through them. */
const STARTING_KINDS = [
  'pulling',
  'fetching',
  'starting',
  'grace',
  'polling',
  'reporting',
  'health',
  'readiness',
  'warmUp',
] as const
export type PhaseKind =
  | 'notice'
  | 'unnoticed'
  | 'undetected'
  | 'unhealthy'
  | 'relaunch'
  | (typeof WAITING_KINDS)[number]
  | (typeof STARTING_KINDS)[number]

export interface Phase {
  readonly kind: PhaseKind
  readonly ms: number
  /** Without the short phases that are counted with it. Set where a chapter or a row states the same duration. */
  readonly exactMs?: number
  /** When that time was spent. */
  readonly spans: readonly Period[]
}

type Period = Pick<Level, 'fromMs' | 'toMs'>

export interface Part extends Period {
  readonly kind: PhaseKind
}

/** A phase with a smaller part of the whole time is counted with the largest one of its group. */
const MIN_SHARE = 0.03
/** A longer phase always keeps its own name. */
const MAX_SMALL_MS = 2000
/** If all that follows the notice of a loss has a smaller part, it is one phase. */
const MIN_RELAUNCH_SHARE = 0.1
/** If there are more phases, the small ones are counted with the longest. */
const USUAL_PHASES = 3
/** A cause describes a period only if it lasted for this part of it. */
const MIN_COVERED_SHARE = 0.8
/** Of the small phases that are shorter than this, only the final launch is named. */
const MIN_NAMED_MS = 100
/** The answers to one round of health checks arrive within this time. */
const SAME_CHECK_MS = 100

const KIND_BY_CAUSE: Readonly<Partial<Record<Why, PhaseKind>>> = {
  Backoff: 'backoff',
  MasterGone: 'master',
  SchedulerGone: 'scheduler',
  Unreachable: 'strategy',
  AgentsUnavailable: 'room',
  MinAllocatable: 'room',
  MasterUnreachable: 'master',
  UnfulfilledConstraint: 'constraint',
  KillUnanswered: 'stopping',
  NotRescheduled: 'noRestart',
  DeploymentWaits: 'dependency',
  Pulling: 'pulling',
  Starting: 'starting',
  Unhealthy: 'health',
  NotReady: 'readiness',
}

export const isStarting = (kind: PhaseKind): boolean =>
  kind === 'relaunch' || STARTING_KINDS.some((one) => one === kind)
export const isWaiting = (kind: PhaseKind): boolean => WAITING_KINDS.some((one) => one === kind)

export function kindOfWait({ step: { why, facts }, fromMs, toMs }: Span<Wait>, { kind }: Workload): PhaseKind {
  if (why === null) return 'offer'
  // Filters and the offers of others are a part of every launch, until Marathon's next revive or the next allocation.
  const isLong = toMs - fromMs > (kind === 'job' ? MAX_SMALL_MS : NORMAL_WAIT_MS)
  if (why === 'Filtered') return isLong ? 'filter' : 'offer'
  if (why === 'HeldByOthers') return isLong ? 'heldOffer' : 'offer'
  if (facts.how === 'acceptLost' || (why === 'Starting' && (facts.how === 'unheard' || facts.how === 'idle')))
    return 'lostLaunch'
  if (why === 'Starting' && facts.how === 'started') return 'reporting'
  // The news that the master has given up an agent is on its way to the scheduler.
  if (why === 'Unreachable' && facts.how === 'justLost') return 'notice'
  if (why === 'Unreachable' && facts.how === 'unreported') return 'scheduler'
  if (why === 'AgentsUnavailable' && facts.excludedBy) return 'constraint'
  if (isResourceShortage(why)) return 'room'
  return KIND_BY_CAUSE[why] ?? (isObstacle(why) ? 'blocked' : 'offer')
}

function kindOfLaunchPhase({ kind, fromMs, toMs }: LaunchPhase): PhaseKind {
  return kind === 'sending' || (kind === 'reporting' && toMs - fromMs < IN_FLIGHT_MS) ? 'starting' : kind
}

function launchParts(now: TraceMoment, task: Task | null | undefined): readonly Part[] {
  const phases = (task && launchOfTask(now, task.workload.framework, task.id)?.phases) ?? []
  return phases.map((phase) => ({ ...phase, kind: kindOfLaunchPhase(phase) }))
}

/** If a task has joined the pull of an earlier one, an earlier offer would not have helped. So the whole pull counts. */
function launchWithWholePull(now: TraceMoment, task: Task | null): readonly Part[] {
  const parts = launchParts(now, task)
  const waits = task ? historyOf(now).downloadWaitsOf(task) : []
  const pull = waits.find(({ download, start }) => download.kind === 'pull' && start.ordinal <= now.ordinal)
  if (!pull) return parts
  return [{ kind: 'pulling', fromMs: pull.download.start.atMs, toMs: pull.start.atMs }, ...parts]
}

/** While a task waits for its offer, the causes of waiting say more, unless they tell of other tasks that start. */
function withWaits(launch: readonly Part[], waits: readonly Part[]): readonly Part[] {
  return [
    ...launch.filter(({ kind }) => kind !== 'offer'),
    ...waits.filter(({ kind }) => !isStarting(kind)),
    ...launch,
    ...waits,
  ]
}

function removedParts(now: TraceMoment, { framework }: Workload): readonly Part[] {
  const outages = outagesOf(historyOf(now).component(framework), now)
  return outages.flatMap(({ state, fromMs, toMs }) => (state === 'removed' ? { kind: 'removed', fromMs, toMs } : []))
}

/** A wait as short as a plain launch has no cause in `stretchesOf`, but a quick repair may have ended a real one. */
function briefObstacles(now: TraceMoment, workload: Workload, sinceMs: number): readonly Part[] {
  const hasLaterAction = (stepAt(historyOf(now).actions, now.ordinal)?.atMs ?? 0) > sinceMs
  if (isSampledCoarsely(now.scenario) || !(hasLaterAction || lacksInstances(workload, now.ordinal))) return []
  return stretchesSince(now, workload, sinceMs)
    .filter(({ step: { why } }) => why !== null && (isObstacle(why) || why === 'Backoff'))
    .map((stretch) => ({ ...stretch, kind: kindOfWait(stretch, workload) }))
}

function waitParts(now: TraceMoment, workload: Workload, sinceMs: number): readonly Part[] {
  const parts = stretchesOf(now, workload).map((stretch) => ({ ...stretch, kind: kindOfWait(stretch, workload) }))
  // Only what follows a start shows that it has failed or was lost.
  const waits = parts.map((part, index): Part => {
    const next = parts[index + 1]
    if (!isStarting(part.kind) || next?.fromMs !== part.toMs) return part
    if (next.kind === 'backoff') return { ...part, kind: 'failedLaunch' }
    return next.kind === 'lostLaunch' ? { ...part, kind: 'lostLaunch' } : part
  })
  return [...briefObstacles(now, workload, sinceMs), ...waits]
}

/** A task that counts as running may not serve yet: outside a deployment, Marathon does not check its readiness. */
function warmUpPart(now: TraceMoment, task: Task | null): readonly Part[] {
  const running = task && stepsUntil(task.steps, now.ordinal).find(({ state }) => state === 'running')
  return running ? [{ kind: 'warmUp', fromMs: running.atMs, toMs: Infinity }] : []
}

/** Cuts a period wherever a part begins or ends, and names each piece after the first part that covers it. */
function piecesOf({ fromMs, toMs }: Period, allParts: readonly Part[]): readonly Phase[] {
  const parts = allParts.filter((part) => part.fromMs < toMs && part.toMs > fromMs)
  const cuts = [fromMs, ...parts.flatMap((part) => [part.fromMs, part.toMs]).filter((ms) => ms > fromMs && ms < toMs)]
  const starts = [...new Set(cuts)].sort((a, b) => a - b)
  return starts.map((startMs, index) => ({
    kind: parts.find((part) => part.fromMs <= startMs && startMs < part.toMs)?.kind ?? 'offer',
    ms: (starts[index + 1] ?? toMs) - startMs,
    spans: [{ fromMs: startMs, toMs: starts[index + 1] ?? toMs }],
  }))
}

/** The loss comes first, then the waits in the order in which they first occur, and then the start. */
function rankOf({ kind }: Phase): number {
  if (kind === 'notice' || kind === 'unnoticed' || kind === 'undetected' || kind === 'unhealthy') return -3
  if (kind === 'relaunch') return STARTING_KINDS.length
  return kind === 'stopping' ? -2 : STARTING_KINDS.findIndex((one) => one === kind)
}

function totalsBy(pieces: readonly Phase[], kindOf: (piece: Phase) => PhaseKind): readonly Phase[] {
  const totalOf = (group: Phase[]) => ({ ms: sum(group, ({ ms }) => ms), spans: group.flatMap(({ spans }) => spans) })
  return [...rollup(pieces, totalOf, kindOf)].flatMap(([kind, total]) => (total.ms > 0 ? [{ kind, ...total }] : []))
}

/** A backoff ends only with the next offer, so the wait for that offer belongs to it. */
function withWholeBackoffs(pieces: readonly Phase[]): readonly Phase[] {
  const renamed: Phase[] = []
  for (const piece of pieces) {
    const last = renamed.at(-1)
    const followsBackoff = last?.kind === 'backoff' && last.spans[0]?.toMs === piece.spans[0]?.fromMs
    renamed.push(followsBackoff && piece.kind === 'offer' ? { ...piece, kind: 'backoff' } : piece)
  }
  return renamed
}

/** Adds up the pieces of each kind. */
function joined(pieces: readonly Phase[]): readonly Phase[] {
  const exact = totalsBy(withWholeBackoffs(pieces), ({ kind }) => kind)
  const totalMs = sum(exact, ({ ms }) => ms)
  const minMs = Math.min(MAX_SMALL_MS, MIN_SHARE * totalMs)
  const afterLoss = exact.filter(({ kind }) => isWaiting(kind) || isStarting(kind))
  // Beside a long wait for the master, the parts of a quick relaunch are of no interest.
  const isQuick = sum(afterLoss, ({ ms }) => ms) < MIN_RELAUNCH_SHARE * totalMs
  const isPlain = afterLoss.every(({ kind, ms }) => ms < IN_FLIGHT_MS || kind === 'offer' || kind === 'starting')
  const isRelaunch = isQuick && isPlain && afterLoss.some(({ kind }) => isStarting(kind))
  const countedAs = ({ kind, ms }: Phase): PhaseKind => {
    if (isRelaunch) return isWaiting(kind) || isStarting(kind) ? 'relaunch' : kind
    const isInGroup = [isWaiting, isStarting].find((isIn) => isIn(kind))
    const group = exact.filter((other) => isInGroup?.(other.kind))
    const largest = greatest(group, (other) => other.ms)
    return largest && ms < Math.min(minMs, Math.max(IN_FLIGHT_MS, MIN_SHARE * largest.ms)) ? largest.kind : kind
  }
  const phases = totalsBy(exact, countedAs)
  const isShown = ({ kind, ms }: Phase): boolean =>
    phases.length <= USUAL_PHASES
      ? isStarting(kind) || ms >= Math.min(minMs, MIN_NAMED_MS)
      : ms >= Math.min(minMs, IN_FLIGHT_MS)
  const longest = greatest(phases, ({ ms }) => ms)
  const firstIndexOf = ({ kind }: Phase): number => exact.findIndex((phase) => phase.kind === kind)
  const exactMsOf = ({ kind }: Phase): number => exact.find((phase) => phase.kind === kind)?.ms ?? 0
  return totalsBy(phases, (phase) => (isShown(phase) ? phase : (longest ?? phase)).kind)
    .map((phase) =>
      ['notice', 'master', 'pulling'].includes(phase.kind) ? { ...phase, exactMs: exactMsOf(phase) } : phase,
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b) || firstIndexOf(a) - firstIndexOf(b))
}

/** The task that has ended a gap in the service, or else the newest that is being launched to end it. */
function replacementIn(now: TraceMoment, workload: Workload, { step, toMs, open }: Span<ServiceStep>): Task | null {
  if (!open) return stepAt(workload.service, Math.min(now.ordinal, now.trace.ordinalAt(toMs)))?.task ?? null
  const newest = tasksUntil(workload, now.ordinal).at(-1)
  const { state, discrepancy } = (newest && stepAt(newest.steps, now.ordinal)) ?? {}
  const isWarmingUp =
    state === 'running' &&
    workload.kind === 'app' &&
    !stepsUntil(workload.service, now.ordinal).some(({ task }) => task === newest)
  const isUnderWay = (state === 'launching' || state === 'checking' || isWarmingUp) && discrepancy === null
  return newest && isUnderWay && newest !== step.task ? newest : null
}

/** Whether a task had served before `toMs`, and its process has started again since. */
function hasRestarted(task: Task | null, toMs: number): boolean {
  if (!task || task.processChanges.length < 3) return false
  const loss = task.workload.service.findLast((step) => step.task === task && step.atMs < toMs)
  return task.processChanges.some(({ isAlive, atMs }) => isAlive && loss && atMs >= loss.atMs && atMs <= toMs)
}

/** Whether an instance that the app lacks has no launch under way. */
export function awaitsLaunch(now: TraceMoment, workload: Workload): boolean {
  const present = censusAt(now, workload).filter(({ state }) => state !== 'ended')
  return present.length < (stepAt(workload.service, now.ordinal)?.expected ?? 0)
}

/** The phases of an app's outages or shortfalls, added up. Empty if they have several causes, or are too short. */
export function phasesOfGaps(
  now: TraceMoment,
  workload: Workload,
  gaps: readonly Span<ServiceStep>[],
): readonly Phase[] {
  if (durationOf(gaps) < MIN_NAMED_MS || !hasOneCause(now, workload, gaps)) return []
  const waits = [...removedParts(now, workload), ...waitParts(now, workload, gaps[0]?.fromMs ?? 0)]
  const losses = recentLossParts(now, workload)
  const withoutScheduler = waits.filter(({ kind }) => kind === 'removed' || kind === 'scheduler')
  const waitsNow = gaps.at(-1)?.open === true && awaitsLaunch(now, workload)
  const piecesOfGap = (gap: Span<ServiceStep>): readonly Phase[] => {
    // Instances that start do not end a gap while another one has yet to be launched.
    const isWaitedFor = gap.open && waitsNow
    const replacement = isWaitedFor ? null : replacementIn(now, workload, gap)
    // BCS can restart the process of a task, and an agent can report a task late. No launch is needed then.
    const isRestart = (replacement === gap.step.task || hasRestarted(replacement, gap.toMs)) && !gap.step.isTaskUp
    if (isRestart)
      return [{ kind: 'starting', ms: gap.toMs - gap.fromMs, spans: [{ fromMs: gap.fromMs, toMs: gap.toMs }] }]
    const launch = replacement === gap.step.task ? [] : launchWithWholePull(now, replacement)
    // A replacement that is under way before the master has noticed decides how long the gap lasts, unless it was
    // sent to the host that is lost.
    const isOnLostHost = gap.open && replacement?.agent === gap.step.task?.agent
    const gapLosses = [...lossPart(now, gap.step), ...losses]
    const notices = withinGap(gapLosses, gap)
    return piecesOf(gap, [
      ...launch.filter(({ kind }) => isStarting(kind) && !isOnLostHost),
      ...masterParts(now, gapLosses),
      ...notices.filter(({ kind }) => kind !== 'undetected'),
      // A gap that ended before the master noticed was not waiting for that while its scheduler was down.
      ...(notices.some(({ kind }) => kind === 'undetected') ? withoutScheduler : []),
      ...notices,
      ...withWaits(launch, isWaitedFor ? waits.filter(({ kind }) => !isStarting(kind)) : waits),
      ...warmUpPart(now, replacement),
    ])
  }
  const pieces = gaps.flatMap(piecesOfGap)
  const phases = joined(pieces)
  if (!waitsNow || !phases.some(({ kind }) => isStarting(kind))) return phases
  // The starts belong to earlier gaps, and the bar ends with what is happening now.
  return sort(phases, ({ spans }) => spans.includes(pieces.at(-1)?.spans[0] as Period))
}

/** The start takes up the rounding errors, so that the times below the bar add up to the one in the headline. */
function withExactSum(phases: readonly Phase[]): readonly Phase[] {
  const toTenths = (ms: number): number => Math.round(ms / 100) * 100
  const others = phases.filter(({ kind }) => kind !== 'starting').map(({ ms, exactMs = ms }) => exactMs)
  const restMs = toTenths(sum(phases, ({ ms }) => ms)) - sum(others, toTenths)
  const takesRest = ({ kind, ms }: Phase): boolean => kind === 'starting' && Math.min(ms, restMs) >= MIN_NAMED_MS
  return phases.map((phase) => (takesRest(phase) ? { ...phase, exactMs: restMs } : phase))
}

function indexOfLastToFinish(launches: readonly (readonly Part[])[]): number {
  const endMsOf = (parts: readonly Part[]): number => parts.at(-1)?.toMs ?? 0
  // Marathon checks all instances at once. Of those that pass together, the last to start has decided when.
  const lastMs = max(launches, endMsOf) ?? 0
  const together = launches.filter((parts) => lastMs - endMsOf(parts) < SAME_CHECK_MS)
  // The same holds for status updates that an outage holds up.
  const startedMsOf = (parts: readonly Part[]): number =>
    (parts.find(({ kind }) => kind === 'health') ?? parts.find(({ kind }) => kind === 'reporting'))?.fromMs ??
    endMsOf(parts)
  const last = greatest(together, startedMsOf)
  return last ? launches.indexOf(last) : -1
}

/** The phases of a launch or an upgrade, by the task whose launch ended last. They add up to `period`. */
export function phasesOfLaunch(
  now: TraceMoment,
  workload: Workload,
  tasks: readonly Task[],
  period: Period,
): readonly Phase[] {
  const launches = tasks.map((task) => launchParts(now, task))
  const lastTask = tasks[indexOfLastToFinish(launches)] ?? null
  const launch = launchWithWholePull(now, lastTask)
  const { kind = 'starting', toMs: launchedMs = period.toMs } = launch.at(-1) ?? {}
  // An upgrade goes on until the last old instance has stopped.
  const rest: Part = {
    kind: period.toMs - launchedMs < IN_FLIGHT_MS ? kind : 'stopping',
    fromMs: launchedMs,
    toMs: Infinity,
  }
  const waits = waitParts(now, workload, period.fromMs)
  const parts = [...outageParts(now, lastTask, launch, waits), ...withWaits(launch, waits), rest]
  return withExactSum(joined(piecesOf(period, parts)))
}

/** What a workload was waiting for during nearly all of a period. Null if the history has no such cause. */
export function phaseDuring(now: TraceMoment, workload: Workload, period: Period): PhaseKind | null {
  const { fromMs, toMs } = period
  const newest = tasksUntil(workload, Math.min(now.ordinal, now.trace.ordinalAt(fromMs))).at(-1)
  const launch = launchParts(now, newest).filter(({ kind }) => isStarting(kind))
  const covers = (part: Part): boolean =>
    Math.min(toMs, part.toMs) - Math.max(fromMs, part.fromMs) >= MIN_COVERED_SHARE * (toMs - fromMs)
  const losses = recentLossParts(now, workload)
  const known = [...launch, ...masterParts(now, losses), ...losses, ...removedParts(now, workload)].find(covers)
  // A launch that was lost also looks like one that is starting.
  const part = known && known.kind !== 'starting' ? known : (waitParts(now, workload, fromMs).find(covers) ?? known)
  return part?.kind ?? null
}
