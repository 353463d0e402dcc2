/** Which instances there are, in whose view, and when. A count that a chapter prints is the length of such a list. */
import type { TraceStore } from '#model/trace/store.ts'
import { stepAt, stepsUntil } from './steps.ts'
import type { RecordStamp, Task, Workload } from './types.ts'

export interface Instances {
  readonly kind: 'instances'
  /** An instance of a pod has several. */
  readonly tasks: readonly Task[]
  /** `master`: it has the tasks in `state`. `host`: their processes run, whatever the master believes. */
  readonly view: 'master' | 'host'
  /** A Mesos state. */
  readonly state: string
  /** Which versions of their app they have. */
  readonly versions: 'newest' | 'old' | 'any'
  /** What the list leaves nothing out of; `some` makes no such claim. */
  readonly scope: 'workload' | 'agent' | 'some'
  /** The period throughout which this holds; equal for a single moment. */
  readonly fromMs: number
  readonly toMs: number
  /** Set if the list is compared with a goal, as in "2 of 5 running". */
  readonly goal?: Goal
}

/** How many instances of an app, or tasks of a job, are wanted. A job has no id. */
export interface Goal {
  readonly workload: { readonly id: string; readonly framework: string; readonly tasks: readonly Task[] }
  readonly wanted: number
}

export type Progress = Instances & { readonly goal: Goal }

type Selection = Pick<Instances, 'versions' | 'scope'>

const SOME: Selection = { versions: 'any', scope: 'some' }

/** The state that the master has recorded for a task. A kill that was only requested does not change it. */
export function masterStateAt(trace: TraceStore, { steps, records }: Task, ordinal: number): string {
  const step = stepAt(steps, ordinal)
  // A restarted master has no record of the tasks that it loses with their agent.
  if (step?.state === 'ended') return step.end.status
  if (step?.state === 'unreachable') return 'TASK_UNREACHABLE'
  const last = records.findLast((record) => record <= ordinal && trace.seenBy(record) === 'master')
  return last === undefined ? 'TASK_UNKNOWN' : trace.nameAt(last)
}

/** `tasks` must be in that state at that time. */
export function instancesInMaster(tasks: readonly Task[], state: string, atMs: number): Instances {
  return { kind: 'instances', tasks, view: 'master', state, ...SOME, fromMs: atMs, toMs: atMs }
}

/** Those of `candidates` whose processes run at a record. */
export function instancesOnHosts(candidates: readonly Task[], at: RecordStamp, selection = SOME): Instances {
  const tasks = candidates.filter((task) => isAlive(task, at.ordinal))
  return { kind: 'instances', tasks, view: 'host', state: 'TASK_RUNNING', ...selection, fromMs: at.atMs, toMs: at.atMs }
}

export function isAlive({ processChanges }: Task, ordinal: number): boolean {
  return stepAt(processChanges, ordinal)?.isAlive === true
}

/** The period around a record, up to `now`, in which a workload had these very processes and wanted as many. */
export function periodOfSameProcesses({ tasks, counts }: Workload, ordinal: number, now: RecordStamp) {
  const rescalings = counts.filter(({ wanted }, k) => wanted !== counts[k - 1]?.wanted)
  let [fromMs, toMs] = [0, now.atMs]
  for (const change of [...rescalings, ...tasks.flatMap(({ processChanges }) => processChanges)]) {
    if (change.ordinal <= ordinal) fromMs = Math.max(fromMs, change.atMs)
    else if (change.ordinal <= now.ordinal) toMs = Math.min(toMs, change.atMs)
  }
  return { fromMs, toMs }
}

/** Whether the process of a task had ended by the time that the master marked the task unreachable. */
export function hadDiedWhileUnreachable({
  task,
  ordinal,
}: {
  readonly task?: Task
  readonly ordinal: number
}): boolean {
  if (!task) return false
  return stepsUntil(task.steps, ordinal).some((step) => step.state === 'unreachable' && !isAlive(task, step.ordinal))
}
