/** The package as a library: `import { simulate } from 'mesoscope'`. Its exports are stable (docs/library.md). */
import { escapeControls } from '#base/controls.ts'
import { parseOrUndefined } from '#base/json.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { warningText } from '#content/locales/warningText.ts'
import { type Timeline, timelineOf } from '#facts/waits/timeline.ts'
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import { mergeWarnings, RunWarnings } from '#model/warnings/run.ts'
import { attributeFlagWarnings } from '#model/warnings/attributes.ts'
import { scenarioWarnings } from '#model/warnings/scenario.ts'
import type { Warning } from '#model/warnings/warning.ts'
import { BUILT_IN } from '#content/scenarios/index.ts'
import { redactForSharing, redactPosition } from '#content/scenarios/redaction.ts'
import { jsonLine, recordAt } from '#model/trace/decode.ts'
import { encodeLink } from '#model/link/encode.ts'
import { positionOf } from '#model/link/moment.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario, readScenario } from '#model/scenario/parse.ts'
import type { ParseIssue, Scenario } from '#model/scenario/types.ts'
import { RECORD_TYPES, type RecordType, type TraceRecord } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ChapterRecord } from '#narration/chapters/summary.ts'
import { traceText } from '#narration/text/text.ts'
import { simulate as runWhole } from '#sim/simulate.ts'
import { appSubject, explainWithFixes, publicAnswer, isKnown, unknownSubject } from '#analysis/why/explainWithFixes.ts'
import { deflate } from './deflate.ts'
import { chaptersOf } from './overviewText.ts'
import { checkChoice, checkOptions, formatArg, unwrapDefaultExport } from './libraryArguments.ts'

export type { ScenarioDocument } from '#model/scenario/document.ts'
export type { ChapterRecord, RowRecord } from '#narration/chapters/summary.ts'
export type { Timeline } from '#facts/waits/timeline.ts'
export type { ParseIssue } from '#model/scenario/types.ts'
export type * from '#model/trace/records.ts'

/** Thrown for an invalid scenario. Each issue has the path of its value in the document. */
export class ScenarioError extends Error {
  readonly issues: readonly ParseIssue[]

  constructor(issues: readonly ParseIssue[]) {
    super(issues.map(({ path, message }) => escapeControls(`${path}: ${message}`)).join('\n'))
    this.name = 'ScenarioError'
    this.issues = issues
  }
}

export interface SimulateOptions {
  /** Replaces the scenario's seed. */
  readonly seed?: number
  /** End of the run in virtual ms; default: the scenario's own end, or 60,000. */
  readonly untilMs?: number
}

/** A part of the scenario that had no effect. */
export interface ScenarioWarning {
  /** Kind of the warning, such as `afterEnd` or `didNothing`. */
  readonly code: string
  /** JSON pointer into the scenario. */
  readonly path: string
  readonly message: string
}

/**
 * A scenario imported from a JSON file, whose `version` TypeScript widens to `number`. It is checked when it runs. A
 * scenario that is written in place has the literal 1, and is checked as a `ScenarioDocument`.
 */
export type ImportedScenario<V extends number> = {
  readonly version: V
  readonly agents: readonly object[]
  readonly frameworks: readonly object[]
} & (number extends V ? unknown : never)

/** Reason why an app waits: the JSON of `mesoscope explain`. */
export type Explanation = ReturnType<typeof publicAnswer<ReturnType<typeof explainWithFixes<{ readonly app: string }>>>>

function parseOrThrow(document: unknown): Scenario {
  const scenario = parseScenario(document)
  if (!scenario.ok) throw new ScenarioError(scenario.error)
  return scenario.value
}

type RecordOf<T extends RecordType> = Extract<TraceRecord, { readonly type: T }>

/** A finished run that can be queried. The same scenario gives the same records on every machine. */
export class Simulation {
  /** The scenario that was run, with the options' seed and end. */
  readonly scenario: ScenarioDocument
  private readonly trace: TraceStore
  private readonly inputWarnings: readonly Warning[]
  private cachedRecords: readonly TraceRecord[] | null = null

  /** Use `simulate`. */
  constructor(scenario: ScenarioDocument, trace: TraceStore, inputWarnings: readonly Warning[] = []) {
    this.inputWarnings = inputWarnings
    this.scenario = scenario
    this.trace = trace
  }

  /** Keys without effect, apps that Marathon refused, and actions that did nothing. A test should expect none. */
  get warnings(): readonly ScenarioWarning[] {
    const { scenario, trace } = this
    const ofScenario = scenarioWarnings(scenario, parseOrThrow(scenario), scenario.untilMs ?? DEFAULT_END_MS)
    const text = warningText(wordsFor('en', 'warnings'))
    const all = mergeWarnings(
      [...this.inputWarnings, ...ofScenario],
      new RunWarnings(scenario).addRecords(trace, 0, trace.count).found,
    )
    return all.map((warning) => ({ code: warning.code, path: warning.path, message: escapeControls(text(warning)) }))
  }

  /** Number of records. */
  get count(): number {
    return this.trace.count
  }

  /** Virtual time of the last record, in ms. */
  get endMs(): number {
    return this.trace.at[this.trace.count - 1] ?? 0
  }

