/**
 * Explains why an app or a framework waits at a moment: the first cause that a user would have to remove, and the
 * evidence for it. Used by the page and the command `explain`.
 */
import type { Explanation, Findings, Subject, WhyFacts } from '#model/questions.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { appSeries, type FunnelStep, NO_MATCH_REASONS } from '#model/trace/series.ts'
import { appAt, type AppSnapshot, appsAt, servingSince } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { formatDemand } from '#model/demand.ts'
import { failureFacts, failuresAt } from './failures.ts'
import { isWaiting, STUCK_MS } from './instances.ts'
import { leftoverFacts, oldInstanceFacts } from './leftovers.ts'
import { type Cause, hasStarted, runningScheduler, schedulerConnectionCause } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { bestFittingAgents, obstaclesAt } from './nearest.ts'
import { lastingCause, offerCause } from './offerCauses.ts'
import { notRescheduled, pendingCheck, placedCause, stuckStop } from './placedCauses.ts'
import { filtersOn, allocatorRefusals } from './refusals.ts'
import { rejectedSubmissionFacts } from './rejectedSubmission.ts'
import { agentsStartedBy, offersAwaitingAnswer, frameworksServedFirst } from './agentSnapshots.ts'
import { canTakeInstance, type FitSearch, makeFitSearch } from './search.ts'
import { slowScheduler } from './slow.ts'
import { taskFailuresAt } from './taskFailures.ts'
import {
  appPendingWorkload,
  batchPendingWorkload,
  idlePendingWorkload,
  type PendingWorkload,
} from './pendingWorkload.ts'
import { historyOf } from '../history/history.ts'
import { waitingSinceMs } from '../history/waitPeriods.ts'
import type { Workload } from '../history/types.ts'

const EMPTY_FUNNEL: readonly FunnelStep[] = NO_MATCH_REASONS.map((reason) => ({ reason, processed: 0, declined: 0 }))

/** The app in its scheduler's timeline; null if no scheduler has it. */
function appOf({ trace, scenario, ordinal }: TraceMoment, id: string): AppSnapshot | null {
  for (const { id: framework } of scenario.frameworks) {
    const found = appAt(trace, framework, id, ordinal)
    if (found && found.point.gone !== true) return found
  }
  return null
}

/** Cause for missing instances that are not scheduled, because the deployment has not reached them. */
function deploymentWaits(
  { trace, ordinal }: TraceMoment,
  { framework, point, wanted, placed, unmatched }: PendingWorkload,
): Cause | null {
  if (!point || point.deployments.length === 0 || unmatched > 0) return null
  if (placed.filter(({ leaves }) => !leaves).length + point.tasksOmitted >= wanted) return null
  const isBeingDeployed = (app: string): boolean =>
    ['scale', 'replace', 'stop'].some((kind) => {
      const found = stateIndex(trace).at(`${framework}/${kind}:${app}`, ordinal)
      // The deployment step is at work unless it has not begun or is over (the empty state means that it has ended).
      return found !== null && !/^(?:|scaled|replaced|stopped|cancelled|planned)$/.test(found.state)
    })
  if (isBeingDeployed(point.id)) return null
  const others = appsAt(trace, ordinal).filter(
    (other) => other.framework === framework && other.point.deployments.some((id) => point.deployments.includes(id)),
  )
  const first = others.find((other) => other.point.id !== point.id && isBeingDeployed(other.point.id))
  return { why: 'DeploymentWaits', facts: { app: first?.point.id ?? '' } }
}

interface Assessment {
  readonly cause: Cause
  readonly search: FitSearch | null
}

/**
 * Cause if every missing instance runs and lacks only a check that Marathon makes itself, over the network. Such a wait
 * ends without the master.
 */
function marathonCheckCause(moment: TraceMoment, pending: PendingWorkload): Cause | null {
  const { framework, point, current, wanted } = pending
  if (current < wanted || runningScheduler(moment, framework) === null) return null
  const { healthChecks = [] } = (point?.app ?? {}) as { readonly healthChecks?: readonly { protocol: string }[] }
  const isOwn = healthChecks.every(({ protocol }) => /^(?:HTTPS?|TCP)$/.test(protocol))
  const cause = pendingCheck(moment, pending)
  const { check } = cause?.facts ?? {}
  return (isOwn || cause?.why === 'NotReady') && check !== 'cutOff' && check !== 'ended' ? cause : null
}

function causeOf(moment: TraceMoment, pending: PendingWorkload, search: FitSearch | null): Cause {
  const { framework, point } = pending
  const outage = schedulerConnectionCause(moment, framework)
  if (outage) return (outage.why !== 'SchedulerGone' && marathonCheckCause(moment, pending)) || outage
  if (search && point?.gaveUp && point.queued === 0) {
    const cause = lastingCause(search) ?? { why: 'NotRescheduled', facts: { how: 'gaveUp' } }
    return { ...cause, facts: { ...cause.facts, gaveUp: true } }
  }
  return (
    deploymentWaits(moment, pending) ??
    (pending.serving < pending.wanted ? notRescheduled(pending) : stuckStop(moment, pending)) ??
    (search && offerCause(search)) ??
    placedCause(moment, pending) ??
    noOffers(moment, pending, search)
  )
}

