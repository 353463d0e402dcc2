/**
 * Reads what the master offers, and what a workload (an app or job) needs, for the chapters (episodes of a run) that
 * the Overview lists. A round is one message with offers to a framework, together with the answers. An ordinal is the
 * index of a trace record.
 */
import { taskIdOf } from '#model/jobTasks.ts'
import { lastAtMost } from '#base/search.ts'
import { type Demand, demandOfApp, demandOfTask, insufficientScalars } from '#model/demand.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import { resourcesOf } from '#model/resources.ts'
import { arrivedJobs, isRecurring } from '#model/scenario/arrivals.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { isForgotten } from '#facts/history/steps.ts'
import { appDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { demandOfProcess } from '#facts/why/processDemand.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, NewEvent, WorkloadLog } from './types.ts'

export interface OfferSummary {
  readonly id: string
  readonly agent: string
  readonly resources: string
}

export type AnswerKind = 'declines' | 'accepts' | 'rescinds'

/** One run of the allocator. */
export interface Allocation {
  readonly ordinal: number
  /** Whether several frameworks wanted offers. Only then are the two fields below filled. */
  readonly isContested: boolean
  readonly rounds: OfferRound[]
  /** The chapter about the frameworks' competition, begun once a framework seems able to use its offer. */
  contestChapter: ChapterLog | null
}

export class OfferRound {
  readonly framework: string
  readonly sentOrdinal: number
  readonly allocation: Allocation
  readonly offerCount: number
  /** The ordinals of the answers. The master's rescind of an offer counts as one. */
  readonly declines: number[] = []
  readonly accepts: number[] = []
  readonly rescinds: number[] = []
  /** The Overview's chapters that show the round, other than those about a workload. */
  readonly offerChapters: ChapterLog[] = []
  private readonly cachedOfferIdsByDecline: (readonly string[])[] = []
  private cachedOffers: readonly OfferSummary[] | null = null
  private cachedContentKey: string | null = null
  private readonly trace: TraceStore

  constructor(scan: Scan, sentOrdinal: number, allocation: Allocation, offerCount: number) {
    this.trace = scan.trace
    this.framework = scan.receivingFramework(sentOrdinal)
    this.sentOrdinal = sentOrdinal
    this.allocation = allocation
    this.offerCount = offerCount
  }

  /** Decodes the message on first use; most rounds are never looked into. */
  get offers(): readonly OfferSummary[] {
    if (this.cachedOffers) return this.cachedOffers
    const { offers } = this.trace.body(this.sentOrdinal) as MessageBodies['ResourceOffersMessage']
    return (this.cachedOffers = offers.map(({ id, hostname, resources }) => ({ id, agent: hostname, resources })))
  }

  /** Equal for rounds that offer a framework the same resources. */
  get contentKey(): string {
    if (this.cachedContentKey) return this.cachedContentKey
    const offers = this.offers.map(({ agent, resources }) => `${agent}=${resources}`)
    return (this.cachedContentKey = `${this.framework} ${offers.sort().join(' ')}`)
  }

  /** The number of answers of one kind up to a record. */
  count(kind: AnswerKind, untilOrdinal: number): number {
    const lastIndex = lastAtMost(this[kind], untilOrdinal)
    return lastIndex + 1
  }

  /** The offers that the first `declineCount` DECLINE calls answer. */
  declinedOffers(declineCount: number): readonly OfferSummary[] {
    if (declineCount === this.offers.length) return this.offers // One call per offer: no need to decode the calls.
    const offerIdsOf = (ordinal: number, index: number): readonly string[] =>
      (this.cachedOfferIdsByDecline[index] ??= (this.trace.body(ordinal) as MessageBodies['DECLINE']).offerIds)
    const declinedIds = new Set(this.declines.slice(0, declineCount).flatMap(offerIdsOf))
    return this.offers.filter(({ id }) => declinedIds.has(id))
  }

  /** Whether some offers are unanswered at a record, assuming one answer per offer. */
  hasOpenOffers(ordinal: number): boolean {
    const answered = this.count('declines', ordinal) + this.count('accepts', ordinal) + this.count('rescinds', ordinal)
    return answered < this.offerCount
  }

  /** The event with which a chapter shows the offers. */
  toEvent(): NewEvent {
    return { ordinal: this.sentOrdinal, kind: 'offer', messages: [this.sentOrdinal], round: this }
  }
}

/** Whether the master sends this rescind because its offer timeout has expired. */
export function isOfferTimeout({ trace, causes }: Scan, rescindOrdinal: number): boolean {
  return trace.nameAt(causes.causeOf(rescindOrdinal)).startsWith('offerTimeout')
}

export function isLargeEnough({ resources }: OfferSummary, demand: Demand): boolean {
  return insufficientScalars(demand, resourcesOf(resources)).length === 0
}

/** What one more instance of a workload needs at a record; null if only its scheduler knows. */
export function demandAt(scan: Scan, workload: WorkloadLog, ordinal: number): Demand | null {
  const { kind, framework, id, jobParts, tasks } = workload
  // A 'process' is an app of Tencent's scheduler BCS.
  if (kind === 'process') return demandOfProcess(scan.traceMomentAt(ordinal), framework, id)
  const scheduler = scan.frameworks.get(framework)
  if (scheduler?.kind === 'marathon')
    return demandOfApp(appDefinitionAt(scan.trace, framework, id, ordinal), scheduler.flags)
  // A job has a part for each task spec. It needs room for the first part whose last task is not launched yet.
  const isLaunched = (taskId: string): boolean =>
    scan.history.tasksWithId(taskId, ordinal).some((task) => tasks.includes(task) && !isForgotten(task, ordinal))
  const specs = jobParts
    .filter(({ isStopped }) => !isStopped)
    .flatMap(({ spec }) => (isRecurring(spec) ? arrivedJobs([spec], scan.timeOf(ordinal)) : spec))
  const nextSpec = specs.find((spec) => !isLaunched(taskIdOf(spec, (spec.count ?? 1) - 1)))
  return nextSpec ? demandOfTask(nextSpec, nextSpec.count ?? 1) : null
}