  /** All records in order, created at the first access. For a large run `record` and `ofType` need less memory. */
  get records(): readonly TraceRecord[] {
    this.cachedRecords ??= Array.from({ length: this.count }, (_, i) => recordAt(this.trace, i))
    return this.cachedRecords
  }

  /** One record by its ordinal `i`. */
  record(i: number): TraceRecord {
    if (!Number.isInteger(i) || i < 0 || i >= this.count)
      throw new RangeError(`there is no record ${formatArg(i)}; the run has ${this.count}`)
    return recordAt(this.trace, i)
  }

  /** The records of one type, in order. */
  ofType<T extends RecordType>(type: T): readonly RecordOf<T>[] {
    checkChoice('type of record', type, RECORD_TYPES)
    const found: RecordOf<T>[] = []
    for (let i = 0; i < this.count; i += 1)
      if (this.trace.typeOf(i) === type) found.push(recordAt(this.trace, i) as RecordOf<T>)
    return found
  }

  /**
   * Explains why an app waits at a moment (default: the end of the run), with changes that would launch it. Throws a
   * `RangeError` for an app that the scenario never has.
   */
  explain(app: string, options: { readonly atMs?: number } = {}): Explanation {
    if (typeof app !== 'string') throw new TypeError(`app: expected the id of an app, found ${formatArg(app)}`)
    checkOptions(options, ['atMs'])
    const { atMs = this.endMs } = options
    if (!(atMs >= 0 && atMs <= this.endMs)) throw new RangeError(`atMs: the run goes from 0 to ${this.endMs}`)
    const { trace } = this
    const subject = appSubject(app, this.scenario)
    if (!isKnown(subject, this.scenario, trace))
      throw new RangeError(unknownSubject(subject, this.scenario, trace, formatArg))
    const moment = { trace, scenario: parseOrThrow(this.scenario), ordinal: trace.ordinalAt(atMs), at: atMs }
    return publicAnswer(explainWithFixes(this.scenario, moment, subject))
  }

  /** What happened, one chapter for each cause and its outcome: the JSON of `mesoscope run --format chapters`. */
  chapters(): readonly ChapterRecord[] {
    return chaptersOf(this.trace, parseOrThrow(this.scenario))
  }

  /** Every task's states and every outage over time: the JSON of `mesoscope run --format timeline`. */
  timeline(): Timeline {
    return timelineOf({ trace: this.trace, scenario: parseOrThrow(this.scenario) })
  }

  /** The trace as text with one line per record. */
  text(): string {
    return traceText(this.trace, { ordinals: true })
  }

  /** The trace as JSON lines: the output of `mesoscope run --format jsonl`. */
  jsonl(): string {
    return Array.from({ length: this.count }, (_, i) => `${jsonLine(this.trace, i)}\n`).join('')
  }

  /**
   * The fragment that opens the page with this run, at record `i` if given. Values that can hold secrets are replaced,
   * unless `redact` is false.
   */
  async link(i?: number, options: { readonly redact?: boolean } = {}): Promise<string> {
    checkOptions(options, ['redact'], 'boolean')
    const document = options.redact === false ? this.scenario : redactForSharing(this.scenario).document
    const position =
      i === undefined ? null : redactPosition(positionOf(this.trace, this.record(i).i), this.scenario, document)
    const link = await encodeLink({ document, position }, deflate)
    if (!link.ok) throw new RangeError(link.error.message)
    return link.value
  }
}

function documentOf(scenario: unknown): ScenarioDocument {
  const isNonJsonText = typeof scenario === 'string' && !/^\s*[{[]/.test(scenario)
  if (isNonJsonText) {
    const found = BUILT_IN.find(({ id }) => id === scenario)
    if (found) return found.document
    if (scenario.includes('#/')) throw new RangeError('this is a link; `mesoscope import LINK` prints its scenario')
    throw new RangeError(`${formatArg(scenario)}: there is no such built-in scenario; \`builtIn\` lists them`)
  }
  const read = readScenario(unwrapDefaultExport(scenario))
  if (!read.ok) throw new ScenarioError(read.error)
  return read.value.document
}

/** Ids of the built-in scenarios. */
export const builtIn: readonly string[] = BUILT_IN.map(({ id }) => id)

/**
 * Runs a scenario to its end. Accepts a document, its JSON text or the id of a built-in one; throws a `ScenarioError`
 * if the document is invalid.
 */
export function simulate<V extends number = 1>(
  scenario: ScenarioDocument | ImportedScenario<V> | string,
  options: SimulateOptions = {},
): Simulation {
  checkOptions(options, ['seed', 'untilMs'])
  const given = documentOf(scenario)
  const untilMs = options.untilMs ?? given.untilMs ?? DEFAULT_END_MS
  const document = { ...given, untilMs, ...(options.seed === undefined ? {} : { seed: options.seed }) }
  const written = typeof scenario === 'string' ? parseOrUndefined(scenario.trim()) : unwrapDefaultExport(scenario)
  return new Simulation(document, runWhole(parseOrThrow(document)).trace, attributeFlagWarnings(written))
}
