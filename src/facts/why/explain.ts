/**
 * Explains why an app or a framework (the subject) waits at a moment. `diagnose` returns only the cause: its code `why`
 * and its details, the `facts`. `explain` returns all `Findings`: the cause and its evidence, such as declined offers.
 *
 * Both start from `pending`, the instances that the subject has and lacks at that moment. Its `appState` is the
 * scheduler's snapshot of the app, or null for batch tasks. An instance serves if it runs, is healthy and is ready.
 */
import type { Explanation, Findings, Subject } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { appSeries, type FunnelStep, NO_MATCH_REASONS } from '#model/trace/series.ts'
import { STUCK_MS } from '../history/thresholds.ts'
import { appAt, pointAt, servingConditionSince } from '../trace/seriesIndex.ts'
import { formatDemand } from '#model/demand.ts'
import { stoppedAtBudgetMs } from '#model/trace/recordBudget.ts'
import { assumedClusterOf } from './assumedCluster.ts'
import { assumedChecksOf, assumptionsOf, awaitsChecks, checkOf } from './assumptions.ts'
import { disconnectedFindings } from './disconnected.ts'
import { failureFacts, failuresAt } from './failures.ts'
import { forgottenAppFacts } from './forgetting.ts'
import { isWaiting } from './instances.ts'
import { hangingKillFacts, leftoverFacts, oldInstanceFacts, turnoverFacts } from './leftovers.ts'
import { blamesMarkedAgent, hasStarted } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { bestFittingAgents, obstaclesOnClosestAgent } from './nearest.ts'
import { outsidePendingWorkload } from './outsideScheduler.ts'
import { allocatorRefusals } from './refusals.ts'
import { refusedUpdateAt, rejectedSubmissionFacts } from './rejectedSubmission.ts'
import { appsOnlyInDump, countFailedInDump, waitInDump } from './reported.ts'
import { agentsStartedBy } from './agentSnapshots.ts'
import { otherShortageFacts } from './roomCauses.ts'
import { makeFitSearch } from './search.ts'
import { upgradeCause, waitCause } from './waitCause.ts'
import { taskFailuresAt, withUnheardFailures } from './taskFailures.ts'
import {
  appPendingWorkload,
  batchPendingWorkload,
  type PendingWorkload,
  allAppsPendingWorkload,
} from './pendingWorkload.ts'
import { censusOf, instanceFindings } from './instanceFindings.ts'
import { activeFilters } from '../history/filters.ts'
import { historyOf } from '../history/history.ts'
import { waitingSinceMs } from '../history/waitPeriods.ts'
import type { Workload } from '../history/types.ts'
import type { Cause } from './cause.ts'

/** A funnel is Marathon's statistic of how many offers each matching step has processed and declined. */
const EMPTY_FUNNEL: readonly FunnelStep[] = NO_MATCH_REASONS.map((reason) => ({ reason, processed: 0, declined: 0 }))

export type Diagnosis = Pick<Findings, 'why' | 'facts'>

export function explain<S extends Subject>(moment: TraceMoment, subject: S): Explanation<S> {
  const pending = pendingWorkloadOf(moment, subject)
  const failedInDump = countFailedInDump(moment.scenario, subject)
  const assumedCluster = assumedClusterOf(moment.scenario, pending?.demand?.fixedPorts ?? [])
  const stoppedAtMs = stoppedAtBudgetMs(moment.trace)
  const aboutRun = {
    ...(failedInDump > 0 && { failedInDump }),
    ...(assumedCluster && { assumedCluster }),
    ...(stoppedAtMs !== null && { stoppedAtMs }),
  }
  if (!pending) return { ...subject, ...explainMissing(moment, subject), ...aboutRun }
  const findings = explainExisting(moment, subject, pending)
  const isWell = 'app' in subject && pending.serving > 0 && !findings.waiting && !findings.failures
  const refusedUpdate = 'app' in subject && refusedUpdateAt(moment, pending.framework, subject.app)
  return {
    ...subject,
    ...findings,
    ...aboutRun,
    ...('app' in subject && waitInDump(moment, subject.app)),
    ...(refusedUpdate && { refusedUpdate }),
    ...(isWell ? assumptionsOf(moment, pending) : awaitsChecks(findings) && assumedChecksOf(moment, pending)),
  }
}

