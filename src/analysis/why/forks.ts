/** Simulates proposed fixes in a large cluster, by forking one run that is paused at the moment the user asks about. */
import { explain, pendingWorkloadOf } from '#derive/why/explain.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Explanation, Subject } from '#model/questions.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { TraceStore } from '#model/trace/store.ts'
import type { Focus } from '#sim/kernel/definition.ts'
import { startRun } from '#sim/simulate.ts'
import { type SearchMeter, Replay, type TestRuns } from './replay.ts'

/** Runs a scenario up to a moment. With an app as the subject, other apps have series only during deployments. */
export function* runTo(scenario: Scenario, subject: Subject, atMs: number, bodies = false): Generator<void, Replay> {
  // With `serving: -1`, the app's instances and offers are recorded however many instances serve.
  const focus = 'app' in subject ? { app: subject.app, serving: -1 } : null
  const run = startRun({ ...scenario, untilMs: Number.MAX_SAFE_INTEGER }, { bodies, focus })
  const replay = new Replay(run, new TraceStore(), scenario, { events: 0, focus })
  yield* replay.advance(atMs)
  return replay
}

export interface Paused<S extends Subject> {
  readonly replay: Replay
  readonly moment: TraceMoment
  readonly explanation: Explanation<S>
}

/** Explains a moment of a large scenario. Messages are recorded only if the subject is missing, for Marathon's refusal. */
export function* explainLarge<S extends Subject>(
  scenario: Scenario,
  subject: S,
  at: number,
): Generator<void, Paused<S>> {
  const momentOf = ({ trace }: Replay): TraceMoment => ({ trace, scenario, ordinal: trace.ordinalAt(at), at })
  let replay = yield* runTo(scenario, subject, at)
  if (pendingWorkloadOf(momentOf(replay), subject) === null) replay = yield* runTo(scenario, subject, at, true)
  return { replay, moment: momentOf(replay), explanation: explain(momentOf(replay), subject) }
}

/** The actions of a document. Its running tasks and stored apps, which take most of the time to parse, are left out. */
function actionsOf(document: ScenarioDocument): Scenario['actions'] | null {
  const agents = document.agents.map(({ id, count }) => (count === undefined ? { id } : { id, count }))
  const frameworks = document.frameworks.map((one) => (one.kind === 'marathon' ? { ...one, apps: [], pods: [] } : one))
  const parsed = parseScenario({ ...document, agents, frameworks })
  return parsed.ok ? parsed.value.actions : null
}

/** `paused` must not advance any more. Changed documents may differ only by actions after its moment. */
export function forkedTestRuns(paused: Replay, untilMs: number, focus: Focus | null): TestRuns {
  const meter: SearchMeter = { events: 0, focus }
  const scenario = { ...paused.scenario, untilMs }
  return {
    meter,
    unchanged: () => paused.fork(scenario, meter),
    changed: (document) => {
      const actions = actionsOf(document)
      return actions && paused.fork({ ...scenario, actions }, meter)
    },
  }
}
