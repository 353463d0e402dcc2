/**
 * Simulates proposed fixes in a large cluster, by forking one run that is paused at the moment the user asks about. The
 * generators yield between slices of the simulation, so that the caller stays responsive.
 */
import { explain, pendingWorkloadOf } from '#derive/why/explain.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Explanation, Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Focus } from '#sim/kernel/definition.ts'
import { Replay } from './replay.ts'
import type { TestRuns } from './testRuns.ts'

/** A focused run omits the app's details until more than `focus.serving` instances serve. Any count exceeds -1. */
const ALWAYS_RECORD = -1

/** Runs a scenario up to a moment. To save time, the recording focuses on the subject (what waits), if an app. */
export function* runTo(scenario: Scenario, subject: Subject, atMs: number, { bodies = false } = {}) {
  const focus = 'app' in subject ? { app: subject.app, serving: ALWAYS_RECORD } : null
  const replay = Replay.start({ ...scenario, untilMs: Number.MAX_SAFE_INTEGER }, { bodies, focus })
  yield* replay.advance(atMs)
  return replay
}

export interface Paused<S extends Subject> {
  readonly replay: Replay
  readonly moment: TraceMoment
  readonly explanation: Explanation<S>
}

/** Explains a moment of a large scenario. Also returns the paused run, for `forkedTestRuns`. */
export function* explainInLargeCluster<S extends Subject>(
  scenario: Scenario,
  subject: S,
  at: number,
): Generator<void, Paused<S>> {
  let replay = yield* runTo(scenario, subject, at)
  // If the app does not exist, run again with the bodies of messages, to quote why Marathon rejected it.
  if (!pendingWorkloadOf(replay.momentAt(at), subject)) replay = yield* runTo(scenario, subject, at, { bodies: true })
  const moment = { ...replay.momentAt(at), scenario }
  return { replay, moment, explanation: explain(moment, subject) }
}

/** The actions of a document. Its running tasks and stored apps, which take most of the time to parse, are left out. */
function actionsOf(document: ScenarioDocument): Scenario['actions'] | null {
  const agents = document.agents.map(({ id, count }) => (count === undefined ? { id } : { id, count }))
  const frameworks = document.frameworks.map((spec) =>
    spec.kind === 'marathon' ? { ...spec, apps: [], pods: [] } : spec,
  )
  const parsed = parseScenario({ ...document, agents, frameworks })
  return parsed.ok ? parsed.value.actions : null
}

/** `paused` must not advance any more. Changed documents may differ only by actions after its moment. */
export function forkedTestRuns(paused: Replay, untilMs: number, focus: Focus | null): TestRuns {
  // Counts the events of all forks, for the budget of the search.
  const meter = { events: 0 }
  const scenario = { ...paused.scenario, untilMs }
  return {
    meter,
    unchanged: () => paused.fork(scenario, { meter, focus }),
    changed: (document) => {
      const actions = actionsOf(document)
      return actions && paused.fork({ ...scenario, actions }, { meter, focus })
    },
  }
}