export function diagnose(moment: TraceMoment, subject: Subject, jobIds?: readonly string[]): Diagnosis {
  const pending = pendingWorkloadOf(moment, subject, jobIds)
  return pending ? findCause(moment, pending).diagnosis : explainMissing(moment, subject)
}

/** Diagnoses one app or batch job of the run's history, whereas `diagnose` treats `jobIds`, or all jobs, as one. */
export function diagnoseWorkload(moment: TraceMoment, { id, framework, kind }: Workload): Diagnosis {
  const spec = moment.scenario.frameworks.find((candidate) => candidate.id === framework)
  if (spec?.kind === 'batch' && kind === 'job')
    return findCause(moment, batchPendingWorkload(moment, spec, [id])).diagnosis
  const app = appAt(moment.trace, framework, id, moment.ordinal)
  return app ? findCause(moment, appPendingWorkload(moment, app)).diagnosis : { why: null, facts: {} }
}

/** The subject with its instances; null if the app or the framework does not exist at that moment. */
export function pendingWorkloadOf(
  moment: TraceMoment,
  subject: Subject,
  jobIds?: readonly string[],
): PendingWorkload | null {
  const { trace, scenario, ordinal } = moment
  if ('app' in subject) {
    const apps = scenario.frameworks.flatMap(({ id }) => appAt(trace, id, subject.app, ordinal) ?? [])
    // Two frameworks may each have an app with this id.
    const app = apps.find(
      ({ point, framework }) => point.gone !== true && framework === (subject.scheduler ?? framework),
    )
    return app ? appPendingWorkload(moment, app) : null
  }
  const spec = scenario.frameworks.find(({ id }) => id === subject.framework)
  if (!spec || !hasStarted(moment, spec.id)) return null
  if (spec.kind === 'external') return outsidePendingWorkload(moment, spec)
  return spec.kind === 'batch' ? batchPendingWorkload(moment, spec, jobIds) : allAppsPendingWorkload(moment, spec)
}

/** `cause` is null if nothing waits. If an instance needs an offer, `fitSearch` says how it fits on each agent. */
function findCause(moment: TraceMoment, pending: PendingWorkload) {
  const { framework, appState, awaitingOfferCount, demand } = pending
  const waits = isWaiting(moment, framework, pending)
  const fitSearch = waits && awaitingOfferCount > 0 && demand ? makeFitSearch(moment, pending, demand) : null
  const firstCause = waits ? waitCause(moment, pending, fitSearch) : null
  // Without a master or a scheduler, what they last knew about the agents' room may no longer hold.
  const search = firstCause?.why === 'MasterGone' || firstCause?.why === 'SchedulerGone' ? null : fitSearch
  const occupants = search && {
    ...leftoverFacts(search),
    ...turnoverFacts(search),
    ...oldInstanceFacts(search),
    ...hangingKillFacts(search),
  }
  const upgrade = firstCause && occupants?.oldOn ? upgradeCause(moment, pending, firstCause) : null
  const cause = upgrade ?? firstCause
  const facts: WhyFacts = {
    ...(appState && failureFacts(moment, framework, appState)),
    ...cause?.facts,
    ...(cause && blamesMarkedAgent(moment, cause) && { markedUnreachable: true }),
    ...(cause && appState?.deleting && { deleting: true }),
    ...(search && cause && otherShortageFacts(search, cause)),
    ...(!upgrade && occupants),
    ...(search && appState?.outdated && { outdated: true }), // The instance was queued with an old definition.
  }
  return { cause, fitSearch: upgrade ? null : fitSearch, diagnosis: { why: cause?.why ?? null, facts } }
}

/** The history knows since when too few instances run. Of several apps or jobs, the one that waits longest counts. */
function waitStartInHistory(moment: TraceMoment, { framework, appState }: PendingWorkload): number | null {
  const isSubject = (workload: Workload) =>
    workload.framework === framework && (!appState || workload.id === appState.id)
  const workloads = historyOf(moment).workloads.filter(isSubject)
  const starts = workloads.flatMap((workload) => waitingSinceMs(moment, workload) ?? [])
  return starts.length > 0 ? Math.min(...starts) : null
}

