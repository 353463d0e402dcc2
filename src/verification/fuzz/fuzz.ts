/**
 * The fuzzer runs random clusters with random faults, and checks the invariants after every event. It pauses the run to
 * draw each action, so that the action can target tasks and messages that exist at that moment.
 */
import { makeRng, type RngState } from '#base/rng.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { TraceStore } from '#model/trace/store.ts'
import { CLUSTER } from '#sim/components/index.ts'
import type { ClusterDefinition } from '#sim/kernel/definition.ts'
import { Run } from '#sim/kernel/run.ts'
import { drawAction } from './actions.ts'
import { randomCluster } from './cluster.ts'
import { brokenTraceInvariant } from './invariants/index.ts'
import { findActionTargets } from './seen.ts'
import { randomTimeline } from './sequences.ts'
import type { TimedStep } from './sequence.ts'

/** Checks invariants after every event, and stops at `budget` trace records, which is no failure. */
const OPTIONS = { checkEvery: 1, budget: 60_000 }
const MAX_SEQUENCES = 7

export interface Failure {
  readonly document: ScenarioDocument
  /** `invariant: detail`, or the text of the exception. */
  readonly what: string
}

export interface FuzzRun {
  readonly document: ScenarioDocument
  readonly trace: TraceStore
  readonly failure: Failure | null
}

function parseOrNull(document: ScenarioDocument): Scenario | null {
  const result = parseScenario(document)
  return result.ok ? result.value : null
}

/** First failure in a trace, by an invariant at some moment or over the whole run; or null. */
export function firstViolation(trace: TraceStore): string | null {
  for (let i = 0; i < trace.count; i += 1) {
    if (trace.typeOf(i) !== 'broken') continue
    return `${trace.nameAt(i)}: ${(trace.body(i) as { detail: string }).detail}`
  }
  return brokenTraceInvariant(trace)
}

/** Finishes a run into the trace. Returns its first failure, or the text of an exception, or null. */
function failureOf(trace: TraceStore, prepareRun: () => Run): string | null {
  try {
    const run = prepareRun()
    run.advance()
    trace.append(run.takeChunk())
  } catch (error) {
    return error instanceof Error ? error.message : String(error)
  }
  return firstViolation(trace)
}

/** Runs a document from the start and returns its first failure, or null. For replay and shrinking. */
export function replayFailure(document: ScenarioDocument): string | null {
  const scenario = parseOrNull(document)
  return scenario && failureOf(new TraceStore(), () => Run.start(scenario, CLUSTER, OPTIONS))
}

interface RunInProgress {
  document: ScenarioDocument
  run: Run
  readonly trace: TraceStore
}

/** Advances the run to just before the step and adds its action, unless that makes the scenario invalid. */
function appendRandomAction(current: RunInProgress, rng: RngState, step: TimedStep, cluster: ClusterDefinition): void {
  const { atMs: at, name, keys } = step
  current.run.advance({ untilMs: at - 1 })
  current.trace.append(current.run.takeChunk())
  if (current.run.halted !== null) return
  const action = drawAction(name, { rng, document: current.document, seen: findActionTargets(current.trace), at }, keys)
  if (!action) return
  const document = { ...current.document, actions: [...(current.document.actions ?? []), action as unknown as Action] }
  const scenario = parseOrNull(document)
  if (!scenario) return
  current.document = document
  current.run = Run.resume(scenario, cluster, current.run.checkpoint(), current.run.strings, OPTIONS)
}

/** One random run, determined entirely by its seed. */
export function fuzzRun(seed: number, cluster: ClusterDefinition = CLUSTER): FuzzRun {
  const rng = makeRng(seed, 'fuzz')
  const document = randomCluster(rng, seed)
  const scenario = parseOrNull(document)
  const trace = new TraceStore()
  if (!scenario) return { document, trace, failure: { document, what: 'the random cluster does not parse' } }
  const current: RunInProgress = { document, run: Run.start(scenario, cluster, OPTIONS), trace }
  const what = failureOf(trace, () => {
    for (const step of randomTimeline(rng, document, MAX_SEQUENCES)) appendRandomAction(current, rng, step, cluster)
    return current.run
  })
  return { document: current.document, trace, failure: what === null ? null : { document: current.document, what } }
}

export interface Coverage {
  runs: number
  /** Number of runs in which each message was sent, and in which each action was performed. */
  readonly messages: Map<string, number>
  readonly actions: Map<string, number>
}

export function makeCoverage(): Coverage {
  return { runs: 0, messages: new Map(), actions: new Map() }
}

export function addToCoverage(coverage: Coverage, trace: TraceStore): void {
  const messages = new Set<string>()
  const actions = new Set<string>()
  for (let i = 0; i < trace.count; i += 1) {
    const type = trace.typeOf(i)
    if (type === 'sent') messages.add(trace.nameAt(i))
    if (type === 'action' && !('impossible' in (trace.body(i) as object))) actions.add(trace.nameAt(i))
  }
  coverage.runs += 1
  for (const name of messages) coverage.messages.set(name, (coverage.messages.get(name) ?? 0) + 1)
  for (const name of actions) coverage.actions.set(name, (coverage.actions.get(name) ?? 0) + 1)
}
