/**
 * A running simulation that accepts new actions. Each action is also appended to the session's scenario document. The
 * simulation is deterministic, so that document is all we need to save the session or to replay it in the page.
 *
 * A client's request, such as `{ do: 'crashAgent', agent: 'agent-1' }`, goes through these steps:
 * 1. It gets a time, which makes it an `Action`.
 * 2. It is parsed. The result is a list, because an `addAgent` with a count expands to several actions.
 * 3. It is refused if the document has no room for it, or if it is impossible now (the agent is already down).
 * 4. The document stores it as a `LogEntry`, and the simulation performs the parsed actions. To save space, the entry
 *    for a scheduler's call may be a mere `repeat` of an earlier call that differs only in time and offer ids.
 */
import { type Result, err, ok } from '#base/result.ts'
import type { SimTime } from '#base/units.ts'
import type { Action, FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import type { ParseIssue, Scenario } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import { type LogEntry, storedLength } from './actionLog.ts'
import { type DocumentChange, SessionDocument, MAX_ADDED_CHARACTERS } from './sessionDocument.ts'
import { Launches } from './launches.ts'
import { LiveRun } from './run.ts'
import { ExternalFrameworks } from './scheduler/externalFrameworks.ts'

/** Remaining characters below which a session is full even before it has refused an action. */
const MIN_FREE_CHARACTERS = 200

export const SESSION_FULL_MESSAGE = 'this session is as long as it may get; POST /live/reset begins a new one'
const TOO_LARGE_MESSAGE = `the request is too large: a whole session may grow by ${MAX_ADDED_CHARACTERS / 1e6} MB`

/** An action as a program sends it, without `atMs`: it is performed immediately. */
export type ActionRequest = Readonly<Record<string, unknown>> & { readonly do: string }

export interface PerformedAction {
  readonly atMs: SimTime
  /** Index of the action's record in the trace. */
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

/** Extends `LiveRun`, which provides the clock (`now`, `advance`) and the simulation itself (`run`). */
export class Session extends LiveRun {
  readonly startScenario: ScenarioDocument
  readonly launches: Launches = new Launches(this)
  readonly externalFrameworks: ExternalFrameworks = new ExternalFrameworks(this)
  /** Called for each performed action. */
  onAction: (action: Action) => void = () => undefined
  private readonly sessionDocument: SessionDocument
  /** Times of the actions that the scenario already had when this object was created. */
  private readonly plannedTimes: ReadonlySet<number>
  /** Whether an action was refused for lack of space, and none has been accepted since. */
  private hitSizeLimit = false
  /** The requests that `recordImpossible` has recorded, as JSON, so that it can skip their retries. */
  private readonly failedRequests = new Set<string>()

  private constructor(sessionDocument: SessionDocument, scenario: Scenario) {
    super(scenario)
    this.sessionDocument = sessionDocument
    this.startScenario = sessionDocument.start
    this.plannedTimes = new Set(scenario.actions.map(({ atMs }) => atMs))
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

  /** Actions performed since the start. */
  get actions(): readonly Action[] {
    return this.sessionDocument.log.actions
  }

  get changes(): readonly DocumentChange[] {
    return this.sessionDocument.changes
  }

  /** Whether the session refuses changes because of its size. */
  get isFull(): boolean {
    return this.isTraceFull || this.hitSizeLimit || this.sessionDocument.freeCharacters < MIN_FREE_CHARACTERS
  }

  /** The session up to now as a scenario. */
  document(): ScenarioDocument {
    return minimalDocument({ ...this.sessionDocument.document(), untilMs: Math.max(1, this.now) })
  }

  /** Performs an action in the next millisecond. */
  perform(request: ActionRequest): Result<PerformedAction, Refusal> {
    const action = this.stampForNextMs(request)
    // A `repeat` is stored inside the earlier call, so a replay could run it before a planned action of the same time.
    const entry = this.plannedTimes.has(action.atMs) ? { action } : this.sessionDocument.log.entryFor(action)
    // A `repeat` needs no parsing, because the earlier call was valid.
    const parsed = 'repeat' in entry ? ok([action]) : this.parseAction(action)
    if (!parsed.ok) return parsed
    const refusal = this.enforceSizeLimit([entry]) ?? this.refusalIfImpossible(parsed.value)
    if (refusal) return err(refusal)
    this.hitSizeLimit = false
    // The cluster has changed, so a request that fails again is news. A scheduler's calls are too frequent to count.
    if (action.do !== 'call') this.failedRequests.clear()
    return ok(this.commit(action, parsed.value, entry))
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
    this.commit(action, parsed.value)
  }

  /** Checks in advance that all requests are valid and fit together. If they do not fit, the session becomes full. */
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
    if (this.isTraceFull || this.refusalIfImpossible([action])) return
    this.commit(action, [action])
  }

  /**
   * Adds an external framework. It does nothing by itself, so it is added to the scenario as if it had existed from
   * the start.
   */
  addFramework(framework: FrameworkDocument): Result<null, readonly ParseIssue[]> {
    const parsed = this.sessionDocument.parseFramework(framework)
    if (!parsed.ok) return parsed
    this.run.addFramework(parsed.value)
    this.sessionDocument.add({ framework })
    return ok(null)
  }

  /** Runs the events that are still due in the current millisecond, and gives the request the next one as its time. */
  private stampForNextMs(request: ActionRequest): Action {
    this.advance(this.now)
    return { atMs: this.now + 1, ...request } as unknown as Action
  }

  /** Refuses entries that do not fit, and marks the session as full unless the entries themselves are oversized. */
  private enforceSizeLimit(entries: readonly LogEntry[]): Refusal | null {
    if (!this.isTraceFull && this.sessionDocument.fits(entries)) return null
    const wouldFitEmptySession = storedLength(entries) <= MAX_ADDED_CHARACTERS
    if (!wouldFitEmptySession) return { why: 'full', message: TOO_LARGE_MESSAGE }
    this.hitSizeLimit = true
    return { why: 'full', message: SESSION_FULL_MESSAGE }
  }

  private refusalIfImpossible(actions: readonly Action[]): Refusal | null {
    const message = actions.map((action) => this.run.whyNot(action)).find((why) => why !== null)
    return message === undefined ? null : { why: 'impossible', message }
  }

  /** Appends an accepted action to the document as `entry`, and simulates its parsed form. */
  private commit(action: Action, parsed: readonly Action[], entry: LogEntry = { action }): PerformedAction {
    this.sessionDocument.add(entry)
    for (const part of parsed) this.run.append(part)
    const actionRecords: number[] = []
    const stopWatching = this.watch((piece, i) => {
      if (piece.type[i] === RECORD.action) actionRecords.push(piece.first + i)
    })
    this.advance(action.atMs)
    stopWatching()
    this.onAction(action)
    // Scripted actions of the same millisecond come first.
    return { atMs: action.atMs, record: actionRecords.at(-parsed.length) ?? this.records }
  }

  private parseAction(action: Action): Result<readonly Action[], Refusal> {
    const parsed = this.sessionDocument.parseAction(action)
    return parsed.ok ? parsed : err({ why: 'invalid', issues: parsed.error })
  }
}
