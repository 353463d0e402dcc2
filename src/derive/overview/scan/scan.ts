/**
 * The shared state of the scan, the single pass that sorts a trace's records into the Overview's chapters. A chapter is
 * one cause and its outcome. Each app or job (a topic) has a series of chapters, of which the current one gets its new
 * events; a sequel is a chapter that continues the previous one. `i` is always the index of a trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import { baseComponentOf, type Role, roleOf } from '#model/roles.ts'
import type { AgentSpec, FrameworkSpec, Scenario, TaskSpec } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { History, Task, Workload } from '../../history/types.ts'
import type { ChapterLog, ChapterEnd, ChapterEvent, JobPart, OfferRound, TaskLog, Topic } from './types.ts'
import { LAUNCH_STEP } from '../launchStep.ts'

/** The longest chain of records that is followed from an effect to its cause. */
const MAX_CAUSES = 24
/** A plain launch may wait this long for an offer: Marathon takes up to 5 s to ask for one, the allocator 1 s. */
export const NORMAL_WAIT_MS = 7000
export const NO_MESSAGES: readonly number[] = []

type NewChapter = Pick<ChapterLog, 'kind' | 'origin' | 'subject'> &
  Partial<Pick<ChapterLog, 'action' | 'topic' | 'first' | 'root'>>
export type NewEvent = Omit<ChapterEvent, 'isSkippedByNext' | 'messages'> & Partial<Pick<ChapterEvent, 'messages'>>

export class Scan {
  readonly trace: TraceStore
  scenario: Scenario
  readonly history: History
  readonly agents: ReadonlyMap<string, AgentSpec>
  readonly frameworks: ReadonlyMap<string, FrameworkSpec>
  /** By `first`. */
  readonly chapters: ChapterLog[] = []
  readonly byId = new Map<string, ChapterLog>()
  /**
   * The newest chapter about each subject, which gets that subject's events. Keys are `master`, `framework:ID`,
   * `link:ENDS`, `agent:ID`, and `operator:ID` for an operator's action on an agent.
   */
  readonly chapterAbout = new Map<string, ChapterLog>()
  /** Chapters of requests, by the ordinal of the action and of its message. */
  readonly requests = new Map<number, ChapterLog>()
  /** Chapters of the messages about the cluster, by their ordinal. */
  readonly clusterMessages = new Map<number, ChapterLog>()
  /** Chapters of actions that wait for a message to lose, repeat or delay. */
  readonly messageFaults: { readonly chapter: ChapterLog; left: number }[] = []
  /** By `FRAMEWORK ID`. */
  readonly apps = new Map<string, Topic>()
  readonly jobs: Topic[] = []
  /** The newest job with a spec, by `FRAMEWORK SPEC`. */
  private readonly jobParts = new Map<string, readonly [Topic, JobPart]>()
  /** Topics that have changed or got a chapter since `ChapterProgress` last looked. */
  readonly touched = new Set<Topic>()
  /** The topics that need offers, by framework. A BCS process stays listed, because it may be rescheduled. */
  readonly topicsNeedingOffers = new Map<string, Set<Topic>>()
  /** By framework. */
  readonly rounds = new Map<string, OfferRound[]>()
  readonly rescindedByAction = new Set<number>()
  /** REVIVE calls, by framework. */
  readonly revives = new Map<string, number[]>()
  /** The messages with which each agent has said that it shuts down. */
  readonly unregistered = new Map<string, number[]>()
  private readonly taskLogs = new Map<Task, TaskLog>()
  /** The chapter of the newest action. */
  lastAction: ChapterLog | null = null
  /** The chapter of the newest possible action or cluster event. It gets the side effects of the same instant. */
  lastActiveChapter: ChapterLog | null = null
  /** The first request to run an app and the first ACCEPT for one, whose captions introduce terms. */
  firstSubmit = -1
  firstAccept = -1

  constructor(trace: TraceStore, scenario: Scenario, history: History) {
    this.trace = trace
    this.history = history
    this.scenario = scenario
    this.agents = new Map(scenario.agents.map((spec) => [spec.id, spec]))
    this.frameworks = new Map(scenario.frameworks.map((spec) => [spec.id, spec]))
  }

  /** Takes a scenario with further actions, as a live session has; false if its cluster differs. */
  adoptScenario(scenario: Scenario): boolean {
    const clusterOf = ({ agents, frameworks }: Scenario): string => JSON.stringify([agents.length, frameworks])
    if (scenario !== this.scenario && clusterOf(scenario) !== clusterOf(this.scenario)) return false
    this.scenario = scenario
    return true
  }

  timeOf(i: number): number {
    return this.trace.at[i] as number
  }

  from(i: number): string {
    return this.trace.text(this.trace.from[i] as number)
  }