/** For a wait that the history lacks: since when too few instances serve, or the cause's start if that is earlier. */
function estimatedWaitStart({ trace, ordinal, at }: TraceMoment, pending: PendingWorkload, cause: Cause): number {
  const { framework, appState, isStuck } = pending
  // A deployment that only needs an old instance to stop counts as waiting once that has taken `STUCK_MS`.
  if (isStuck && appState?.stopSinceMs !== undefined) return appState.stopSinceMs + STUCK_MS
  const series = appState ? trace.series.get(appSeries(framework, appState.id)) : undefined
  const tooFewOrdinal = servingConditionSince(trace, series, ordinal, 'tooFew')
  const tooFewSinceMs = tooFewOrdinal === null ? undefined : trace.at[tooFewOrdinal]
  return Math.min(tooFewSinceMs ?? at, cause.since ?? at)
}

function explainExisting(moment: TraceMoment, subject: Subject, pending: PendingWorkload): Findings {
  const { serving, runningNewest, framework, roles, appState, kind, demand } = pending
  const { cause, fitSearch, diagnosis } = findCause(moment, pending)
  const offers = appState?.offers ?? []
  // Marathon counts an app's failures itself (`failuresAt`). For other schedulers, we count the failed tasks.
  const failedTasks = kind === 'marathon' ? null : taskFailuresAt(moment, framework, appState?.id)
  return {
    at: moment.at,
    scheduler: framework,
    waiting: cause !== null,
    since: cause && (waitStartInHistory(moment, pending) ?? estimatedWaitStart(moment, pending, cause)),
    ...instanceFindings(moment, subject, pending),
    ...(runningNewest > serving && checkOf(pending)),
    why: diagnosis.why,
    facts: { ...diagnosis.facts, ...failedTasks?.facts },
    ...obstaclesOnClosestAgent(fitSearch, cause),
    failures:
      failedTasks?.failures ??
      (appState && withUnheardFailures(moment, framework, appState, failuresAt(moment, framework, appState))),
    funnel: appState?.funnel ?? EMPTY_FUNNEL,
    funnelLastOffers: appState?.funnelLastOffers ?? EMPTY_FUNNEL, // Counts only the last offer of each agent.
    offers: offers.map(({ agent, at, reasons }) => ({ agent, at, reasons: reasons.map(({ reason }) => reason) })),
    refusals: allocatorRefusals(moment, framework), // Why the allocator skipped agents for this framework.
    filters: agentsStartedBy(moment)
      .flatMap(({ id: agent }) => roles.flatMap((role) => activeFilters(moment, framework, role, agent)))
      .map(({ declined: { agent, role, untilMs } }) => ({ agent, role, untilMs })),
    asks: fitSearch && demand ? formatDemand(demand) : '', // The resources that one instance needs.
    agents: fitSearch ? bestFittingAgents(fitSearch, cause) : [],
  }
}

/** Why no scheduler has an app: it was rejected, forgotten, deleted or not imported, or (no facts) it was never submitted. */
function absenceFacts(moment: TraceMoment, id: string): WhyFacts {
  const { trace, scenario, ordinal } = moment
  // The last snapshot of an app that no longer exists is its deletion. Only a rejection after that matters.
  const deletionOrdinals = scenario.frameworks.flatMap(
    (one) => pointAt(trace, appSeries(one.id, id), ordinal)?.ordinal ?? [],
  )
  const rejection = rejectedSubmissionFacts(moment, id, Math.max(0, ...deletionOrdinals))
  const facts = rejection ?? forgottenAppFacts(moment, id)
  if (facts) return facts
  if (deletionOrdinals.length > 0) return { how: 'deleted' }
  return appsOnlyInDump(scenario).some(({ app }) => app === id) ? { how: 'onlyInDump' } : {}
}

/** The findings for an app or a framework that no running scheduler has at that moment. */
function explainMissing(moment: TraceMoment, subject: Subject): Findings {
  const stillOn = censusOf(moment, subject).flatMap(({ hasProcess, agent }) => (hasProcess ? agent : []))
  return {
    at: moment.at,
    scheduler: null,
    waiting: true,
    since: null,
    ...instanceFindings(moment, subject, null),
    why: 'NotDeployed',
    facts: 'app' in subject ? { ...absenceFacts(moment, subject.app), ...(stillOn.length > 0 && { stillOn }) } : {},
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
    ...disconnectedFindings(moment, subject),
  }
}
