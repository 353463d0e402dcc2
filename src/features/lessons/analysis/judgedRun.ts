/**
 * Simulates a lesson's scenario, or a learner's edit of it, so that judge.ts can check whether it meets the lesson's
 * goal. Also reads apps from the run's trace, which has a series of snapshots (`AppPoint`s) for each app.
 */
import { Replay } from '#analysis/why/replay.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { type Resources, resourcesOf } from '#model/resources.ts'
import { addedAgent, submittedTasks } from '#model/scenario/action.ts'
import type { JsonDocument } from '#model/scenario/document.ts'
import type { Scenario, TaskSpec } from '#model/scenario/types.ts'
import { type AppPoint, appSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface JudgedRun {
  readonly scenario: Scenario
  readonly trace: TraceStore
  /** Time of the last thing that the scenario schedules. */
  readonly lastEventMs: number
  readonly endMs: number
}

const MAX_RECORDS = 1_000_000

/** Tasks that a batch framework has from the start or is given later. */
export function batchTaskSpecs({ frameworks, actions }: Scenario, frameworkId: string): readonly TaskSpec[] {
  return [
    ...frameworks.flatMap((spec) => (spec.id === frameworkId && spec.kind === 'batch' ? spec.tasks : [])),
    ...actions.flatMap((action) =>
      action.do === 'submitTasks' && action.framework === frameworkId ? submittedTasks(action) : [],
    ),
  ]
}

/** Each size that an agent has at some time. */
export function agentSizes({ agents, actions }: Scenario): readonly { id: string; resources: Resources }[] {
  const later = actions.flatMap((action) => {
    if (action.do === 'addAgent') return [addedAgent(action)]
    const isResized = action.do === 'restartAgent' && action.resources !== undefined
    return isResized ? [{ id: action.agent, resources: resourcesOf(action.resources) }] : []
  })
  return [...agents, ...later]
}

export function lastScheduledMs(scenario: Scenario): number {
  const { actions, agents, frameworks } = scenario
  return [
    ...actions.map((action) => (action.do === 'scheduleMaintenance' ? action.startMs : 0)),
    ...actions.map(({ atMs }) => atMs),
    ...agents.map(({ startAtMs }) => startAtMs),
    ...frameworks.flatMap(({ startAtMs, stopAtMs }) => [startAtMs, stopAtMs ?? 0]),
    ...frameworks.flatMap(({ id }) => batchTaskSpecs(scenario, id).map(({ atMs }) => atMs)),
  ].reduce((last, atMs) => Math.max(last, atMs), 0)
}

/** Runs a scenario to `endMs`, whatever its own end, and yields between slices. Null if it has too many records. */
export function* simulateForJudging(scenario: Scenario, endMs: number): Generator<void, JudgedRun | null> {
  const replay = Replay.start({ ...scenario, untilMs: endMs }, { maxRecords: MAX_RECORDS })
  yield* replay.advance(endMs)
  if (replay.hasTooManyRecords) return null
  return { scenario, trace: replay.trace, lastEventMs: lastScheduledMs(scenario), endMs }
}

/** The definitions of an app that its scheduler recorded, oldest first; empty if the app never exists. */
export function appVersions({ trace, scenario }: JudgedRun, app: string) {
  const series = scenario.frameworks.map(({ id }) => trace.series.get(appSeries(id, app))).find(Boolean)
  if (!series) return []
  return series.timesMs.flatMap((atMs, index) => {
    const definition = (trace.pointBody(series, index) as AppPoint | null)?.app as JsonDocument | undefined
    return definition === undefined ? [] : [{ atMs, definition }]
  })
}

/** Apps that exist at the end of the run, each as its last snapshot, by id. */
export function finalApps({ trace }: JudgedRun): ReadonlyMap<string, AppPoint> {
  const points = appsAt(trace, trace.count - 1).map(({ point }) => point)
  return new Map(points.filter(({ gone }) => gone !== true).map((point) => [point.id, point]))
}
