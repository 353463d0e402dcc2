/**
 * Explains why an app or a framework (the subject) waits at a moment. `diagnose` returns only the cause: its code `why`
 * and its details, the `facts`. `explain` adds the evidence, such as declined offers and filters.
 *
 * A `Workload` is the whole history of an app or a batch job. A `PendingWorkload` is what the subject has and lacks at
 * one moment. Its `appState` is the scheduler's snapshot of the app, or null for batch tasks. An instance serves if it
 * runs, is healthy and is ready.
 */
import type { Explanation, Findings, Subject } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { appSeries, type FunnelStep, NO_MATCH_REASONS } from '#model/trace/series.ts'
import { appAt, servingSince } from '../trace/seriesIndex.ts'
import { formatDemand } from '#model/demand.ts'
import { failureFacts, failuresAt } from './failures.ts'
import { isWaiting, STUCK_MS } from './instances.ts'
import { leftoverFacts, oldInstanceFacts } from './leftovers.ts'
import { hasStarted } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { bestFittingAgents, obstaclesOnClosestAgent } from './nearest.ts'
import { filtersOn, allocatorRefusals } from './refusals.ts'
import { rejectedSubmissionFacts } from './rejectedSubmission.ts'
import { agentsStartedBy } from './agentSnapshots.ts'
import { makeFitSearch } from './search.ts'
import { waitCause } from './waitCause.ts'
import { taskFailuresAt } from './taskFailures.ts'
import {
  appPendingWorkload,
  batchPendingWorkload,
  type PendingWorkload,
  allAppsPendingWorkload,
} from './pendingWorkload.ts'
import { historyOf } from '../history/history.ts'
import { waitingSinceMs } from '../history/waitPeriods.ts'
import type { Workload } from '../history/types.ts'
import type { Cause } from './cause.ts'

/** A funnel is Marathon's statistic of how many offers each matching step has processed and declined. */
const EMPTY_FUNNEL: readonly FunnelStep[] = NO_MATCH_REASONS.map((reason) => ({ reason, processed: 0, declined: 0 }))

export type Diagnosis = Pick<Findings, 'why' | 'facts'>

export function explain<S extends Subject>(moment: TraceMoment, subject: S): Explanation<S> {
  const workload = pendingWorkloadOf(moment, subject)
  return { ...subject, ...(workload ? explainExisting(moment, workload) : explainMissing(moment, subject)) }
}

export function diagnose(moment: TraceMoment, subject: Subject): Diagnosis {
  const workload = pendingWorkloadOf(moment, subject)
  return workload ? findCause(moment, workload).diagnosis : explainMissing(moment, subject)
}

/** Diagnoses one app or one batch job, whereas `diagnose` takes all jobs of a batch framework together. */
export function diagnoseWorkload(moment: TraceMoment, { id, framework, kind }: Workload): Diagnosis {
  const spec = moment.scenario.frameworks.find((candidate) => candidate.id === framework)
  if (spec?.kind === 'batch' && kind === 'job')
    return findCause(moment, batchPendingWorkload(moment, spec, id)).diagnosis
  const app = appAt(moment.trace, framework, id, moment.ordinal)
  return app ? findCause(moment, appPendingWorkload(moment, app)).diagnosis : { why: null, facts: {} }
}

/** The subject with its instances; null if the app or the framework does not exist at that moment. */
export function pendingWorkloadOf(moment: TraceMoment, subject: Subject): PendingWorkload | null {
  const { trace, scenario, ordinal } = moment
  if ('app' in subject) {
    const apps = scenario.frameworks.flatMap(({ id }) => appAt(trace, id, subject.app, ordinal) ?? [])
    const app = apps.find(({ point }) => point.gone !== true)
    return app ? appPendingWorkload(moment, app) : null
  }
  const spec = scenario.frameworks.find(({ id }) => id === subject.framework)
  if (!spec || !hasStarted(moment, spec.id)) return null
  return spec.kind === 'batch' ? batchPendingWorkload(moment, spec) : allAppsPendingWorkload(moment, spec)
}

