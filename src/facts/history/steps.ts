/**
 * Queries on the history of a run. The history stores everything that changes as a list of steps, each valid from one
 * trace record (`ordinal`) until the next step. These functions never return anything later than the given ordinal.
 *
 * The `state` of a task's step is the master's view. Its `discrepancy` is null if that view is right, or else tells
 * the truth: the process is `dead`, or it lives, either `cutOff` from the master or `stillRunning` although given up.
 * A workload is an app, a pod or a batch job. Its `counts` are steps too, with its numbers of instances.
 */
import { lastAtMost, partitionPoint } from '#base/search.ts'
import type { Owner } from '../trace/owners.ts'
import type { Cursor } from '../settings/view.ts'
import type {
  Component,
  ComponentState,
  ComponentStep,
  EndCause,
  EndStep,
  History,
  Span,
  RecordStamp,
  Task,
  TaskStep,
  Workload,
} from './types.ts'

/** A status update that has not arrived after this time is lost or held up, and no longer just on its way. */
export const IN_FLIGHT_MS = 500
/** Time in which a request is answered, or a status update takes all its hops. */
export const TRANSIT_MS = 50

/** Number of steps up to a record. */
export function countStepsUntil(steps: readonly Pick<RecordStamp, 'ordinal'>[], ordinal: number): number {
  return partitionPoint(0, steps.length, (index) => (steps[index] as RecordStamp).ordinal <= ordinal)
}

/** The step that holds at a record; undefined before the first. */
export function stepAt<Step extends RecordStamp>(steps: readonly Step[], ordinal: number): Step | undefined {
  return steps[countStepsUntil(steps, ordinal) - 1]
}

export function stepsUntil<Step extends RecordStamp>(steps: readonly Step[], ordinal: number): readonly Step[] {
  return steps.slice(0, countStepsUntil(steps, ordinal))
}

/** The period of each step up to the playback position. The last one is `open`: it has not ended. */
export function stepsToSpans<Step extends RecordStamp>(
  steps: readonly Step[],
  { ordinal, at }: Cursor,
): readonly Span<Step>[] {
  return stepsUntil(steps, ordinal).map((step, index, pastSteps) => {
    const next = pastSteps[index + 1]
    return { step, fromMs: step.atMs, toMs: next?.atMs ?? Math.max(at, step.atMs), open: next === undefined }
  })
}

/** Whether a workload is an app, a pod or a BCS process. The tasks of the others are meant to end. */
export const isApp = ({ kind }: Pick<Workload, 'kind'>): boolean => kind !== 'job' && kind !== 'tasks'

/** Returns the key by which the UI selects and colours a workload. */
export function workloadOwner(workload: Workload): Owner {
  return { framework: workload.framework, app: isApp(workload) ? workload.id : null }
}

/** The step with a task's end, if it has ended by a record, and that was not planned. */
export function failureAt({ steps }: Task, ordinal: number): EndStep | undefined {
  const step = stepAt(steps, ordinal)
  return step?.state === 'ended' && !step.end.planned ? step : undefined
}

/** Why a task has ended or is about to be killed; null if it is neither. */
export function endCauseOfStep(step: TaskStep | undefined): EndCause | null {
  return step?.state === 'ended' ? step.end.cause : (step?.stopping ?? null)
}

/** Whether the process of a task has ended, even if the master does not know. */
export function hasDied(step: TaskStep | undefined): boolean {
  return step?.discrepancy === 'dead' || (step?.state === 'ended' && step.discrepancy === null)
}

/** Whether the process of a task runs at a record, even if the master does not know. */
export function isProcessRunning({ steps }: Task, ordinal: number): boolean {
  // `stopping` says nothing about the process: a kill takes time, and may be aimed at a task that never started.
  const revealsProcessState = (step: TaskStep): boolean => step.state !== 'stopping' || step.discrepancy !== null
  const step = steps.findLast((candidate) => candidate.ordinal <= ordinal && revealsProcessState(candidate))
  if (step?.discrepancy) return step.discrepancy !== 'dead'
  return step?.state === 'checking' || step?.state === 'running' || step?.state === 'unhealthy'
}

/** The items whose first step is at or before a record. The list must be sorted by that step, which must exist. */
function begunUntil<T>(list: readonly T[], first: (item: T) => RecordStamp | undefined, ordinal: number): readonly T[] {
  const hasBegun = (index: number): boolean => (first(list[index] as T) as RecordStamp).ordinal <= ordinal
  return list.slice(0, partitionPoint(0, list.length, hasBegun))
}

