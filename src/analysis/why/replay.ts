/**
 * Simulates edited scenario documents for the search for fixes. Until an edit takes effect, its run equals the original
 * one, so it resumes from a checkpoint taken just before the first difference.
 */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { TraceStore } from '#model/trace/store.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { marathonView } from '#sim/components/marathon/answers/view.ts'
import type { Focus } from '#sim/kernel/definition.ts'
import { Run, type Checkpoint } from '#sim/kernel/run.ts'
import { startRun } from '#sim/simulate.ts'

/** Shared by all runs of a search: the count of simulated events, and the app to which series are restricted. */
export interface SearchMeter {
  events: number
  readonly focus: Focus | null
}

/** A run that has been looked at up to a moment, with a checkpoint just before it. */
export interface RunAtQuestion {
  readonly replay: Replay
  readonly before: Checkpoint
}

/** Source of the runs of a search. */
export interface TestRuns {
  readonly meter: SearchMeter
  unchanged(): Replay
  /** Null if the document is invalid. */
  changed(document: ScenarioDocument): Replay | null
}

/** A run and its trace, which grows with each `advance`. */
export class Replay {
  readonly trace: TraceStore
  readonly scenario: Scenario
  private readonly run: Run
  /** Events of this run alone. */
  events = 0
  readonly meter: SearchMeter

  constructor(run: Run, trace: TraceStore, scenario: Scenario, meter: SearchMeter) {
    this.run = run
    this.trace = trace
    this.scenario = scenario
    this.meter = meter
  }

  /** A run from the start; the search needs no bodies of messages. Null: the document cannot be read. */
  static from(document: ScenarioDocument, untilMs: number, meter: SearchMeter, bodies = false): Replay | null {
    const scenario = scenarioOf(document, untilMs)
    return scenario && new Replay(startRun(scenario, { bodies, focus: meter.focus }), new TraceStore(), scenario, meter)
  }

  /** A run from the start with the series of all apps, and without bodies of messages. */
  static of(scenario: Scenario): Replay {
    return new Replay(startRun(scenario, { bodies: false }), new TraceStore(), scenario, { events: 0, focus: null })
  }

  /** Runs up to the time of the question, `atMs`, and records all series and message bodies. */
  static *upTo(document: ScenarioDocument, atMs: number, untilMs: number): Generator<void, RunAtQuestion | null> {
    const replay = Replay.from(document, untilMs, { events: 0, focus: null }, true)
    if (!replay) return null
    yield* replay.advance(atMs - 1)
    const before = replay.checkpoint()
    yield* replay.advance(atMs)
    return { replay, before }
  }

  /** Advances to a virtual time, one slice per step. Returns false at the end of the run. */
  *advance(untilMs: number): Generator<void, boolean> {
    let goesOn = true
    for (let usedWholeStep = true; usedWholeStep && goesOn; yield) {
      const before = this.run.events
      goesOn = this.run.advance({ untilMs, events: EVENTS_PER_STEP })
      usedWholeStep = this.run.events - before === EVENTS_PER_STEP
      this.events += this.run.events - before
      this.meter.events += this.run.events - before
      this.trace.append(this.run.takeChunk())
    }
    return goesOn
  }

  /** Checkpoint from which another run can resume; the trace contains everything before it. */
  checkpoint(): Checkpoint {
    return this.run.checkpoint()
  }

  /** A run that continues from here with other future actions. This one must not advance while it is in use. */
  fork(scenario: Scenario, meter: SearchMeter): Replay {
    const run = this.run.fork(scenario, { bodies: false, focus: meter.focus })
    return new Replay(run, this.trace.fork(this.trace.count), scenario, meter)
  }

  /** Number of instances that a Marathon wants of an app now; null if none leads, or it has no such app. */
  wanted(framework: string, app: string): number | null {
    return marathonView(this.run.view(), framework)?.data.store.apps.get(app)?.app.instances ?? null
  }

  get strings(): readonly string[] {
    return this.run.strings
  }
}

const EVENTS_PER_STEP = 2000
/** Maximum number of checkpoints, each of which is a copy of the world. */
const MAX_CHECKPOINTS = 6

/**
 * Runs the document itself and takes a checkpoint just before the first difference of each changed document, or
 * before `atMs` if that is earlier. `begun` is a run of the document up to `atMs`, if there is one. Null if the
 * document is invalid.
 */
export function* prepareTestRuns(
  document: ScenarioDocument,
  changed: readonly ScenarioDocument[],
  atMs: number,
  untilMs: number,
  begun: RunAtQuestion | null = null,
  focus: Focus | null = null,
): Generator<void, TestRuns | null> {
  const meter = { events: 0, focus }
  const divergenceTimes = new Set(changed.map((one) => Math.min(identicalUntilMs(document, one), atMs)))
  const times = [...divergenceTimes].filter((time) => time > 0).sort((a, b) => a - b)
  const reused = times.every((time) => time === atMs) ? begun : null
  const base = reused?.replay ?? Replay.from(document, untilMs, meter)
  if (!base) return null
  const checkpoints = reused ? [reused.before] : []
  for (const time of reused ? [] : times.slice(-MAX_CHECKPOINTS)) {
    if (!(yield* base.advance(time - 1))) break
    checkpoints.push(base.checkpoint())
  }

  /** Resumes from the last checkpoint before the first difference, or runs from the start. */
  const resumed = (other: ScenarioDocument): Replay | null => {
    const divergesAtMs = identicalUntilMs(document, other)
    const last = checkpoints.findLast(({ at }) => at < divergesAtMs)
    if (!last) return Replay.from(other, untilMs, meter)
    const scenario = scenarioOf(other, untilMs)
    if (!scenario) return null
    const run = Run.resume(scenario, CLUSTER, last, base.strings, { bodies: false, focus })
    return new Replay(run, base.trace.fork(last.records, last.strings), scenario, meter)
  }
  return { meter, unchanged: () => base, changed: resumed }
}

function scenarioOf(document: ScenarioDocument, untilMs: number): Scenario | null {
  const parsed = parseScenario({ ...document, untilMs })
  return parsed.ok ? parsed.value : null
}
