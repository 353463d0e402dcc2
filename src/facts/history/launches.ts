/** Reads what a scheduler's ACCEPT call launches. The master has not seen these tasks yet, and may never see them. */
import { getOrAdd } from '#base/collections.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { ExecutorInfo, TaskInfo } from '#model/messages/objects.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { findOffer } from '../trace/offers.ts'
import { stepAt } from './steps.ts'
import type { Task, Workload } from './types.ts'

export type LaunchRequest = Pick<
  Task,
  'id' | 'agent' | 'acceptOrdinal' | 'frameworkId' | 'resources' | 'image' | 'executor'
>

interface LaunchInfo {
  readonly info: TaskInfo
  /** Absent for a command task, whose executor the agent provides. */
  readonly executor: ExecutorInfo | undefined
}

type Accept = MessageBodies['ACCEPT'] | null

function launchesIn(body: Accept): readonly LaunchInfo[] {
  return (body?.operations ?? []).flatMap((operation) => {
    if (operation.type === 'LAUNCH') return operation.taskInfos.map((info) => ({ info, executor: info.executor }))
    if (operation.type !== 'LAUNCH_GROUP') return []
    return operation.taskGroup.tasks.map((info) => ({ info, executor: operation.executor }))
  })
}

/** Empty for an ACCEPT that only reserves resources. */
export function launchRequests(trace: TraceStore, acceptOrdinal: number): readonly LaunchRequest[] {
  const body = trace.body(acceptOrdinal) as Accept
  if (!body?.operations) return []
  const { frameworkId, offerIds } = body
  const agent = findOffer(trace, offerIds[0] ?? '')?.agent ?? ''
  return launchesIn(body).map(({ info: { taskId: id, resources, container }, executor }) => ({
    id,
    agent,
    acceptOrdinal,
    frameworkId,
    resources,
    image: container?.image ?? null,
    executor: executor?.executorId ?? id, // A command executor has its task's id.
  }))
}

const LAUNCH_INFOS = new WeakMap<Task, LaunchInfo | undefined>()

/** Undefined for a task that ran before the scenario began. */
export function launchInfoOf(trace: TraceStore, task: Task): LaunchInfo | undefined {
  if (task.acceptOrdinal < 0) return undefined
  return getOrAdd(LAUNCH_INFOS, task, () =>
    launchesIn(trace.body(task.acceptOrdinal) as Accept).find(({ info }) => info.taskId === task.id),
  )
}

/** Source: containerizer/docker.cpp, _launch. */
export function usesDockerExecutor(run: { trace: TraceStore; scenario: Scenario }, task: Task): boolean {
  const launch = launchInfoOf(run.trace, task)
  if (launch) return !launch.executor && launch.info.container?.type === 'DOCKER'
  const initial = run.scenario.agents.find(({ id }) => id === task.agent)?.tasks.find(({ id }) => id === task.id)
  return Boolean(initial?.image) && !initial?.executor
}

/** The ACCEPT after which a workload has all instances that it wants at a record; Infinity if there is none yet. */
export function lastNeededAccept({ counts, versions, tasks }: Workload, ordinal: number): number {
  const wanted = stepAt(counts, ordinal)?.wanted ?? Infinity
  if (wanted === 0) return -1
  const newest = stepAt(versions, ordinal)?.number
  const instances = new Set<string>()
  for (const { version, steps, instance, acceptOrdinal } of tasks) {
    const isLeaving = ['ended', 'stopping', 'unreachable'].includes(stepAt(steps, ordinal)?.state ?? '')
    if (version === newest && !isLeaving && instances.add(instance).size === wanted) return acceptOrdinal
  }
  return Infinity
}
