/**
 * The scenario document of a live session. It begins as `start`, and every action and external framework is appended to
 * it, up to a size limit that keeps it valid and loadable.
 */
import type { Action, FrameworkDocument, ScenarioDocument } from '#model/scenario/document.ts'
import { MAX_REPEAT_NUMBERS, countRepeatNumbers } from '#model/scenario/repeats.ts'
import { MAX_ACTIONS } from '#model/scenario/table.ts'
import { ActionLog, type LogEntry, entryLength } from './actionLog.ts'

/** Maximum number of characters by which a session may extend its initial document. */
export const MAX_GROWTH = 2_000_000

/** An addition to the session's document. */
export type DocumentChange = LogEntry | { readonly framework: FrameworkDocument }

export class SessionDocument {
  readonly start: ScenarioDocument
  readonly changes: DocumentChange[] = []
  readonly log = new ActionLog()
  readonly frameworks: FrameworkDocument[]
  /** Actions that add agents, to which later actions may refer. */
  readonly addedAgents: Action[]
  /** Characters that may still be added. */
  capacity: number

  constructor(start: ScenarioDocument) {
    const { frameworks, actions = [] } = start
    this.start = start
    this.frameworks = [...frameworks]
    this.addedAgents = actions.filter((action) => action.do === 'addAgent')
    // A number in `repeats` takes at least two characters, so this also keeps their count within its limit.
    this.capacity = Math.min(MAX_GROWTH, 2 * (MAX_REPEAT_NUMBERS - countRepeatNumbers(actions)))
  }

  add(change: DocumentChange): void {
    this.changes.push(change)
    if ('framework' in change) {
      this.frameworks.push(change.framework)
      this.capacity -= JSON.stringify(change.framework).length + 1
      return
    }
    this.log.add(change)
    this.capacity -= entryLength(change)
    if ('action' in change && change.action.do === 'addAgent') this.addedAgents.push(change.action)
  }

  /** Whether the entries fit within the limits. One action per external scheduler is reserved for its disconnection. */
  fits(entries: readonly LogEntry[]): boolean {
    const added = entries.filter((entry) => 'action' in entry).length
    const reserved = this.frameworks.filter(({ kind }) => kind === 'external').length
    const count = (this.start.actions?.length ?? 0) + this.log.actions.length + added + reserved
    return (
      (added === 0 || count <= MAX_ACTIONS) && entries.reduce((sum, one) => sum + entryLength(one), 0) <= this.capacity
    )
  }

  document(): ScenarioDocument {
    const actions = [...(this.start.actions ?? []), ...this.log.actions].sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0))
    return { ...this.start, frameworks: this.frameworks, actions }
  }
}
