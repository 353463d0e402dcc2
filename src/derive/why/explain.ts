/**
 * Explains why an app or a framework waits at a moment: the first cause that a user would have to remove, and the
 * evidence for it. Used by the page and the command `explain`.
 */
import type { Explanation, Findings, Subject, WhyFacts } from '#model/questions.ts'
import type { FrameworkSpec } from '#model/scenario/types.ts'
import { appSeries, type FunnelStep, NO_MATCH_REASONS } from '#model/trace/series.ts'
import { appAt, type AppAt, appsAt, servingSince } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { asksOf } from './demand.ts'
import { failureFacts, failuresAt } from './failures.ts'
import { isWaiting } from './instances.ts'
import { leftoverFacts, oldInstanceFacts } from './leftovers.ts'
import { type Cause, hasStarted, schedulerTrouble } from './moment.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { nearest, obstaclesAt } from './nearest.ts'
import { offerCause } from './offerCauses.ts'
import { placedCause } from './placedCauses.ts'
import { filtersOn, refusalsOf } from './refusals.ts'
import { refusalOf } from './refused.ts'
import { agentsOf, heldOf, passedTo } from './candidates.ts'
import { readyCandidates, type Search, searchOf } from './search.ts'
import { slowScheduler } from './slow.ts'
import { taskFailuresAt } from './taskFailures.ts'
import {
  appPendingWorkload,
  batchPendingWorkload,
  idlePendingWorkload,
  type PendingWorkload,
} from './pendingWorkload.ts'
import type { Workload } from '../history/types.ts'

const EMPTY_FUNNEL: readonly FunnelStep[] = NO_MATCH_REASONS.map((reason) => ({ reason, processed: 0, declined: 0 }))

/** The app in its scheduler's timeline; null if no scheduler has it. */
function appOf({ trace, scenario, ordinal }: TraceMoment, id: string): AppAt | null {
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
  const works = (app: string): boolean =>
    ['scale', 'replace', 'stop'].some((kind) => {
      const found = stateIndex(trace).at(`${framework}/${kind}:${app}`, ordinal)
      return found !== null && !/^(?:|scaled|replaced|stopped|cancelled|planned)$/.test(found.state)
    })
  if (works(point.id)) return null
  const others = appsAt(trace, ordinal).filter(
    (other) => other.framework === framework && other.point.deployments.some((id) => point.deployments.includes(id)),
  )
  const first = others.find((other) => other.point.id !== point.id && works(other.point.id))
  return { why: 'DeploymentWaits', facts: { app: first?.point.id ?? '' } }
}

interface Assessment {
  readonly cause: Cause
  readonly search: Search | null
}

function assess(moment: TraceMoment, pendingWorkload: PendingWorkload): Assessment {
  const early = schedulerTrouble(moment, pendingWorkload.framework) ?? deploymentWaits(moment, pendingWorkload)
  const search =
    pendingWorkload.unmatched > 0 && pendingWorkload.demand
      ? searchOf(moment, pendingWorkload, pendingWorkload.demand)
      : null
  if (early) return { cause: early, search }
  const cause = (search && offerCause(search)) ?? placedCause(moment, pendingWorkload)
  if (cause) return { cause, search }
  return { cause: noOffers(moment, pendingWorkload, search), search }
}

/** Maximum time for an answer to an offer; Marathon needs at most 3 s. */
const SILENCE_MS = 5000

/**
 * Cause if nothing prevents the next offer from being used, unless the scheduler is so slow that the offer is
 * rescinded first.
 */
function noOffers(moment: TraceMoment, { framework, unmatched }: PendingWorkload, search: Search | null): Cause {
  if (unmatched === 0) return { why: 'NoOffers', facts: { framework, how: 'unscheduled' } }
  const [candidate] = search ? readyCandidates(search) : []
  if (!candidate || !search) return { why: 'NoOffers', facts: {} }
  const { agent } = candidate
  const slow = slowScheduler(moment, framework)
  if (slow) return { ...slow, facts: { ...slow.facts, agent } }
  const others = passedTo(moment, agent, framework, (offered) => search.fit(candidate, offered).length === 0)
  if (others.length > 0)
    return { why: 'HeldByOthers', facts: { agent, framework: others.join(', '), how: 'passed', count: others.length } }
  const silent = readyCandidates(search).find((one) =>
    heldOf(moment, one.agent, SILENCE_MS).some(([holder]) => holder === framework),
  )
  if (silent) return { why: 'NoOffers', facts: { agent: silent.agent, framework, how: 'unanswered' } }
  return { why: 'NoOffers', facts: { agent } }
}

/** Begin of the current period in which too few instances serve. */
function shortSince({ trace, ordinal }: TraceMoment, { framework, point }: PendingWorkload): number | null {
  const series = point ? trace.series.get(appSeries(framework, point.id)) : undefined
  return trace.at[servingSince(trace, series, ordinal, 'tooFew') ?? -1] ?? null
}

/** Due time of a plain framework's first task that is not launched or not running; null if all run. */
function dueSince(moment: TraceMoment, spec: FrameworkSpec | undefined, { dueMs }: PendingWorkload): number | null {
  return dueMs === null ? null : Math.min(Math.max(dueMs, spec?.startAtMs ?? 0), moment.at)
}

/** Begin of the wait. A scheduler learns late about an instance on a lost agent, so that the cause may be older. */
function begin(short: number | null, cause: Cause | null): number | null {
  const since = cause?.since
  const isHeardLate = cause?.why === 'Unreachable' && cause.facts['how'] !== 'launching'
  if (short === null || since === undefined) return short ?? since ?? null
  return isHeardLate ? Math.min(short, since) : short
}