  to(i: number): string {
    return this.trace.text(this.trace.to[i] as number)
  }

  name(i: number): string {
    return this.trace.text(this.trace.name[i] as number)
  }

  /** Returns the delay of the timer that record `i` arms, or of the message that it sends (NaN if that is dropped). */
  delayMs(i: number): number {
    return (this.trace.due[i] as number) - this.timeOf(i)
  }

  /** Returns the record at which a message arrives or is lost; Infinity if the trace has neither yet. */
  arrivalOrLoss(sent: number): number {
    const end = this.trace.fate[sent] ?? -1
    return end < 0 ? Infinity : end
  }

  deliveryAt(sent: number, cursor = this.trace.count): 'sent' | 'arrived' | 'lost' {
    const end = this.arrivalOrLoss(sent)
    if (end > cursor) return 'sent'
    return this.trace.typeOf(end) === 'lost' ? 'lost' : 'arrived'
  }

  /** Whether the master has forwarded the status update with these messages to the scheduler. */
  isSentToScheduler(messages: readonly number[], cursor: number): boolean {
    return messages.some((sent) => sent <= cursor && this.trace.stepOf(sent) === LAUNCH_STEP.updateToScheduler)
  }

  role(component: string): Role {
    return roleOf(component, (id) => !this.frameworks.has(baseComponentOf(id)))
  }

  openChapter(i: number, { first = i, action = null, topic = null, root = null, ...rest }: NewChapter): ChapterLog {
    let id = `${rest.origin}-${first}`
    if (this.byId.has(id)) id += `-${this.chapters.length}`
    const lists = { events: [], marks: [i], children: [], failures: [], losses: [], ends: [] }
    const state = { diagnoseAfterMs: null, wait: null, opened: Infinity, next: null }
    const chapter: ChapterLog = { ...rest, ...lists, ...state, id, first, listed: i, action, topic, root }
    this.chapters.splice(this.chapters.findLastIndex((other) => other.first <= first) + 1, 0, chapter)
    this.byId.set(id, chapter)
    return chapter
  }

  /** Notes that the chapter's line may change at record `i`, so that the cached line is computed again. */
  markChanged(chapter: ChapterLog, i: number): void {
    if ((chapter.marks.at(-1) as number) < i) chapter.marks.push(i)
  }

  addEvent(chapter: ChapterLog, fields: NewEvent, isSkippedByNext = false): void {
    const { at, kind, messages = NO_MESSAGES, subject, task, status, round, since } = fields
    const event = { at, kind, messages, isSkippedByNext, subject, task, status, round, since } as ChapterEvent
    chapter.events.push(event)
    this.markChanged(chapter, at)
  }

  /** Time from the newest event of a chapter to a record. */
  idleMs(chapter: ChapterLog, i: number): number {
    return this.timeOf(i) - this.timeOf(chapter.events.at(-1)?.at ?? chapter.first)
  }

  /** Returns the newest chapter about any of these keys of `chapterAbout`. */
  newestChapterAbout(...keys: readonly string[]): ChapterLog | null {
    let newest: ChapterLog | null = null
    for (const key of keys) {
      const chapter = this.chapterAbout.get(key)
      if (chapter && (!newest || chapter.first > newest.first)) newest = chapter
    }
    return newest
  }

  /** The chapter of the action, or of the message about the cluster, from which a record follows. */
  causingChapter(i: number): ChapterLog | null {
    const { cause, type, name } = this.trace
    let timer = -1
    for (let k = cause[i] as number, left = MAX_CAUSES; k >= 0 && left > 0; k = cause[k] as number, left -= 1) {
      const chapter = this.requests.get(k) ?? this.clusterMessages.get(k)
      if (chapter) return chapter
      if (type[k] !== RECORD.timer || this.trace.timerEventOf(k) !== 'fired') continue
      // A timer that has armed itself again is routine.
      if (name[k] === timer) return null
      timer = name[k] as number
    }
    return null
  }

  /** The app or process with this id; the id is empty for the tasks of any other scheduler. */
  appTopic(framework: string, id: string): Topic {
    const kind = this.frameworks.get(framework)?.kind === 'bcs' ? 'process' : 'app'
    return getOrAdd(this.apps, `${framework} ${id}`, () => newTopic(id === '' ? 'outside' : kind, framework, id, []))
  }

  addJobTopic(framework: string, specs: readonly TaskSpec[]): Topic {
    const topic = newTopic('job', framework, '', specs)
    this.jobs.push(topic)
    for (const part of topic.parts) this.jobParts.set(`${framework} ${part.spec.id}`, [topic, part])
    return topic
  }

