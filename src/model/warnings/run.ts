/**
 * Warns of the actions of a run that did nothing: they were impossible at their time, or got an HTTP error. To find the
 * response to an action, we follow each trace record's `cause`: action, request sent, delivered, response sent.
 */
import { sameJson } from '#base/json.ts'
import { type ActionRefusal, refusalAt } from '../errors/refusal.ts'
import type { Action, ScenarioDocument } from '../scenario/document.ts'
import type { TraceChunk } from '../trace/chunk.ts'
import { TracePiece } from '../trace/piece.ts'
import type { RecordColumns } from '../trace/readable.ts'
import { RECORD } from '../trace/records.ts'
import { warning, type Warning } from './warning.ts'

const CLIENT = 'client'

interface PerformedAction {
  readonly atMs: number
  /** The action's record, as JSON. */
  readonly body: string
}

export class RunWarnings {
  readonly found: Warning[] = []
  readonly #actions: readonly Action[]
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

  /** Reads `count` records; `first` is the ordinal of the first. */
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
    const performed = { atMs: trace.at[i] ?? 0, body: trace.bodyText(i) }
    const { framework } = JSON.parse(performed.body) as { framework?: string }
    const refusal = refusalAt(trace, i)
    if (refusal) this.#report('didNothing', performed, {}, refusal)
    else if (framework !== undefined) this.#awaitingResponse.set(ordinal, performed)
  }

  #readMessage(trace: RecordColumns, i: number, ordinal: number): void {
    const cause = trace.cause[i] ?? -1
    const performed = this.#awaitingResponse.get(cause)
    if (!performed) return
    const isRequest = trace.fromAt(i) === CLIENT
    const name = trace.nameAt(i)
    const isAnswer = trace.toAt(i) === CLIENT && /^\d{3}$/.test(name) // A response is named by its HTTP status.
    if (isRequest || isAnswer) this.#awaitingResponse.delete(cause)
    if (isRequest) this.#awaitingResponse.set(ordinal, performed)
    else if (isAnswer && Number(name) >= 400) this.#report('requestRefused', performed, { status: name })
  }

  #report(
    code: Warning['code'],
    { atMs, body }: PerformedAction,
    params: Warning['params'],
    refusal?: ActionRefusal,
  ): void {
    const record = JSON.parse(body) as Readonly<Record<string, unknown>>
    // Finds the scenario's action by the record's keys: a record omits defaults, and may add `impossible`.
    const index = this.#actions.findIndex(
      (action, n) =>
        (action.atMs ?? 0) === atMs &&
        !this.#reported.has(n) &&
        Object.entries(record).every(([key, value]) => key === 'impossible' || sameJson(action[key], value)),
    )
    this.#reported.add(index)
    const path = index < 0 ? '/actions' : `/actions/${index}`
    const found = warning(code, path, { action: String(record['do']), at: atMs / 1000, ...params })
    this.found.push(refusal ? { ...found, refusal } : found)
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
