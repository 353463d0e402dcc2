/**
 * The fuzzer runs random clusters with random faults, and checks the invariants after every event. It pauses the run to
 * draw each action, so that the action can target tasks and messages that exist at that moment.
 */
import { makeRng } from '#base/rng.ts'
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

/** Checks invariants after every event, and stops at `budget` trace records, which is no failure. */
const OPTIONS = { checkEvery: 1, budget: 60_000 }
export const MAX_SEQUENCES = 7

export interface FuzzRun {
  readonly document: ScenarioDocument
  readonly trace: TraceStore
  /** `invariant: detail`, or the text of an exception; null if the run passed. */
  readonly failure: string | null
}

function parseOrNull(document: ScenarioDocument): Scenario | null {
  const result = parseScenario(document)
  return result.ok ? result.value : null
}

/** The first invariant violated during the run (a `broken` record), else one violated by the whole trace, or null. */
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

/** One random run, determined entirely by its seed. */
export function fuzzRun(seed: number, cluster: ClusterDefinition = CLUSTER): FuzzRun {
  const rng = makeRng(seed, 'fuzz')
  let document = randomCluster(rng, seed)
  const scenario = parseOrNull(document)
  const trace = new TraceStore()
  if (!scenario) return { document, trace, failure: 'the random cluster does not parse' }
  let run = Run.start(scenario, cluster, OPTIONS)
  const failure = failureOf(trace, () => {
    // Advances the run to just before each step and adds its action, unless that makes the scenario invalid.
    for (const { atMs: at, name, keys } of randomTimeline(rng, document, MAX_SEQUENCES)) {
      run.advance({ untilMs: at - 1 })
      trace.append(run.takeChunk())
      if (run.halted !== null) break
      const action = drawAction(name, { rng, document, seen: findActionTargets(trace), at }, keys)
      if (!action) continue
      const extended = { ...document, actions: [...(document.actions ?? []), action as unknown as Action] }
      const extendedScenario = parseOrNull(extended)
      if (!extendedScenario) continue
      document = extended
      run = Run.resume(extendedScenario, cluster, run.checkpoint(), run.strings, OPTIONS)
    }
    return run
  })
  return { document, trace, failure }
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
