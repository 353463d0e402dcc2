/**
 * Holds what scanner.ts collects in its single pass over a trace, and looks up facts about trace records. The scanner
 * sorts the records into the chapters of the Overview, the summary of a run. A chapter is one cause and its outcome,
 * such as "Scale /web to 5: all running". An ordinal is the index of a trace record.
 */
import { baseComponentOf, type Role, roleOf } from '#model/roles.ts'
import type { AgentSpec, FrameworkSpec, Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { statesAt } from '#facts/history/steps.ts'
import type { ComponentState, History, Task } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import { CauseIndex } from './causes.ts'
import { LatestChapters } from './latestChapters.ts'
import type { OfferRound } from './offers.ts'
import type { ChapterLog, Moment, TrackedUpdate } from './types.ts'
import { type TaskLog, WorkloadLogs } from './workloads.ts'

export const NO_MESSAGES: readonly number[] = []

export class Scan {
  readonly trace: TraceStore
  history: History
  scenario: Scenario
  agents: ReadonlyMap<string, AgentSpec>
  readonly frameworks: ReadonlyMap<string, FrameworkSpec>

  /** In the order of their first records. `createChapter` adds to both collections. */
  readonly chapters: ChapterLog[] = []
  readonly chaptersById = new Map<string, ChapterLog>()

  // Three ways to find the chapter for a record: by its app or job, by its component, and by its chain of causes.
  readonly workloads: WorkloadLogs = new WorkloadLogs(this)
  readonly latest = new LatestChapters()
  readonly causes: CauseIndex
  /** The status updates that may still be forwarded, by the ordinal of their newest message. */
  readonly updatesInFlight = new Map<number, TrackedUpdate>()
  /** All offers so far, also those that no chapter shows. */
  readonly roundsByFramework = new Map<string, OfferRound[]>()

  // The remaining fields hold the ordinals of records that the texts of chapters refer to.
  /** The messages that rescind an offer because of an action or an event in the cluster, not after a timeout. */
  readonly rescindsShownWithCause = new Set<number>()
  /** The `declines` of all rounds of each framework. */
  readonly declineOrdinals = new Map<string, number[]>()
  /** The calls with which each framework has asked for offers again. */
  readonly reviveOrdinals = new Map<string, number[]>()
  /** The messages with which each agent has said that it shuts down. */
  readonly unregisterOrdinals = new Map<string, number[]>()
  /** The first request to run an app and the first ACCEPT for one. Only their texts explain Mesos' terms. */
  firstSubmitOrdinal: number | null = null
  firstAcceptOrdinal: number | null = null

  constructor(trace: TraceStore, scenario: Scenario, history: History) {
    this.trace = trace
    this.history = history
    this.scenario = scenario
    this.causes = new CauseIndex(trace)
    this.agents = new Map(scenario.agents.map((spec) => [spec.id, spec]))
    this.frameworks = new Map(scenario.frameworks.map((spec) => [spec.id, spec]))
  }

  /**
   * Switches to an edited scenario of the same trace. Returns false instead if the edit adds agents or changes
   * frameworks, because the jobs and chapters so far depend on them.
   */
  adoptScenario(scenario: Scenario): boolean {
    const clusterKey = ({ agents, frameworks }: Scenario): string => JSON.stringify([agents.length, frameworks])
    if (scenario !== this.scenario && clusterKey(scenario) !== clusterKey(this.scenario)) return false
    if (scenario !== this.scenario) this.agents = new Map(scenario.agents.map((spec) => [spec.id, spec]))
    this.scenario = scenario
    return true
  }

  /** The simulated time of a record, in ms. */
  timeOf(ordinal: number): number {
    return this.trace.at[ordinal] as number
  }

  momentOfRecord(ordinal: number): Moment {
    return { ordinal, atMs: this.timeOf(ordinal) }
  }

  /** A time, together with the last record up to it. */
  momentAtTime(atMs: number): Moment {
    return { ordinal: this.trace.ordinalAt(atMs), atMs }
  }

  /** The first record at or after a time; the trace's length if it has none. */
  firstOrdinalAtTime(atMs: number): number {
    return this.trace.ordinalAt(atMs - 1) + 1
  }

  /** Bundles an ordinal or a moment with the trace and the scenario, as the modules outside the Overview expect it. */
  traceMomentAt(when: number | Moment): TraceMoment {
    const { ordinal, atMs } = typeof when === 'number' ? this.momentOfRecord(when) : when
    return { trace: this.trace, scenario: this.scenario, ordinal, at: atMs }
  }

  isEndOfRun(ordinal: number): boolean {
    return this.trace.typeOf(ordinal) === 'halted'
  }

  senderOf(ordinal: number): string {
    return this.trace.fromAt(ordinal)
  }

  receiverOf(ordinal: number): string {
    return this.trace.toAt(ordinal)
  }

  /** The framework whose scheduler or driver sends a message: `marathon` for the sender `driver:marathon`. */
  sendingFramework(ordinal: number): string {
    return baseComponentOf(this.senderOf(ordinal))
  }

  receivingFramework(ordinal: number): string {
    return baseComponentOf(this.receiverOf(ordinal))
  }

  /** The planned delay of the timer that a record arms, or of the message that it sends (NaN if that is dropped). */
  delayMs(ordinal: number): number {
    return (this.trace.due[ordinal] as number) - this.timeOf(ordinal)
  }

  /** Returns the record at which a message arrives or is lost; Infinity if the trace has neither yet. */
  arrivalOrLoss(sentOrdinal: number): number {
    const endOrdinal = this.trace.outcomeOrdinal[sentOrdinal] ?? -1
    return endOrdinal < 0 ? Infinity : endOrdinal
  }

  /** What has become of a message by the record `untilOrdinal`. 'sent' means that it is still in flight. */
  deliveryAt(sentOrdinal: number, untilOrdinal = this.trace.count): 'sent' | 'arrived' | 'lost' {
    const endOrdinal = this.arrivalOrLoss(sentOrdinal)
    if (endOrdinal > untilOrdinal) return 'sent'
    return this.trace.typeOf(endOrdinal) === 'lost' ? 'lost' : 'arrived'
  }

  /** Given the messages that carry one status update, whether the master has sent it on to the scheduler. */
  isSentToScheduler(sentOrdinals: readonly number[], untilOrdinal: number): boolean {
    return sentOrdinals.some(
      (sent) => sent <= untilOrdinal && this.trace.stepOf(sent) === LAUNCH_STEP.updateToScheduler,
    )
  }

  /** Like `isSentToScheduler`, but a message that was lost on the way does not count. */
  reachesScheduler(sentOrdinals: readonly number[], untilOrdinal: number): boolean {
    const unlost = sentOrdinals.filter((sent) => this.deliveryAt(sent, untilOrdinal) !== 'lost')
    return this.isSentToScheduler(unlost, untilOrdinal)
  }

  /** The kind of a simulated component, such as `agent` or `scheduler`; not a Mesos role. */
  role(component: string): Role {
    const isAgent = (id: string): boolean => !this.frameworks.has(baseComponentOf(id))
    return roleOf(component, isAgent)
  }

  isAgentInState(agent: string, state: ComponentState, ordinal: number): boolean {
    return statesAt(this.history, agent, ordinal).includes(state)
  }

  /** The chapter about the start of the cluster. The scanner opens it before it reads a record. */
  get startChapter(): ChapterLog {
    return this.chapters[0] as ChapterLog
  }

  taskLog(task: Task): TaskLog {
    return this.workloads.ensureTaskLog(task)
  }
}
