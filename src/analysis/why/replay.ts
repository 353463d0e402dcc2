/** A simulation that can be advanced in steps, forked and resumed, for every question that needs a further run. */
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { TraceStore } from '#model/trace/store.ts'
import { CLUSTER } from '#sim/components/index.ts'
import type { Focus } from '#sim/kernel/definition.ts'
import { Run, type Checkpoint } from '#sim/kernel/run.ts'
import { startRun } from '#sim/simulate.ts'

const EVENTS_PER_STEP = 2000

/** Counts the simulated events of all runs that share it, for the budget of a search. */
export interface EventMeter {
  events: number
}

interface ReplayOptions {
  readonly meter?: EventMeter
  /** Restricts the recorded states of apps to one app, which is faster. */
  readonly focus?: Focus | null
  /** Whether to record the bodies of messages; by default not. */
  readonly bodies?: boolean
  /** The run halts at this many records; by default at the kernel's limit. */
  readonly maxRecords?: number
  /** Receives each part of the trace, so that the page can read the run too. */
  readonly onChunk?: (chunk: TraceChunk) => void
}

/** A run up to the moment that the user asks about (the question). */
export interface RunAtQuestion {
  readonly replay: Replay
  /** 1 ms earlier, so that a run that resumes from it can still add an action at the time of the question. */
  readonly before: Checkpoint
}

/** A run and its trace, which grows with each `advance`. */
export class Replay {
  readonly trace: TraceStore
  readonly scenario: Scenario
  private readonly run: Run
  /** Number of events that this run alone has simulated. */
  events = 0
  /** The virtual time up to which `advance` has simulated this run. */
  reachedMs = 0
  readonly meter: EventMeter
  readonly focus: Focus | null
  private readonly onChunk: ReplayOptions['onChunk']

  private constructor(run: Run, trace: TraceStore, scenario: Scenario, { meter, focus, onChunk }: ReplayOptions) {
    this.run = run
    this.trace = trace
    this.scenario = scenario
    this.meter = meter ?? { events: 0 }
    this.focus = focus ?? null
    this.onChunk = onChunk
  }

  /** A run at time 0. */
  static start(scenario: Scenario, options: ReplayOptions = {}): Replay {
    return new Replay(startRun(scenario, recordingOptionsOf(options)), new TraceStore(), scenario, options)
  }

  /** Runs a document up to the question. It can later go on to `untilMs`. Null if the document is invalid. */
  static *runToQuestion(
    document: ScenarioDocument,
    questionMs: number,
    untilMs: number,
  ): Generator<void, RunAtQuestion | null> {
    const scenario = scenarioOf(document, untilMs)
    if (!scenario) return null
    const replay = Replay.start(scenario, { bodies: true })
    yield* replay.advance(questionMs - 1)
    const before = replay.checkpoint()
    yield* replay.advance(questionMs)
    return { replay, before }
  }

  /** Advances to a virtual time, and yields after each step to keep the caller responsive. False at the run's end. */
  *advance(untilMs: number, eventsPerStep = EVENTS_PER_STEP): Generator<void, boolean> {
    for (;;) {
      const eventsBefore = this.run.events
      const canContinue = this.run.advance({ untilMs, events: eventsPerStep })
      const eventCount = this.run.events - eventsBefore
      this.events += eventCount
      this.meter.events += eventCount
      const chunk = this.run.takeChunk()
      this.trace.append(chunk)
      this.onChunk?.(chunk)
      const isStepFull = eventCount === eventsPerStep // If not, no event is left before `untilMs`.
      const lastRecordMs = this.trace.at[this.trace.count - 1] ?? 0
      const endMs = isStepFull || this.hasTooManyRecords ? lastRecordMs : (this.scenario.untilMs ?? Infinity)
      this.reachedMs = Math.max(this.reachedMs, Math.min(untilMs, endMs))
      yield
      if (!canContinue || !isStepFull) return canContinue
    }
  }

  /** Whether the run has halted at `maxRecords`. */
  get hasTooManyRecords(): boolean {
    return this.run.halted === 'budget'
  }

  momentAt(at: number): TraceMoment {
    return { trace: this.trace, scenario: this.scenario, ordinal: this.trace.ordinalAt(at), at }
  }

  /** Checkpoint from which another run can resume; the trace contains everything before it. */
  checkpoint(): Checkpoint {
    return this.run.checkpoint()
  }

  /** A run that continues from here with other future actions. This run must not advance while the fork is used. */
  fork(scenario: Scenario, options: ReplayOptions): Replay {
    const run = this.run.fork(scenario, recordingOptionsOf(options))
    return new Replay(run, this.trace.fork(this.trace.count), scenario, options)
  }

  /** A run of an edited scenario that continues from an earlier checkpoint, with this run's table of strings. */
  resumeFrom(checkpoint: Checkpoint, scenario: Scenario, options: ReplayOptions): Replay {
    const run = Run.resume(scenario, CLUSTER, checkpoint, this.run.strings, recordingOptionsOf(options))
    return new Replay(run, this.trace.fork(checkpoint.records, checkpoint.stringCount), scenario, options)
  }
}

const recordingOptionsOf = ({ bodies = false, focus = null, maxRecords }: ReplayOptions) => ({
  bodies,
  focus,
  ...(maxRecords !== undefined && { budget: maxRecords }),
})

export function scenarioOf(document: ScenarioDocument, untilMs: number): Scenario | null {
  const parsed = parseScenario({ ...document, untilMs })
  return parsed.ok ? parsed.value : null
}
