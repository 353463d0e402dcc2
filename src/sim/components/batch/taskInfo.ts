/** Builds the ExecutorInfo and TaskInfo of our batch framework. A batch is a set of equal tasks. */
import { NANOS_PER_MS } from '#base/units.ts'
import { taskIdOf } from '#model/jobTasks.ts'
import type { ExecutorInfo, Operation, TaskInfo } from '#model/messages/objects.ts'
import { formatCommand } from '#model/process.ts'
import type { BatchData } from './data.ts'
import type { Launch } from './fit.ts'
import { HTTP_EXECUTOR } from '../executor/programs.ts'

export const CUSTOM_EXECUTOR = 'custom'

/** The framework's own executor for all its tasks on an agent. It needs no resources besides those of the tasks. */
function customExecutor({ spec, store }: BatchData): ExecutorInfo {
  return {
    type: 'CUSTOM',
    executorId: CUSTOM_EXECUTOR,
    ...(store.frameworkId === null ? {} : { frameworkId: store.frameworkId }),
    command: { shell: true, value: spec.api === 'v1' ? HTTP_EXECUTOR : './custom-executor' },
    resources: '',
    name: 'custom',
  }
}

/** One TaskInfo per entry of `resources`. `first` is the index in the batch of the first of these tasks. */
function tasksOf(data: BatchData, { batch, first, resources }: Launch, slaveId: string): readonly TaskInfo[] {
  const { spec } = batch
  const { runMs, exitCode, ignoreSigterm, killGraceMs, image, maxCompletionMs } = spec
  const script = formatCommand({ runMs, exitCode, ignoresSigterm: ignoreSigterm })
  const usesCustomExecutor = data.spec.executor === 'custom' && !spec.group
  return resources.map((text, index): TaskInfo => ({
    name: taskIdOf(spec, first + index),
    taskId: taskIdOf(spec, first + index),
    slaveId,
    resources: text,
    ...(usesCustomExecutor
      ? { executor: customExecutor(data), data: script }
      : { command: { shell: true, value: script } }),
    ...(image === null ? {} : { container: { type: spec.group ? 'MESOS' : 'DOCKER', image } as const }),
    ...(maxCompletionMs === null ? {} : { maxCompletionTime: maxCompletionMs * NANOS_PER_MS }),
    ...(killGraceMs === null ? {} : { killPolicy: { gracePeriod: killGraceMs * NANOS_PER_MS } }),
  }))
}

function launchGroup(data: BatchData, launch: Launch, slaveId: string): Operation {
  const executor: ExecutorInfo = {
    type: 'DEFAULT',
    executorId: `${launch.batch.spec.id}-executor`,
    ...(data.store.frameworkId === null ? {} : { frameworkId: data.store.frameworkId }),
    resources: launch.executorResources ?? '',
  }
  return { type: 'LAUNCH_GROUP', executor, taskGroup: { tasks: tasksOf(data, launch, slaveId) } }
}

/** One LAUNCH for all single tasks, and one LAUNCH_GROUP for each group. */
export function operationsOf(data: BatchData, launches: readonly Launch[], slaveId: string): readonly Operation[] {
  const single = launches.filter(({ batch }) => !batch.spec.group)
  const taskInfos = single.flatMap((launch) => tasksOf(data, launch, slaveId))
  const groups = launches.filter(({ batch }) => batch.spec.group).map((launch) => launchGroup(data, launch, slaveId))
  return taskInfos.length === 0 ? groups : [{ type: 'LAUNCH', taskInfos }, ...groups]
}
