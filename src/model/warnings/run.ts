/**
 * Warns of the actions of a run that did nothing: they were impossible at their time, or got an HTTP error. To find the
 * response to an action, we follow each trace record's `cause`: action, request sent, delivered, response sent.
 */
import { type Fields, sameJson } from '#base/json.ts'
import { refusalAt } from '../errors/refusal.ts'
import type { Action, ScenarioDocument } from '../scenario/document.ts'
import type { TraceChunk } from '../trace/chunk.ts'
import { TracePiece } from '../trace/piece.ts'
import type { RecordColumns } from '../trace/readable.ts'
import { RECORD } from '../trace/records.ts'
import { warning, type Warning } from './warning.ts'

const CLIENT = 'client'

interface PerformedAction {
  readonly atMs: number
  /** The action as the trace has it. */
  readonly record: Fields
}

export class RunWarnings {
  readonly found: Warning[] = []
  readonly #actions: readonly Action[]
  /** The trace's string table, which each chunk extends. */
  readonly #strings: string[] = []
  /** The actions that await a response, by the ordinal (index in the trace) of the latest record that each caused. */
  readonly #awaitingResponse = new Map<number, PerformedAction>()
  /** Indexes of the actions that have a warning. */
  readonly #reported = new Set<number>()

  constructor({ actions = [] }: ScenarioDocument) {
    this.#actions = actions
  }

  /** Reads a chunk. Chunks must be passed in the order of the trace, from the first on. */
  addChunk(chunk: TraceChunk): void {
    for (const text of chunk.strings) this.#strings.push(text)
    if (this.#awaitingResponse.size > 0 || chunk.type.includes(RECORD.action))
      this.add(new TracePiece(chunk, this.#strings), chunk.first, chunk.count)
  }

  /** Reads `count` records. `trace` may be a piece of the run, whose record `i` has the ordinal `first + i`. */
  add(trace: RecordColumns, first: number, count: number): this {
    for (let i = 0; i < count; i += 1) {
      const type = trace.type[i]
      if (type === RECORD.action) this.#readAction(trace, i, first + i)
      else if (this.#awaitingResponse.size > 0 && (type === RECORD.sent || type === RECORD.delivered))
        this.#readMessage(trace, i, first + i)
    }
    return this
  }

  #readAction(trace: RecordColumns, i: number, ordinal: number): void {
    const performed: PerformedAction = { atMs: trace.at[i] ?? 0, record: JSON.parse(trace.bodyText(i)) }
    const refusal = refusalAt(trace, i)
    if (refusal) this.found.push({ ...this.#warningFor('didNothing', performed), refusal })
    else if ('framework' in performed.record) this.#awaitingResponse.set(ordinal, performed)
  }

  #readMessage(trace: RecordColumns, i: number, ordinal: number): void {
    const cause = trace.cause[i] ?? -1
    const performed = this.#awaitingResponse.get(cause)
    if (!performed) return
    const name = trace.nameAt(i)
    if (trace.fromAt(i) === CLIENT) {
      // The request was sent or delivered. The next record in the chain names this one as its cause.
      this.#awaitingResponse.delete(cause)
      this.#awaitingResponse.set(ordinal, performed)
    } else if (trace.toAt(i) === CLIENT && /^\d{3}$/.test(name)) {
      // The response, which is named by its HTTP status.
      this.#awaitingResponse.delete(cause)
      if (Number(name) >= 400) this.found.push(this.#warningFor('requestRefused', performed, { status: name }))
    }
  }

  #warningFor(code: Warning['code'], { atMs, record }: PerformedAction, params: Warning['params'] = {}): Warning {
    // Finds the scenario's action by the record's keys: a record omits defaults, and may add `impossible`.
    const index = this.#actions.findIndex(
      (action, n) =>
        (action.atMs ?? 0) === atMs &&
        !this.#reported.has(n) &&
        Object.entries(record).every(([key, value]) => key === 'impossible' || sameJson(action[key], value)),
    )
    this.#reported.add(index)
    const path = index < 0 ? '/actions' : `/actions/${index}`
    return warning(code, path, { action: String(record['do']), at: atMs / 1000, ...params })
  }
}

/** Merges a scenario's warnings with those of its run, omitting the HTTP error for an app already reported invalid. */
export function mergeWarnings(ofScenario: readonly Warning[], ofRun: readonly Warning[]): readonly Warning[] {
  // Dropping the last key turns `/actions/3/app` into the path of its action.
  const invalid = new Set(
    ofScenario.flatMap(({ code, path }) => (code === 'appRefused' ? [path.replace(/\/\w+$/, '')] : [])),
  )
  return [...ofScenario, ...ofRun.filter(({ code, path }) => code !== 'requestRefused' || !invalid.has(path))]
}
