/**
 * Warns about a scenario's actions that did nothing: they were impossible at their time, or got an HTTP error. Also
 * warns of upgrades that a real Marathon would resume differently, and of a run that stops early.
 *
 * We find them in the trace, the recording of the run. It has one array per field, so `trace.type[i]` is the type of
 * record `i`. Each record names the ordinal (index) of its `cause`, which links an action to its response:
 *
 *     action `scaleApp`  <-  the client sends PUT  <-  PUT is delivered  <-  Marathon sends 409
 */
import { type Fields, sameJson } from '#base/json.ts'
import { whyImpossibleAt } from '../errors/refusal.ts'
import type { Action, ScenarioDocument } from '../scenario/document.ts'
import type { TraceChunk } from '../trace/chunk.ts'
import { TracePiece } from '../trace/piece.ts'
import type { RecordColumns } from '../trace/readable.ts'
import { stoppedAtBudgetMs } from '../trace/recordBudget.ts'
import { RECORD } from '../trace/records.ts'
import { ResumedUpgrades } from './resumedUpgrades.ts'
import { warning, type Warning } from './warning.ts'

const CLIENT = 'client'
/** Marathon exits when it loses its master, and its supervisor restarts it. */
const RESTARTS: readonly unknown[] = ['restartScheduler', 'restartMaster']

const pathOfAction = (index: number): string => (index < 0 ? '/actions' : `/actions/${index}`)

interface PerformedAction {
  readonly atMs: number
  /** The action's fields as the trace has them, such as `{ do: 'crashAgent', agent: 'a' }`. */
  readonly fields: Fields
}

export class RunWarnings {
  readonly found: Warning[] = []
  readonly #actions: readonly Action[]
  /** The trace's string table, which each chunk extends. */
  readonly #strings: string[] = []
  /** The actions that await a response, by the ordinal of the latest record in their chain of causes. */
  readonly #awaitingResponse = new Map<number, PerformedAction>()
  /** Indexes of the actions that have a warning. */
  readonly #reported = new Set<number>()
  readonly #resumedUpgrades: ResumedUpgrades
  /** The latest action that has started a scheduler or the master again. */
  #lastRestart: PerformedAction | null = null

  constructor(document: ScenarioDocument) {
    this.#actions = document.actions ?? []
    this.#resumedUpgrades = new ResumedUpgrades(document)
  }

  /** Reads the next chunk of a trace that is streamed. The caller must pass all chunks, in order. */
  addChunk(chunk: TraceChunk): void {
    for (const text of chunk.strings) this.#strings.push(text)
    const isLastChunk = chunk.type[chunk.count - 1] === RECORD.halted
    const isWatching = this.#awaitingResponse.size > 0 || this.#resumedUpgrades.isWatching
    if (isWatching || isLastChunk || chunk.type.includes(RECORD.action))
      this.addRecords(new TracePiece(chunk, this.#strings), chunk.first, chunk.count)
  }

  /** Reads `count` records. `first` is the ordinal of the first one in the run, and thus 0 for a whole trace. */
  addRecords(trace: RecordColumns, first: number, count: number): this {
    for (let i = 0; i < count; i += 1) {
      const type = trace.type[i]
      if (type === RECORD.action) this.#readAction(trace, i, first + i)
      else if (type === RECORD.state && this.#resumedUpgrades.isWatching) this.#readState(trace, i)
      else if (this.#awaitingResponse.size > 0 && (type === RECORD.sent || type === RECORD.delivered))
        this.#readMessage(trace, i, first + i)
    }
    const stoppedAtMs = stoppedAtBudgetMs(trace, count)
    if (stoppedAtMs !== null) this.found.push(warning('stoppedEarly', '/untilMs', { at: stoppedAtMs / 1000 }))
    return this
  }

  #readState(trace: RecordColumns, i: number): void {
    const id = this.#resumedUpgrades.read(trace, i)
    if (id === null) return
    const index = this.#lastRestart ? this.#indexOf(this.#lastRestart) : -1
    this.found.push(warning('upgradeFailover', pathOfAction(index), { id }))
  }

  #readAction(trace: RecordColumns, i: number, ordinal: number): void {
    const performed: PerformedAction = { atMs: trace.at[i] ?? 0, fields: JSON.parse(trace.bodyText(i)) }
    const refusal = whyImpossibleAt(trace, i) // Why the simulator could not perform the action.
    const maySendRequest = 'framework' in performed.fields // The client sends HTTP requests only to frameworks.
    if (refusal) this.found.push({ ...this.#warningFor('didNothing', performed), refusal })
    else if (maySendRequest) this.#awaitingResponse.set(ordinal, performed)
    if (refusal || !RESTARTS.includes(performed.fields['do'])) return
    this.#lastRestart = performed
    if (performed.fields['forgets'] === true) this.#resumedUpgrades.forget()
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

  #indexOf({ atMs, fields }: PerformedAction): number {
    // The trace does not store an action's index in the scenario, so we search for an action with the same time and
    // fields. The field `impossible` is left out, because only the trace has it.
    const scenarioFields = Object.entries(fields).filter(([key]) => key !== 'impossible')
    return this.#actions.findIndex(
      (action, n) =>
        (action.atMs ?? 0) === atMs &&
        !this.#reported.has(n) &&
        scenarioFields.every(([key, value]) => sameJson(action[key], value)),
    )
  }

  #warningFor(code: Warning['code'], performed: PerformedAction, params: Warning['params'] = {}): Warning {
    const index = this.#indexOf(performed)
    this.#reported.add(index)
    const action = String(performed.fields['do'])
    return warning(code, pathOfAction(index), { action, at: performed.atMs / 1000, ...params })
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