/** Workloads that have existed up to a record, also those that are gone. */
export function workloadsUntil({ workloads }: History, ordinal: number): readonly Workload[] {
  return begunUntil(workloads, ({ counts }) => counts[0], ordinal)
}

/** Whether fewer instances run than are wanted, as the master counts them. */
export function hasTooFewTasks({ counts }: Workload, ordinal: number): boolean {
  const { running = 0, wanted = 0 } = stepAt(counts, ordinal) ?? {}
  return running < wanted
}

/** Tasks that were launched up to a record, also those that have ended. */
export function tasksUntil({ tasks }: Pick<Workload, 'tasks'>, ordinal: number): readonly Task[] {
  return begunUntil(tasks, ({ steps }) => steps[0], ordinal)
}

/** The newest task with this id that was launched up to a record. A framework may use an id again. */
export function taskAt(history: History, framework: string, id: string, ordinal: number): Task | undefined {
  const newest = history.task(id, framework)
  if (!newest || stepAt(newest.steps, ordinal)) return newest
  return history
    .tasksWithId(id, ordinal)
    .findLast((task) => task.workload === newest.workload && stepAt(task.steps, ordinal))
}

/** Components, such as agents, that have had an outage up to a record. The history lists no others. */
export function troubledComponentsUntil({ components }: History, ordinal: number): readonly Component[] {
  return begunUntil(components, ({ steps }) => steps[0], ordinal)
}

/** The states of a component's outage at a record; empty if it has none. */
export function statesAt(history: History, component: string, ordinal: number): readonly ComponentState[] {
  return stepAt(history.component(component)?.steps ?? [], ordinal)?.states ?? []
}

/** Whether a cut link keeps the master's messages from the component. */
export const isCutFromMaster = (step?: ComponentStep): boolean => step?.cut === 'both' || step?.cut === 'fromMaster'

export interface Outage extends Span<ComponentStep> {
  readonly state: ComponentState
}

/** Returns the periods in which each state held, ordered by start. They may overlap, as `down` and `unreachable` do. */
export function outagesOf(component: Component | undefined, cursor: Cursor): readonly Outage[] {
  const outages: Outage[] = []
  let ongoing: Outage[] = []
  for (const span of stepsToSpans(component?.steps ?? [], cursor)) {
    ongoing = ongoing.filter(({ state }) => span.step.states.includes(state))
    // `outages` holds the same objects, so this extends them there too.
    for (const outage of ongoing) Object.assign(outage, { toMs: span.toMs, open: span.open })
    const newStates = span.step.states.filter((state) => !ongoing.some((outage) => outage.state === state))
    const begun = newStates.map((state) => ({ ...span, state }))
    ongoing.push(...begun)
    outages.push(...begun)
  }
  return outages
}

/** The step at which it was decided to stop a task, if that has happened up to a record. */
export function stopDecisionOf({ steps }: Task, ordinal: number): TaskStep | undefined {
  return steps.find((step) => step.ordinal <= ordinal && step.state !== 'ended' && step.stopping !== null)
}

/** Whether the task's scheduler has lost its stored data since it launched the task. */
export function isForgotten({ workload, acceptOrdinal }: Task, ordinal: number): boolean {
  return acceptOrdinal >= 0 && acceptOrdinal < (stepAt(workload.dataLosses, ordinal)?.ordinal ?? -1)
}

/** Whether the newest version of a workload only restarts the one before. */
export const isRestartAt = ({ versions }: Workload, ordinal: number): boolean =>
  stepAt(versions, ordinal)?.cause === 'restart'

/** The entries of an ascending list of ordinals that are not after the cursor. */
export function ordinalsUntil(ordinals: readonly number[], cursor: number): readonly number[] {
  return (ordinals.at(-1) ?? -1) <= cursor ? ordinals : ordinals.slice(0, lastAtMost(ordinals, cursor) + 1)
}

export function eventsUntil<T extends { ordinal: number }>(events: readonly T[], cursor: number): readonly T[] {
  const count = countStepsUntil(events, cursor)
  return count === events.length ? events : events.slice(0, count)
}

export function tasksOf(events: readonly { readonly task?: Task }[]): readonly Task[] {
  return events.flatMap(({ task }) => task ?? [])
}

/** The master reports a task as lost even while its process keeps running on an unreachable agent. */
export const isRealEnd = (step: TaskStep): step is EndStep =>
  step.state === 'ended' && step.discrepancy !== 'stillRunning'
