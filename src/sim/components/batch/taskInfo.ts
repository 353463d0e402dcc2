/** Builds the FrameworkInfo, ExecutorInfo and TaskInfo of our batch framework. A batch is a set of equal tasks. */
import { NANOS_PER_MS } from '#base/units.ts'
import type { ExecutorInfo, FrameworkInfo, Operation, TaskInfo } from '#model/messages/objects.ts'
import { formatCommand } from '#model/process.ts'
import type { BatchSpec } from '#model/scenario/types.ts'
import { taskIdOf, type BatchData } from './data.ts'
import type { Launch } from './fit.ts'
import { HTTP_EXECUTOR } from '../executor/programs.ts'

/** Capabilities of our frameworks: they use the refined format of reservations, as Mesos' example frameworks do. */
const CAPABILITIES = ['MULTI_ROLE', 'RESERVATION_REFINEMENT']

/** FrameworkInfo with Mesos' defaults: no failover, no checkpointing. */
export function plainFrameworkInfo(spec: Pick<BatchSpec, 'id' | 'roles' | 'capabilities'>): FrameworkInfo {
  return {
    user: 'root',
    name: spec.id,
    failoverTimeout: 0,
    checkpoint: false,
    roles: spec.roles,
    hostname: spec.id,
    capabilities: [...new Set([...CAPABILITIES, ...(spec.capabilities ?? [])])],
  }
}

export function frameworkInfo(spec: BatchSpec, frameworkId: string | null): FrameworkInfo {
  const registeredBeforeScenario = spec.frameworkId !== null // Then it keeps exactly the capabilities that it had.
  return {
    ...plainFrameworkInfo(spec),
    ...(registeredBeforeScenario && spec.capabilities !== null ? { capabilities: spec.capabilities } : {}),
    ...(frameworkId === null ? {} : { id: frameworkId }),
    failoverTimeout: spec.failoverTimeoutMs / 1000,
    checkpoint: spec.checkpoint,
    ...(Object.keys(spec.offerFilters).length === 0 ? {} : { offerFilters: spec.offerFilters }),
  }
}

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
