/**
 * Converts a finished run's history to the JSON of `mesoscope run --format timeline` (docs/run-formats.md). The history
 * has a step for each change of a workload (app or job), task or component (master, agent or scheduler). The JSON has
 * spans instead: the period from one change to the next.
 */
import type { OnProgress } from '#base/progress.ts'
import type { Why } from '#model/explanation.ts'
import type { VersionCause } from '#model/trace/causes.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { historyOf } from '../history/history.ts'
import { outagesOf, stepsToSpans } from '../history/steps.ts'
import type {
  Component,
  ComponentState,
  EndCause,
  RecordStamp,
  Task,
  Discrepancy,
  TaskState,
  Workload,
  WorkloadKind,
} from '../history/types.ts'
import { waitsOf } from './waits.ts'

/** Includes `fromMs` and excludes `toMs`. */
export interface TimelineSpan<State> {
  readonly fromMs: number
  readonly toMs: number
  readonly state: State
}

export interface TimelineTask {
  readonly id: string
  readonly agent: string
  readonly version: number
  readonly spans: readonly TimelineSpan<TaskState>[]
  readonly endedBy: EndCause | null
  /** Periods in which the task's actual state differs from what the master knows. */
  readonly facts: readonly TimelineSpan<Discrepancy>[]
}

export interface TimelineWorkload {
  readonly id: string
  readonly framework: string
  readonly kind: WorkloadKind
  readonly wanted: readonly { readonly fromMs: number; readonly instances: number }[]
  /** The instances of any version that really serve, whatever the master believes. Only for an app, pod or process. */
  readonly service?: readonly { readonly fromMs: number; readonly instances: number }[]
  /** `changed` lists the paths of the changed fields, but not their values, which may be passwords. */
  readonly versions: readonly {
    readonly fromMs: number
    readonly version: number
    readonly cause: VersionCause
    readonly changed: readonly string[]
  }[]
  /** Periods in which it waits, each with the code of its cause, such as `InsufficientCpus`. */
  readonly waits: readonly { readonly fromMs: number; readonly toMs: number; readonly why: Why }[]
  readonly tasks: readonly TimelineTask[]
}

export interface TimelineComponent {
  readonly id: string
  readonly kind: Component['kind']
  readonly spans: readonly TimelineSpan<Exclude<ComponentState, 'disconnected' | 'deactivated'>>[]
}

export interface Timeline {
  readonly endMs: number
  readonly workloads: readonly TimelineWorkload[]
  readonly components: readonly TimelineComponent[]
}

export function timelineOf(run: Pick<TraceMoment, 'trace' | 'scenario'>, onProgress?: OnProgress): Timeline {
  const ordinal = run.trace.count - 1
  const runEnd = { ...run, ordinal, at: run.trace.at[ordinal] ?? 0 }
  const { workloads, components } = historyOf(run)
  return {
    endMs: runEnd.at,
    workloads: workloads.map((workload, index) => {
      onProgress?.(index, workloads.length)
      return workloadJson(workload, runEnd)
    }),
    components: components.map((component) => componentJson(component, runEnd)).filter(({ spans }) => spans.length > 0),
  }
}

/** Spans of one property of steps. Those without a value or a length are left out, and equal neighbours are joined. */
function spansBy<Step extends RecordStamp, State>(
  steps: readonly Step[],
  runEnd: TraceMoment,
  stateOf: (step: Step) => State | null,
): readonly TimelineSpan<State>[] {
  const spans: TimelineSpan<State>[] = []
  for (const { step, fromMs, toMs } of stepsToSpans(steps, runEnd)) {
    const state = stateOf(step)
    if (state === null || fromMs === toMs) continue
    const last = spans.at(-1)
    if (last?.state === state && last.toMs === fromMs) spans[spans.length - 1] = { ...last, toMs }
    else spans.push({ fromMs, toMs, state })
  }
  return spans
}

function taskJson({ id, agent, version, steps }: Task, runEnd: TraceMoment): TimelineTask {
  const last = steps.at(-1)
  return {
    id,
    agent,
    version,
    spans: spansBy(steps, runEnd, ({ state }) => (state === 'ended' ? null : state)),
    endedBy: last?.state === 'ended' ? last.end.cause : null,
    facts: spansBy(steps, runEnd, ({ discrepancy }) => discrepancy),
  }
}

/** The changes of a count: takes the last step of each millisecond, then drops those that repeat the count. */
function countChanges<Step extends RecordStamp>(
  steps: readonly Step[],
  countOf: (step: Step) => number,
): TimelineWorkload['wanted'] {
  return steps
    .filter(({ atMs }, index) => steps[index + 1]?.atMs !== atMs)
    .map((step) => ({ fromMs: step.atMs, instances: countOf(step) }))
    .filter(({ instances }, index, all) => all[index - 1]?.instances !== instances)
}

function workloadJson(workload: Workload, runEnd: TraceMoment): TimelineWorkload {
  const { id, framework, kind, counts, service, versions, tasks } = workload
  return {
    id,
    framework,
    kind,
    wanted: countChanges(counts, ({ wanted }) => wanted),
    ...(kind !== 'job' && kind !== 'tasks' && { service: countChanges(service, ({ instances }) => instances) }),
    versions: versions.map(({ atMs, number, cause, changes }) => ({
      fromMs: atMs,
      version: number,
      cause,
      changed: changes.map(({ path }) => path),
    })),
    waits: waitsOf(runEnd, workload).flatMap(({ fromMs, toMs, step: { why } }) => (why ? [{ fromMs, toMs, why }] : [])),
    tasks: tasks.map((task) => taskJson(task, runEnd)),
  }
}

/** A component's outages. The published format has no states `disconnected` and `deactivated`, so we omit those. */
function componentJson(component: Component, runEnd: TraceMoment): TimelineComponent {
  const { id, kind } = component
  // The history counts a restarted master as down until it leads, but the format does not. No `states` means no outage.
  const steps = component.steps.map((step) => (step.down === 'recovering' ? { ...step, states: [] } : step))
  const spans = outagesOf({ id, kind, steps }, runEnd).flatMap(({ fromMs, toMs, state }) =>
    fromMs === toMs || state === 'disconnected' || state === 'deactivated' ? [] : [{ fromMs, toMs, state }],
  )
  return { id, kind, spans }
}