/** The cause of a wait without its evidence. */
export type Diagnosis = Pick<Findings, 'why' | 'facts'>

function diagnosisOf(
  moment: TraceMoment,
  { framework, point }: PendingWorkload,
  assessment: Assessment | null,
): Diagnosis {
  const facts = {
    ...assessment?.cause.facts,
    ...(assessment?.search ? { ...leftoverFacts(assessment.search), ...oldInstanceFacts(assessment.search) } : {}),
    ...(point ? failureFacts(moment, { framework, point }) : {}),
  }
  return { why: assessment?.cause.why ?? null, facts }
}

function explained<S extends Subject>(
  moment: TraceMoment,
  subject: S,
  pendingWorkload: PendingWorkload,
): Explanation<S> {
  const { wanted, serving, current, old, framework, roles, point } = pendingWorkload
  const waiting = isWaiting(moment, framework, pendingWorkload)
  const assessment = waiting ? assess(moment, pendingWorkload) : null
  const { cause = null, search = null } = assessment ?? {}
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  const short = point ? shortSince(moment, pendingWorkload) : dueSince(moment, spec, pendingWorkload)
  const agents = agentsOf(moment).map(({ id }) => id)
  const { why, facts } = diagnosisOf(moment, pendingWorkload, assessment)
  const ofTasks =
    pendingWorkload.kind === 'batch' || pendingWorkload.kind === 'external' ? taskFailuresAt(moment, framework) : null
  const findings: Findings = {
    at: moment.at,
    waiting,
    since: waiting ? (begin(short, cause) ?? moment.at) : null,
    instances: {
      wanted,
      running: serving,
      ...(current > serving ? { unready: current - serving } : {}),
      ...(old > 0 ? { old } : {}),
    },
    why,
    facts: { ...facts, ...ofTasks?.facts },
    ...obstaclesAt(search, cause),
    failures: point ? failuresAt(moment, { framework, point }) : (ofTasks?.failures ?? null),
    funnel: point?.funnel ?? EMPTY_FUNNEL,
    funnelLastOffers: point?.funnelLastOffers ?? EMPTY_FUNNEL,
    offers: (point?.offers ?? []).map(({ agent, at, reasons }) => ({
      agent,
      at,
      reasons: reasons.map(({ reason }) => reason),
    })),
    refusals: search?.refusals ?? refusalsOf(moment, framework),
    filters: agents
      .flatMap((agent) => roles.flatMap((role) => filtersOn(moment, framework, role, agent)))
      .map(({ agent, role, untilMs }) => ({ agent, role, untilMs })),
    asks: search ? asksOf(search.demand) : '',
    agents: search ? nearest(search, cause) : [],
  }
  return { ...subject, ...findings }
}

function absenceFacts(moment: TraceMoment, id: string): WhyFacts {
  const { trace, scenario, ordinal } = moment
  const ends = scenario.frameworks.flatMap(({ id: framework }) => {
    const series = trace.series.get(appSeries(framework, id))
    return series?.ordinals[trace.pointAt(series, ordinal)] ?? []
  })
  return refusalOf(moment, id, Math.max(0, ...ends)) ?? (ends.length > 0 ? { how: 'deleted' } : {})
}

function missing<S extends Subject>(moment: TraceMoment, subject: S): Explanation<S> {
  const findings: Findings = {
    at: moment.at,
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

/** Waiter for a framework with apps: the cause of its first waiting or failing app, and the instances of all. */
function appsPendingWorkload(moment: TraceMoment, spec: FrameworkSpec): PendingWorkload {
  const pendingWorkloads = appsAt(moment.trace, moment.ordinal)
    .filter(({ framework, point }) => framework === spec.id && point.gone !== true)
    .map((app) => appPendingWorkload(moment, app))
  const total = (of: (pendingWorkload: PendingWorkload) => number): number =>
    pendingWorkloads.reduce((sum, pendingWorkload) => sum + of(pendingWorkload), 0)
  const first =
    pendingWorkloads.find((pendingWorkload) => isWaiting(moment, spec.id, pendingWorkload)) ??
    pendingWorkloads.find(({ point }) => point?.failures) ??
    pendingWorkloads[0]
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
  const pendingWorkload = pendingWorkloadOf(moment, subject)
  return pendingWorkload ? explained(moment, subject, pendingWorkload) : missing(moment, subject)
}

function diagnosePendingWorkload(moment: TraceMoment, pendingWorkload: PendingWorkload): Diagnosis {
  return diagnosisOf(
    moment,
    pendingWorkload,
    isWaiting(moment, pendingWorkload.framework, pendingWorkload) ? assess(moment, pendingWorkload) : null,
  )
}

/** `why` and `facts` of `explain`, without the work of listing agents and filters. */
export function diagnose(moment: TraceMoment, subject: Subject): Diagnosis {
  const pendingWorkload = pendingWorkloadOf(moment, subject)
  return pendingWorkload ? diagnosePendingWorkload(moment, pendingWorkload) : missing(moment, subject)
}

/** As `diagnose`; of a plain framework only the tasks of one job count. Nothing is known of other frameworks' wishes. */
export function diagnoseWorkload(moment: TraceMoment, { id, framework, kind }: Workload): Diagnosis {
  const spec = moment.scenario.frameworks.find((one) => one.id === framework)
  if (spec?.kind === 'batch' && kind === 'job')
    return diagnosePendingWorkload(moment, batchPendingWorkload(moment, spec, id))
  const app = appAt(moment.trace, framework, id, moment.ordinal)
  return app ? diagnosePendingWorkload(moment, appPendingWorkload(moment, app)) : { why: null, facts: {} }
}