  /** The topic under which the events of a workload are filed at a record. */
  topicOf(workload: Workload, ordinal: number): Topic {
    const { id, kind } = workload
    const framework = this.history.frameworkWithName(workload.framework)
    const [job, part] = (kind === 'job' && this.jobParts.get(`${framework} ${id}`)) || []
    if (part) part.taken ??= { workload, ordinal }
    return job ?? Object.assign(this.appTopic(framework, kind === 'job' || kind === 'tasks' ? '' : id), { workload })
  }

  /** The first call for a task files it under its topic. */
  taskLog(task: Task): TaskLog {
    return getOrAdd(this.taskLogs, task, () => {
      const { workload, accepted, steps } = task
      const topic = this.topicOf(workload, Math.max(accepted, 0))
      // The scheduler of an imported cluster knows its tasks without a status update.
      const known = steps[0]?.state === 'launching' ? 'TASK_STAGING' : 'TASK_RUNNING'
      topic.tasks.push(task)
      return { topic, statuses: [], reportedState: accepted < 0 ? known : '', kill: null, contest: null, target: null }
    })
  }

  setEnd(chapter: ChapterLog, i: number, end: ChapterEnd | null): void {
    chapter.ends.push({ at: i, end })
    this.markChanged(chapter, i)
  }

  /**
   * Makes a chapter the one that gets the events of its topic, and ends the chapter before it. A chapter may be decided
   * at the record `i`, but begin at an earlier record `from`. It then takes over the events in between:
   *
   *     record     100 … 180     200     205      207
   *     event      declines      offer   accept   the master has the task: the wait is over
   *     chapter    |- waiting -| |- sequel, from = 200, i = 207 -…
   */
  makeCurrent(chapter: ChapterLog, i: number, from = i): void {
    const { topic } = chapter
    if (!topic) return
    const before = topic.chapter
    if (before) {
      const at = Math.max(this.timeOf(chapter.first) - 1, this.timeOf(before.first))
      const ordinal = Math.max(before.first, Math.min(this.trace.ordinalAt(at), chapter.first - 1))
      if ((chapterEndAt(before)?.at ?? Infinity) > at) this.setEnd(before, i, { state: 'interrupted', ordinal, at })
      if (from < i) chapter.events.push(...before.events.filter((event) => event.at >= from))
      before.next = { chapter, from, at: i }
      this.markChanged(before, i)
    }
    Object.assign(topic, { chapter, pending: null, demand: null })
    chapter.opened = from
    this.markChanged(chapter, i)
    this.touched.add(topic)
  }

  /** Returns the topic's chapter, after making a pending one current: an event shows that its request was accepted. */
  currentChapter(topic: Topic, i: number): ChapterLog | null {
    if (topic.pending) this.makeCurrent(topic.pending, i)
    return topic.chapter
  }

  /** Begins a chapter for a workload without an action of its own, at the record `first`. */
  beginChapter(topic: Topic, i: number, origin: 'demand' | 'loss' | 'sequel', first = i): ChapterLog {
    const before = topic.chapter
    const root = origin === 'sequel' && before ? rootChapterOf(before) : null
    const kind = root?.kind ?? (origin === 'loss' ? 'recovery' : before && topic.id ? 'change' : 'launch')
    const chapter = this.openChapter(i, { kind, origin, subject: topic.id || topic.framework, topic, first, root })
    this.makeCurrent(chapter, i, first)
    return chapter
  }

  setNeedsOffers(topic: Topic, wants: boolean): void {
    const all = getOrAdd(this.topicsNeedingOffers, topic.framework, () => new Set())
    if (wants) all.add(topic)
    else all.delete(topic)
  }

  /** Follows the causes of a record back to the first one that is in `entries`, and returns its entry. */
  findInCauses<T>(i: number, entries: ReadonlyMap<number, T>): T | undefined {
    const { cause } = this.trace
    for (let k = cause[i] as number, left = 10; k >= 0 && left > 0; k = cause[k] as number, left -= 1) {
      const found = entries.get(k)
      if (found !== undefined) return found
    }
    return undefined
  }
}

/** The end of a chapter as it is known at a record; null while the chapter is under way. */
export function chapterEndAt({ ends }: ChapterLog, cursor = Infinity): ChapterEnd | null {
  return ends.findLast(({ at }) => at <= cursor)?.end ?? null
}

/** The chapter that a sequel continues; any other chapter itself. */
export function rootChapterOf(chapter: ChapterLog): ChapterLog {
  return chapter.root ?? chapter
}

function newTopic(kind: Topic['kind'], framework: string, id: string, specs: readonly TaskSpec[]): Topic {
  const parts = specs.map((spec) => ({ spec, taken: null }))
  return { kind, framework, id, parts, tasks: [], workload: null, chapter: null, pending: null, demand: null }
}
