/**
 * The scenario document from which a live session can be replayed. It begins as `start`, and every action and external
 * framework is appended to it, up to a size limit that keeps it valid and loadable.
 *
 * Schedulers send thousands of similar calls. To save space, the `ActionLog` stores a repeated call as a few numbers in
 * the `repeats` of the first one. So a `LogEntry` is either a whole `{ action }` or such a `{ repeat }`.
 */
import { must } from '#base/assert.ts'
import { type Result, err, ok } from '#base/result.ts'
import type { Action, FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { MAX_REPEAT_NUMBERS, countRepeatNumbers } from '#model/scenario/repeats.ts'
import { MAX_ACTIONS } from '#model/scenario/table.ts'
import type { ParseIssue, Scenario } from '#model/scenario/types.ts'
import { ActionLog, type LogEntry, storedLength } from './actionLog.ts'

/** Maximum number of characters by which a session may extend its initial document. */
export const MAX_ADDED_CHARACTERS = 2_000_000

export type DocumentChange = LogEntry | { readonly framework: FrameworkDocument }

export class SessionDocument {
  readonly start: ScenarioDocument
  /** All additions in order, for saving and resuming the session. */
  readonly changes: DocumentChange[] = []
  readonly log = new ActionLog()
  private readonly frameworks: FrameworkDocument[]
  /** Actions that add agents, to which later actions may refer. */
  private readonly addedAgents: Action[]
  freeCharacters: number

  constructor(start: ScenarioDocument) {
    const { frameworks, actions = [] } = start
    this.start = start
    this.frameworks = [...frameworks]
    this.addedAgents = actions.filter((action) => action.do === 'addAgent')
    // The parser also limits how many numbers all `repeats` hold. Each number takes at least a digit and a comma, so
    // allowing two characters for each remaining number enforces that limit too.
    const remainingNumbers = MAX_REPEAT_NUMBERS - countRepeatNumbers(actions)
    this.freeCharacters = Math.min(MAX_ADDED_CHARACTERS, 2 * remainingNumbers)
  }

  add(change: DocumentChange): void {
    this.changes.push(change)
    if ('framework' in change) {
      this.frameworks.push(change.framework)
      this.freeCharacters -= JSON.stringify(change.framework).length + ','.length
      return
    }
    this.log.add(change)
    this.freeCharacters -= storedLength([change])
    if ('action' in change && change.action.do === 'addAgent') this.addedAgents.push(change.action)
  }

  /** Whether the entries fit within the limits. One action per external scheduler is reserved for its disconnection. */
  fits(entries: readonly LogEntry[]): boolean {
    const added = entries.filter((entry) => 'action' in entry).length
    const reserved = this.frameworks.filter(({ kind }) => kind === 'external').length
    const count = (this.start.actions?.length ?? 0) + this.log.actions.length + added + reserved
    return (added === 0 || count <= MAX_ACTIONS) && storedLength(entries) <= this.freeCharacters
  }

  /** Validates a new framework by parsing a scenario that contains it. */
  parseFramework(framework: FrameworkDocument): Result<Scenario['frameworks'][number], readonly ParseIssue[]> {
    const frameworks = [...this.frameworks, framework]
    const parsed = readScenario({ ...this.start, frameworks, actions: this.addedAgents })
    return parsed.ok ? ok(must(parsed.value.scenario.frameworks.at(-1), 'the framework was read')) : parsed
  }

  /**
   * Validates a new action by parsing a scenario that contains it. The paths of issues are relative to the action.
   * Returns a list, because an `addAgent` with a count expands to several actions.
   */
  parseAction(action: Action): Result<readonly Action[], readonly ParseIssue[]> {
    if ('repeats' in action) return err([{ path: '/repeats', message: 'a live cluster takes one call at a time' }])
    // The parser sorts the actions, so we find the new one again by its time, and leave out others with that time.
    const others = this.addedAgents.filter(({ atMs }) => atMs !== action.atMs)
    const parsed = readScenario({ ...this.start, frameworks: this.frameworks, actions: [...others, action] })
    if (parsed.ok) return ok(parsed.value.scenario.actions.filter(({ atMs }) => atMs === action.atMs))
    const pathPrefix = `/actions/${others.length}`
    return err(parsed.error.map(({ path, message }) => ({ path: path.replace(pathPrefix, '') || '/', message })))
  }

  document(): ScenarioDocument {
    const actions = [...(this.start.actions ?? []), ...this.log.actions].sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0))
    return { ...this.start, frameworks: this.frameworks, actions }
  }
}
