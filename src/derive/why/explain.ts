/**
 * Explains why an app or a framework (the subject) waits at a moment: the cause from `waitCause.ts`, and the evidence
 * for it. Used by the page and the command `explain`. An instance serves if it runs, is healthy and is ready.
 * `appState` is what the scheduler recorded about the app; it is null for batch tasks.
 */
import type { Explanation, Findings, Subject } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { appSeries, type FunnelStep, NO_MATCH_REASONS } from '#model/trace/series.ts'
import { appAt, type AppSnapshot, appsAt, servingSince } from '../trace/seriesIndex.ts'
import { formatDemand } from '#model/demand.ts'
import { failureFacts, failuresAt } from './failures.ts'
import { isWaiting, STUCK_MS } from './instances.ts'
import { leftoverFacts, oldInstanceFacts } from './leftovers.ts'
import { type Cause, hasStarted } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { bestFittingAgents, obstaclesAt } from './nearest.ts'
import { filtersOn, allocatorRefusals } from './refusals.ts'
import { rejectedSubmissionFacts } from './rejectedSubmission.ts'
import { agentsStartedBy } from './agentSnapshots.ts'
import { type FitSearch, makeFitSearch } from './search.ts'
import { waitCause } from './waitCause.ts'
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

/** The newest recorded state of an app; null if no scheduler has it. */
function appOf({ trace, scenario, ordinal }: TraceMoment, id: string): AppSnapshot | null {
  for (const { id: framework } of scenario.frameworks) {
    const found = appAt(trace, framework, id, ordinal)
    if (found && found.point.gone !== true) return found
  }
  return null
}

/** The cause is null if the workload does not wait. The search for room is null unless it waits for an offer. */
function assess(moment: TraceMoment, pending: PendingWorkload): { cause: Cause | null; search: FitSearch | null } {
  if (!isWaiting(moment, pending.framework, pending)) return { cause: null, search: null }
  const search = pending.awaitingOffer > 0 && pending.demand ? makeFitSearch(moment, pending, pending.demand) : null
  return { cause: waitCause(moment, pending, search), search }
}

/** Start of the current wait according to the history; if that has none, according to the scheduler's counts. */
function sinceOf(moment: TraceMoment, { framework, appState, isStuck }: PendingWorkload, cause: Cause): number {
  const { trace, ordinal, at } = moment
  const history = historyOf(moment)
  const own = history.workloads.filter((one) => one.framework === framework && (!appState || one.id === appState.id))
  const starts = own.flatMap((workload) => waitingSinceMs(moment, workload) ?? [])
  if (starts.length > 0) return Math.min(...starts)
  if (isStuck && appState?.stopSinceMs !== undefined) return appState.stopSinceMs + STUCK_MS
  const series = appState ? trace.series.get(appSeries(framework, appState.id)) : undefined
  const tooFewSince = servingSince(trace, series, ordinal, 'tooFew')
  const tooFewSinceMs = tooFewSince === null ? undefined : trace.at[tooFewSince]
  return Math.min(tooFewSinceMs ?? at, cause.since ?? at)
}

/** The cause of a wait without its evidence. */
export type Diagnosis = Pick<Findings, 'why' | 'facts'>

function diagnosisOf(moment: TraceMoment, pending: PendingWorkload, assessment = assess(moment, pending)): Diagnosis {
  const { framework, appState } = pending
  const { cause, search } = assessment
  const facts = {
    ...(appState && failureFacts(moment, framework, appState)),
    ...cause?.facts,
    ...(search && { ...leftoverFacts(search), ...oldInstanceFacts(search) }),
    ...(search && appState?.outdated && ({ outdated: true } as const)),
  }
  return { why: cause?.why ?? null, facts }
}

