/**
 * Supplies the runs that explain why an app or framework (the subject) waits in a large cluster, and that test fixes.
 * Simulating such a cluster from the start for each fix would be too slow. So we run it once, pause it at the moment
 * that the user asks about, and test each fix on a copy (fork) of the paused run.
 *
 * A run with a `Focus` is faster, because it records little else than one app. The generators yield between slices of
 * the simulation, so that the caller stays responsive.
 */
import { explain } from '#facts/why/explain.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Explanation, Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Focus } from '#sim/kernel/definition.ts'
import { Replay } from './replay.ts'
import type { TestRuns } from './testRuns.ts'

/** A focused run records details only once more than `serving` instances serve. With -1 it always does. */
const ALWAYS_RECORD_DETAILS = -1

/** Runs a scenario and pauses it at `atMs`, even beyond its own end. `bodies` also records the content of messages. */
export function* runTo(scenario: Scenario, subject: Subject, atMs: number, { bodies = false } = {}) {
  const focus = 'app' in subject ? { app: subject.app, serving: ALWAYS_RECORD_DETAILS } : null
  const replay = Replay.start({ ...scenario, untilMs: Number.MAX_SAFE_INTEGER }, { bodies, focus })
  yield* replay.advance(atMs)
  return replay
}

/** The explanation of a moment, with the simulation (`replay`) that is paused at that moment. */
export interface ExplainedRun<S extends Subject> {
  readonly replay: Replay
  readonly moment: TraceMoment
  readonly explanation: Explanation<S>
}

/** Explains a moment of a large scenario. Also returns the paused run, for `forkedTestRuns`. */
export function* explainInLargeCluster<S extends Subject>(
  scenario: Scenario,
  subject: S,
  atMs: number,
): Generator<void, ExplainedRun<S>> {
  let replay = yield* runTo(scenario, subject, atMs)
  // The replay has an endless copy of the scenario, but the caller expects the original.
  const explained = () => {
    const moment = { ...replay.momentAt(atMs), scenario }
    return { replay, moment, explanation: explain(moment, subject) }
  }
  const first = explained()
  if (first.explanation.why !== 'NotDeployed' && !first.explanation.refusedUpdate) return first
  // Marathon may have rejected the app or its update. To quote its response, we must run again and record the bodies.
  replay = yield* runTo(scenario, subject, atMs, { bodies: true })
  return explained()
}

/** Null if the document is invalid. To parse its actions quickly, we drop the apps and the agents' details. */
function parseActions(document: ScenarioDocument): Scenario['actions'] | null {
  const agents = document.agents.map(({ id, count }) => (count === undefined ? { id } : { id, count }))
  const frameworks = document.frameworks.map((spec) =>
    spec.kind === 'marathon' ? { ...spec, apps: [], pods: [] } : spec,
  )
  const parsed = parseScenario({ ...document, agents, frameworks })
  return parsed.ok ? parsed.value.actions : null
}

/**
 * Creates runs that continue from `pausedReplay`, which the caller must not advance any more. A fork cannot alter the
 * past, so a fix (the document given to `changed`) may differ from the original only in actions after the pause.
 */
export function forkedTestRuns(pausedReplay: Replay, untilMs: number, focus: Focus | null): TestRuns {
  // Counts the events of all forks, because the search for fixes may simulate only so many.
  const meter = { events: 0 }
  const scenario = { ...pausedReplay.scenario, untilMs }
  return {
    meter,
    unchanged: () => pausedReplay.fork(scenario, { meter, focus }),
    changed: (document) => {
      const actions = parseActions(document)
      return actions && pausedReplay.fork({ ...scenario, actions }, { meter, focus })
    },
  }
}