/** Null if the workload does not wait. */
function assess(moment: TraceMoment, pending: PendingWorkload): Assessment | null {
  if (!isWaiting(moment, pending.framework, pending)) return null
  const search = pending.unmatched > 0 && pending.demand ? makeFitSearch(moment, pending, pending.demand) : null
  return { cause: causeOf(moment, pending, search), search }
}

/** Maximum time for an answer to an offer; Marathon needs at most 3 s. */
const SILENCE_MS = 5000

/**
 * Cause if nothing prevents the next offer from being used, unless the scheduler is so slow that the offer is
 * rescinded first.
 */
function noOffers(
  moment: TraceMoment,
  { framework, unmatched, point }: PendingWorkload,
  search: FitSearch | null,
): Cause {
  if (unmatched === 0) return { why: 'NoOffers', facts: { framework, how: 'unscheduled' } }
  const ready = search?.agentFits.filter(canTakeInstance).map((agentFit) => agentFit.candidate) ?? []
  const [candidate] = ready
  if (!candidate || !search) return { why: 'NoOffers', facts: {} }
  const { agent } = candidate
  const slow = slowScheduler(moment, framework)
  // Slowness is the cause only while the master waits for the scheduler's answer to an offer that fits.
  const isAnswerDue = ready.some(({ offered }) => offered !== '')
  if (slow && (isAnswerDue || slow.facts.how === 'expires')) return { ...slow, facts: { ...slow.facts, agent } }
  const others = frameworksServedFirst(
    moment,
    agent,
    framework,
    (offered) => search.misfitsOn(candidate, offered).length === 0,
  )
  if (others.length > 0)
    return { why: 'HeldByOthers', facts: { agent, framework: others.join(', '), how: 'passed', count: others.length } }
  // BCS keeps its offers, and looks at them only every few seconds. Only its apps have a `restartPolicy`.
  const isEarly = point?.restartPolicy && moment.at - (point.delayUntilMs ?? point.since ?? 0) < SILENCE_MS
  const silent = ready.find((one) =>
    offersAwaitingAnswer(moment, one.agent, SILENCE_MS).some(([holder]) => holder === framework),
  )
  return {
    why: 'NoOffers',
    facts: silent && !isEarly ? { agent: silent.agent, framework, how: 'unanswered' } : { agent },
  }
}

/** Start of the current wait according to the history; if that has none, according to the scheduler's counts. */
function sinceOf(moment: TraceMoment, { framework, point, isStuck }: PendingWorkload, cause: Cause): number {
  const { trace, ordinal, at } = moment
  const history = historyOf(moment)
  const own = history.workloads.filter((one) => one.framework === framework && one.id === (point?.id ?? one.id))
  const starts = own.flatMap((workload) => waitingSinceMs(moment, workload) ?? [])
  if (starts.length > 0) return Math.min(...starts)
  if (isStuck && point?.stopSinceMs !== undefined) return point.stopSinceMs + STUCK_MS
  const series = point ? trace.series.get(appSeries(framework, point.id)) : undefined
  return Math.min(trace.at[servingSince(trace, series, ordinal, 'tooFew') ?? -1] ?? at, cause.since ?? at)
}

/** The cause of a wait without its evidence. */
export type Diagnosis = Pick<Findings, 'why' | 'facts'>

function diagnosisOf(moment: TraceMoment, pending: PendingWorkload, assessment = assess(moment, pending)): Diagnosis {
  const { framework, point } = pending
  const { cause, search } = assessment ?? {}
  const facts = {
    ...(point && failureFacts(moment, { framework, point })),
    ...cause?.facts,
    ...(search && { ...leftoverFacts(search), ...oldInstanceFacts(search) }),
    ...(search && point?.outdated && ({ outdated: true } as const)),
  }
  return { why: cause?.why ?? null, facts }
}