function explainPending(moment: TraceMoment, pending: PendingWorkload): Findings {
  const { wanted, serving, runningNewest, runningOld, framework, roles, appState, kind, demand } = pending
  const assessment = assess(moment, pending)
  const { cause, search } = assessment
  const agents = agentsStartedBy(moment).map(({ id }) => id)
  const { why, facts } = diagnosisOf(moment, pending, assessment)
  // Only Marathon counts failures itself.
  const taskFailures = kind === 'marathon' ? null : taskFailuresAt(moment, framework, appState?.id)
  return {
    at: moment.at,
    scheduler: framework,
    waiting: cause !== null,
    since: cause && sinceOf(moment, pending, cause),
    instances: {
      wanted,
      // In the answer, only instances that serve count as running.
      running: serving,
      ...(runningNewest > serving ? { unready: runningNewest - serving } : {}),
      ...(runningOld > 0 ? { old: runningOld } : {}),
    },
    why,
    facts: { ...facts, ...taskFailures?.facts },
    ...obstaclesAt(search, cause),
    failures: taskFailures?.failures ?? (appState && failuresAt(moment, framework, appState)),
    funnel: appState?.funnel ?? EMPTY_FUNNEL,
    funnelLastOffers: appState?.funnelLastOffers ?? EMPTY_FUNNEL,
    offers: (appState?.offers ?? []).map(({ agent, at, reasons }) => ({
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
}

/** Why no scheduler has an app: its submission was rejected, it was deleted, or (no facts) it was never submitted. */
function absenceFacts(moment: TraceMoment, id: string): WhyFacts {
  const { trace, scenario, ordinal } = moment
  // The last record of an app that no longer exists is its deletion.
  const deletions = scenario.frameworks.flatMap(({ id: framework }) => {
    const series = trace.series.get(appSeries(framework, id))
    return series?.ordinals[trace.pointAt(series, ordinal)] ?? []
  })
  return (
    rejectedSubmissionFacts(moment, id, Math.max(0, ...deletions)) ?? (deletions.length > 0 ? { how: 'deleted' } : {})
  )
}

/** The findings for an app or a framework that does not exist at that moment. */
function explainMissing(moment: TraceMoment, subject: Subject): Findings {
  return {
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
}

/** A framework with apps: the cause of its first waiting or failing app, and the instances of all. */
function sumOfApps(moment: TraceMoment, spec: FrameworkSpec): PendingWorkload {
  const all = appsAt(moment.trace, moment.ordinal)
    .filter((app) => app.framework === spec.id && app.point.gone !== true)
    .map((app) => appPendingWorkload(moment, app))
  const total = (of: (pending: PendingWorkload) => number): number => all.reduce((sum, pending) => sum + of(pending), 0)
  const first =
    all.find((pending) => isWaiting(moment, spec.id, pending)) ??
    all.find(({ appState }) => appState?.failures) ??
    all[0]
  return {
    ...(first ?? idlePendingWorkload(spec)),
    wanted: total(({ wanted }) => wanted),
    serving: total(({ serving }) => serving),
    running: total(({ running }) => running),
    runningNewest: total(({ runningNewest }) => runningNewest),
    runningOld: total(({ runningOld }) => runningOld),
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
  return spec.kind === 'batch' ? batchPendingWorkload(moment, spec) : sumOfApps(moment, spec)
}

export function explain<S extends Subject>(moment: TraceMoment, subject: S): Explanation<S> {
  const pending = pendingWorkloadOf(moment, subject)
  return { ...subject, ...(pending ? explainPending(moment, pending) : explainMissing(moment, subject)) }
}

/** `why` and `facts` of `explain`, without the work of listing agents and filters. */
export function diagnose(moment: TraceMoment, subject: Subject): Diagnosis {
  const pending = pendingWorkloadOf(moment, subject)
  return pending ? diagnosisOf(moment, pending) : explainMissing(moment, subject)
}

/** As `diagnose`; of a batch framework only the tasks of one job count. Other kinds of frameworks get no cause. */
export function diagnoseWorkload(moment: TraceMoment, { id, framework, kind }: Workload): Diagnosis {
  const spec = moment.scenario.frameworks.find((one) => one.id === framework)
  if (spec?.kind === 'batch' && kind === 'job') return diagnosisOf(moment, batchPendingWorkload(moment, spec, id))
  const app = appAt(moment.trace, framework, id, moment.ordinal)
  return app ? diagnosisOf(moment, appPendingWorkload(moment, app)) : { why: null, facts: {} }
}
