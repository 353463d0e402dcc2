/**
 * A running simulation that accepts new actions. Each action is also appended to the session's scenario document. The
 * simulation is deterministic, so that document is all we need to save the session or to replay it in the page.
 * To save space, a repeated scheduler call is folded into the `repeats` of the first one (`actionLog.ts`).
 * `LiveRun` provides the clock (`now`, `advance`), and `isOver` once the trace has reached its maximum size.
 */
import { must } from '#base/assert.ts'
import { type Result, err, ok } from '#base/result.ts'
import type { SimTime } from '#base/units.ts'
import type { Action, FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { ParseIssue, Scenario } from '#model/scenario/types.ts'
import { type LogEntry, entryLength } from './actionLog.ts'
import { type DocumentChange, SessionDocument, MAX_GROWTH } from './sessionDocument.ts'
import { Launches } from './launches.ts'
import { LiveRun } from './run.ts'

/** Remaining characters below which a session is full even before it has refused an action. */
const MIN_CAPACITY = 200

export const SESSION_FULL_MESSAGE = 'this session is as long as it may get; POST /live/reset begins a new one'

/** An action as a program sends it, without `atMs`: it is performed immediately. */
export type ActionRequest = Readonly<Record<string, unknown>> & { readonly do: string }

export interface PerformedAction {
  readonly atMs: SimTime
  /** Ordinal of the action's record. */
  readonly record: number
}

export type Refusal =
  | { readonly why: 'invalid'; readonly issues: readonly ParseIssue[] }
  | { readonly why: 'impossible' | 'full'; readonly message: string }

export function issuesText(issues: readonly ParseIssue[]): string {
  return issues.map(({ path, message }) => `${path}: ${message}`).join('; ')
}

export function refusalText(refusal: Refusal): string {
  if (refusal.why !== 'invalid') return refusal.message
  return refusal.issues.map(({ message }) => message).join('; ')
}

export class Session extends LiveRun {
  /** Initial document of the session. */
  readonly start: ScenarioDocument
  readonly launches: Launches = new Launches(this)
  /** Called for each performed action. */
  onAction: (action: Action) => void = () => undefined
  private readonly sessionDocument: SessionDocument
  /** Times of the initial document's actions. No call is folded at such a time: a replay would change their order. */
  private readonly plannedAt: ReadonlySet<number>
  /** Whether an action was refused for lack of space, and none has been accepted since. */
  private hitSizeLimit = false
  /** The requests that `recordImpossible` has recorded, as JSON, so that it can skip their retries. */
  private readonly failedRequests = new Set<string>()

  private constructor(sessionDocument: SessionDocument, scenario: Scenario) {
    super(scenario)
    this.sessionDocument = sessionDocument
    this.start = sessionDocument.start
    this.plannedAt = new Set(scenario.actions.map(({ atMs }) => atMs))
  }

  /** Creates a session at time 0. `changes`: those of an earlier session, which happen again as time advances. */
  static of(document: unknown, changes: readonly DocumentChange[] = []): Result<Session, readonly ParseIssue[]> {
    const start = readScenario(document)
    if (!start.ok) return start
    const sessionDocument = new SessionDocument(start.value.document)
    for (const change of changes) sessionDocument.add(change)
    const parsed = changes.length === 0 ? start : readScenario(sessionDocument.document())
    return parsed.ok ? ok(new Session(sessionDocument, parsed.value.scenario)) : parsed
  }

  /** Actions performed since the start, with repeated calls folded. */
  get actions(): readonly Action[] {
    return this.sessionDocument.log.actions
  }

  get changes(): readonly DocumentChange[] {
    return this.sessionDocument.changes
  }

  /** Whether the session refuses changes because of its size. */
  get isFull(): boolean {
    return this.isOver || this.hitSizeLimit || this.sessionDocument.capacity < MIN_CAPACITY
  }

  /** The session up to now as a scenario. */
  document(): ScenarioDocument {
    return minimalDocument({ ...this.sessionDocument.document(), untilMs: Math.max(1, this.now) })
  }

  /** Performs an action in the next millisecond. */
  perform(request: ActionRequest): Result<PerformedAction, Refusal> {
    const action = this.stampForNextMs(request)
    const entry = this.plannedAt.has(action.atMs) ? { action } : this.sessionDocument.log.entryFor(action)
    // A folded call is valid, because the call that it repeats was.
    const isFolded = 'repeat' in entry
    const parsed = isFolded ? ok([action]) : this.parseAction(action)
    if (!parsed.ok) return parsed
    const refusal = this.enforceSizeLimit([entry]) ?? this.refusalIfImpossible(parsed.value)
    if (refusal) return err(refusal)
    this.hitSizeLimit = false
    // After a change, a failure is worth recording again. Schedulers send calls all the time, so those do not count.
    if (action.do !== 'call') this.failedRequests.clear()
    this.sessionDocument.add(entry)
    return ok(this.simulate(action, parsed.value))
  }

  /**
   * Records an action that is impossible now, so that the page can say why it failed. We skip retries, because a
   * client that retries in a loop would fill the session.
   */
  recordImpossible(request: ActionRequest): void {
    const action = this.stampForNextMs(request)
    const parsed = this.parseAction(action)
    if (!parsed.ok || !this.refusalIfImpossible(parsed.value)) return
    const json = JSON.stringify(request)
    if (this.failedRequests.has(json) || this.enforceSizeLimit([{ action }])) return
    this.failedRequests.add(json)
    this.sessionDocument.add({ action })
    this.simulate(action, parsed.value)
  }

  /** Admits or refuses a batch before any of it is performed: each action must be valid, and all must fit. */
  checkBatch(requests: readonly ActionRequest[]): Refusal | null {
    const actions = requests.map((request) => this.stampForNextMs(request))
    for (const action of actions) {
      const parsed = this.parseAction(action)
      if (!parsed.ok) return parsed.error
    }
    return this.enforceSizeLimit(actions.map((action) => ({ action })))
  }

  /** Why an action is invalid, or impossible in the cluster's present state; or null. */
  whyRefused(request: ActionRequest): Refusal | null {
    const parsed = this.parseAction(this.stampForNextMs(request))
    return parsed.ok ? this.refusalIfImpossible(parsed.value) : parsed.error
  }

  /** Records that an external scheduler has lost its connection. A full session accepts this too. */
  disconnect(framework: string): void {
    const action = this.stampForNextMs({ do: 'crashScheduler', framework })
    if (this.isOver || this.refusalIfImpossible([action])) return
    this.sessionDocument.add({ action })
    this.simulate(action, [action])
  }

  /**
   * Adds an external framework. It does nothing by itself, so it is added to the scenario as if it had existed from
   * the start.
   */
  addFramework(framework: FrameworkDocument): Result<null, readonly ParseIssue[]> {
    const { frameworks, addedAgents } = this.sessionDocument
    const parsed = readScenario({ ...this.start, frameworks: [...frameworks, framework], actions: addedAgents })
    if (!parsed.ok) return parsed
    this.run.addFramework(must(parsed.value.scenario.frameworks.at(-1), 'the framework was read'))
    this.sessionDocument.add({ framework })
    return ok(null)
  }

  /** Runs the events that are still due in the current millisecond, and gives the request the next one as its time. */
  private stampForNextMs(request: ActionRequest): Action {
    this.advance(this.now)
    return { atMs: this.now + 1, ...request } as unknown as Action
  }

  /** Refuses entries that do not fit, and then marks the session as full. */
  private enforceSizeLimit(entries: readonly LogEntry[]): Refusal | null {
    if (!this.isOver && this.sessionDocument.fits(entries)) return null
    // A request that is too large even for an empty session does not mark this session as full.
    if (entries.reduce((sum, entry) => sum + entryLength(entry), 0) <= MAX_GROWTH) this.hitSizeLimit = true
    return { why: 'full', message: SESSION_FULL_MESSAGE }
  }

  private refusalIfImpossible(actions: readonly Action[]): Refusal | null {
    const message = actions.map((action) => this.run.whyNot(action)).find((why) => why !== null)
    return message === undefined ? null : { why: 'impossible', message }
  }

  /** `expanded`: the action as `parseAction` returns it. */
  private simulate(action: Action, expanded: readonly Action[]): PerformedAction {
    for (const one of expanded) this.run.append(one)
    const nextOrdinal = this.records
    this.advance(action.atMs)
    this.onAction(action)
    return { atMs: action.atMs, record: nextOrdinal }
  }

  /** Validates an action by parsing a scenario that contains it. An `addAgent` with a count expands to several. */
  private parseAction(action: Action): Result<readonly Action[], Refusal> {
    // Only the session itself may fold calls.
    if ('repeats' in action)
      return err({
        why: 'invalid',
        issues: [{ path: '/repeats', message: 'a live cluster takes one call at a time' }],
      })
    const { frameworks, addedAgents } = this.sessionDocument
    // The scenario also needs the `addAgent` actions, since the new action may name their agents. The parser sorts all
    // actions, so we pick the new one from the result by its time, and leave out additions at that same time.
    const additions = addedAgents.filter(({ atMs }) => atMs !== action.atMs)
    const parsed = readScenario({ ...this.start, frameworks, actions: [...additions, action] })
    if (parsed.ok) return ok(parsed.value.scenario.actions.filter(({ atMs }) => atMs === action.atMs))
    const pathPrefix = `/actions/${additions.length}`
    const issues = parsed.error.map(({ path, message }) => ({ path: path.replace(pathPrefix, '') || '/', message }))
    return err({ why: 'invalid', issues })
  }
}