function explainPending<S extends Subject>(moment: TraceMoment, subject: S, pending: PendingWorkload): Explanation<S> {
  const { wanted, serving, current, old, framework, roles, point, kind, demand } = pending
  const assessment = assess(moment, pending)
  const { cause = null, search = null } = assessment ?? {}
  const agents = agentsStartedBy(moment).map(({ id }) => id)
  const { why, facts } = diagnosisOf(moment, pending, assessment)
  // Only Marathon counts failures itself.
  const ofTasks = kind === 'marathon' ? null : taskFailuresAt(moment, framework, point?.id)
  const findings: Findings = {
    at: moment.at,
    scheduler: framework,
    waiting: cause !== null,
    since: cause && sinceOf(moment, pending, cause),
    instances: {
      wanted,
      running: serving,
      ...(current > serving ? { unready: current - serving } : {}),
      ...(old > 0 ? { old } : {}),
    },
    why,
    facts: { ...facts, ...ofTasks?.facts },
    ...obstaclesAt(search, cause),
    failures: ofTasks?.failures ?? (point && failuresAt(moment, { framework, point })),
    funnel: point?.funnel ?? EMPTY_FUNNEL,
    funnelLastOffers: point?.funnelLastOffers ?? EMPTY_FUNNEL,
    offers: (point?.offers ?? []).map(({ agent, at, reasons }) => ({
      agent,
      at,
      reasons: reasons.map(({ reason }) => reason),
    })),
    refusals: allocatorRefusals(moment, framework),
    filters: agents
      .flatMap((agent) => roles.flatMap((role) => filtersOn(moment, framework, role, agent)))
      .map(({ agent, role, untilMs }) => ({ agent, role, untilMs })),
    asks: search && demand ? formatDemand(demand) : '',
    agents: search ? bestFittingAgents(search, cause) : [],
  }
  return { ...subject, ...findings }
}

function absenceFacts(moment: TraceMoment, id: string): WhyFacts {
  const { trace, scenario, ordinal } = moment
  const ends = scenario.frameworks.flatMap(({ id: framework }) => {
    const series = trace.series.get(appSeries(framework, id))
    return series?.ordinals[trace.pointAt(series, ordinal)] ?? []
  })
  return rejectedSubmissionFacts(moment, id, Math.max(0, ...ends)) ?? (ends.length > 0 ? { how: 'deleted' } : {})
}

/** Returns the explanation for an app or a framework that does not exist at that moment. */
function explainMissing<S extends Subject>(moment: TraceMoment, subject: S): Explanation<S> {
  const findings: Findings = {
    at: moment.at,
    scheduler: null,
    waiting: true,
    since: null,
    instances: { wanted: 0, running: 0 },
    why: 'NotDeployed',
    facts: 'app' in subject ? absenceFacts(moment, subject.app) : {},
    obstacles: [],
    closest: null,
    failures: null,
    funnel: EMPTY_FUNNEL,
    funnelLastOffers: EMPTY_FUNNEL,
    offers: [],
    refusals: [],
    filters: [],
    asks: '',
    agents: [],
  }
  return { ...subject, ...findings }
}

/** A framework with apps: the cause of its first waiting or failing app, and the instances of all. */
function appsPendingWorkload(moment: TraceMoment, spec: FrameworkSpec): PendingWorkload {
  const all = appsAt(moment.trace, moment.ordinal)
    .filter(({ framework, point }) => framework === spec.id && point.gone !== true)
    .map((app) => appPendingWorkload(moment, app))
  const total = (of: (pending: PendingWorkload) => number): number => all.reduce((sum, pending) => sum + of(pending), 0)
  const first =
    all.find((pending) => isWaiting(moment, spec.id, pending)) ?? all.find(({ point }) => point?.failures) ?? all[0]
  return {
    ...(first ?? idlePendingWorkload(spec)),
    wanted: total(({ wanted }) => wanted),
    serving: total(({ serving }) => serving),
    running: total(({ running }) => running),
    current: total(({ current }) => current),
    old: total(({ old }) => old),
  }
}

/** The subject with its instances; null if the app or the framework does not exist at that moment. */
export function pendingWorkloadOf(moment: TraceMoment, subject: Subject): PendingWorkload | null {
  if ('app' in subject) {
    const app = appOf(moment, subject.app)
    return app && appPendingWorkload(moment, app)
  }
  const spec = moment.scenario.frameworks.find(({ id }) => id === subject.framework)
  if (!spec || !hasStarted(moment, spec.id)) return null
  return spec.kind === 'batch' ? batchPendingWorkload(moment, spec) : appsPendingWorkload(moment, spec)
}

export function explain<S extends Subject>(moment: TraceMoment, subject: S): Explanation<S> {
  const pending = pendingWorkloadOf(moment, subject)
  return pending ? explainPending(moment, subject, pending) : explainMissing(moment, subject)
}

/** `why` and `facts` of `explain`, without the work of listing agents and filters. */
export function diagnose(moment: TraceMoment, subject: Subject): Diagnosis {
  const pending = pendingWorkloadOf(moment, subject)
  return pending ? diagnosisOf(moment, pending) : explainMissing(moment, subject)
}

/** As `diagnose`; of a batch framework only the tasks of one job count. Nothing is known of other frameworks' wishes. */
export function diagnoseWorkload(moment: TraceMoment, { id, framework, kind }: Workload): Diagnosis {
  const spec = moment.scenario.frameworks.find((one) => one.id === framework)
  if (spec?.kind === 'batch' && kind === 'job') return diagnosisOf(moment, batchPendingWorkload(moment, spec, id))
  const app = appAt(moment.trace, framework, id, moment.ordinal)
  return app ? diagnosisOf(moment, appPendingWorkload(moment, app)) : { why: null, facts: {} }
}