/** `cause` is null if nothing waits. If an instance needs an offer, `search` says how well it fits on each agent. */
function findCause(moment: TraceMoment, workload: PendingWorkload) {
  const { framework, appState, awaitingOffer, demand } = workload
  const waits = isWaiting(moment, framework, workload)
  const search = waits && awaitingOffer > 0 && demand ? makeFitSearch(moment, workload, demand) : null
  const cause = waits ? waitCause(moment, workload, search) : null
  const facts: WhyFacts = {
    ...(appState && failureFacts(moment, framework, appState)),
    ...cause?.facts,
    ...(search && { ...leftoverFacts(search), ...oldInstanceFacts(search) }), // What takes up the room.
    ...(search && appState?.outdated && { outdated: true }), // The instance was queued with an older definition.
  }
  return { cause, search, diagnosis: { why: cause?.why ?? null, facts } }
}

/** Start of the wait according to the run's history, if that shows one. Of a framework's waits, the oldest counts. */
function waitStartInHistory(moment: TraceMoment, { framework, appState }: PendingWorkload): number | null {
  const isSubject = (recorded: Workload) =>
    recorded.framework === framework && (!appState || recorded.id === appState.id)
  const workloads = historyOf(moment).workloads.filter(isSubject)
  const starts = workloads.flatMap((recorded) => waitingSinceMs(moment, recorded) ?? [])
  return starts.length > 0 ? Math.min(...starts) : null
}

/** For a wait that the history lacks: it began when too few instances served, or with its cause if that is older. */
function estimatedWaitStart({ trace, ordinal, at }: TraceMoment, workload: PendingWorkload, cause: Cause): number {
  const { framework, appState, isStuck } = workload
  // A deployment that only needs an old instance to stop counts as waiting once that has taken `STUCK_MS`.
  if (isStuck && appState?.stopSinceMs !== undefined) return appState.stopSinceMs + STUCK_MS
  const series = appState ? trace.series.get(appSeries(framework, appState.id)) : undefined
  const tooFewOrdinal = servingSince(trace, series, ordinal, 'tooFew')
  const tooFewSinceMs = tooFewOrdinal === null ? undefined : trace.at[tooFewOrdinal]
  return Math.min(tooFewSinceMs ?? at, cause.since ?? at)
}

function explainExisting(moment: TraceMoment, workload: PendingWorkload): Findings {
  const { wanted, serving, runningNewest, runningOld, framework, roles, appState, kind, demand } = workload
  const { cause, search, diagnosis } = findCause(moment, workload)
  const { offers = [] } = appState ?? {}
  // Only Marathon counts failures itself.
  const taskFailures = kind === 'marathon' ? null : taskFailuresAt(moment, framework, appState?.id)
  return {
    at: moment.at,
    scheduler: framework,
    waiting: cause !== null,
    since: cause && (waitStartInHistory(moment, workload) ?? estimatedWaitStart(moment, workload, cause)),
    instances: {
      wanted,
      // In the answer, only instances that serve count as running.
      running: serving,
      ...(runningNewest > serving ? { unready: runningNewest - serving } : {}),
      ...(runningOld > 0 ? { old: runningOld } : {}),
    },
    why: diagnosis.why,
    facts: { ...diagnosis.facts, ...taskFailures?.facts },
    ...obstaclesOnClosestAgent(search, cause),
    failures: taskFailures?.failures ?? (appState && failuresAt(moment, framework, appState)),
    funnel: appState?.funnel ?? EMPTY_FUNNEL,
    funnelLastOffers: appState?.funnelLastOffers ?? EMPTY_FUNNEL,
    offers: offers.map(({ agent, at, reasons }) => ({ agent, at, reasons: reasons.map(({ reason }) => reason) })),
    refusals: allocatorRefusals(moment, framework),
    filters: agentsStartedBy(moment)
      .flatMap(({ id: agent }) => roles.flatMap((role) => filtersOn(moment, framework, role, agent)))
      .map(({ agent, role, untilMs }) => ({ agent, role, untilMs })),
    asks: search && demand ? formatDemand(demand) : '', // The resources that one instance needs.
    agents: search ? bestFittingAgents(search, cause) : [],
  }
}

/** Why no scheduler has an app: its submission was rejected, it was deleted, or (no facts) it was never submitted. */
function absenceFacts(moment: TraceMoment, id: string): WhyFacts {
  const { trace, scenario, ordinal } = moment
  // The last record of an app that no longer exists is its deletion.
  const deletions = scenario.frameworks.flatMap(({ id: framework }) => {
    const series = trace.series.get(appSeries(framework, id))
    return series?.ordinals[trace.pointIndexAt(series, ordinal)] ?? []
  })
  const rejection = rejectedSubmissionFacts(moment, id, Math.max(0, ...deletions))
  return rejection ?? (deletions.length > 0 ? { how: 'deleted' } : {})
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
