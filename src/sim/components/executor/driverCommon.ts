/** Shared by an executor's v0 driver and v1 library. Both keep tasks and updates until the agent acknowledges them. */
import type { SentBy } from '#model/messages/channels.ts'
import { secondsAt } from '#base/units.ts'
import type { StatusUpdate, TaskInfo } from '#model/messages/objects.ts'
import type { ExecutorCallbacks } from '#model/messages/executorBodies.ts'
import type { Api, Effects } from '../../kernel/definition.ts'
import { type Received, on } from '../../kernel/handlers.ts'
import { setupMachine } from '../define.ts'
import type { ExecutorInput } from './input.ts'

export interface ExecDriverData {
  readonly input: ExecutorInput
  /** Unacknowledged updates by uuid. */
  readonly updates: Map<string, StatusUpdate>
  /** Tasks without any acknowledged update, by id. */
  readonly tasks: Map<string, TaskInfo>
}

export type ExecDriverApi = Api<ExecDriverData, SentBy['execdriver']>

export function execDriverData(input: unknown): ExecDriverData {
  return { input: input as ExecutorInput, updates: new Map(), tasks: new Map() }
}

/** XState setup with the guards that the driver's and the library's machines share. */
export function execDriverSetup<EffectTable>() {
  return setupMachine<EffectTable, ReturnType<typeof execDriverContext>, ExecutorInput>().extend({
    guards: {
      isLinkToAgent: ({ context, event }) => event.peer === context.agent,
      isCheckpointing: ({ context }) => context.checkpoint,
    },
  })
}

/** The machines' XState context: what the guards above read. */
export function execDriverContext({ input }: { input: ExecutorInput }) {
  return { agent: input.agent, checkpoint: input.checkpoint }
}

export function callExecutor<Name extends keyof ExecutorCallbacks>(
  api: ExecDriverApi,
  name: Name,
  body: SentBy['execdriver'][Name],
): void {
  api.send(api.data.input.executorComponent, name, body)
}

/** Adds uuid and timestamp to an update and stores it until it is acknowledged. Source: exec.cpp, sendStatusUpdate. */
export function keepUpdate(api: ExecDriverApi, event: Received<'execdriver', 'sendStatusUpdate'>): StatusUpdate {
  const { status } = event.body
  const { frameworkId, executorId, slaveId } = api.data.input
  const uuid = api.uuid()
  const timestamp = secondsAt(api.now)
  const stamped = { ...status, slaveId, executorId, timestamp, uuid }
  const update: StatusUpdate = { frameworkId, executorId, slaveId, status: stamped, timestamp, uuid }
  api.data.updates.set(uuid, update)
  return update
}

export function forgetUpdate(api: ExecDriverApi, { taskId, uuid }: { taskId: string; uuid: string }): void {
  api.data.updates.delete(uuid)
  api.data.tasks.delete(taskId)
}

/** Ends the executor's simulated process. The driver `execdriver:X` runs in the process `container:X`. */
export function endProcess(api: ExecDriverApi): void {
  const { driver } = api.data.input
  api.endProcess(driver.replace(/^execdriver:/, 'container:'))
}

function callMessage(api: ExecDriverApi, event: Received<'execdriver', 'FrameworkToExecutorMessage' | 'MESSAGE'>) {
  callExecutor(api, 'frameworkMessage', { data: event.body.data })
}

/** Effects shared by the driver and the library. */
export const COMMON_DRIVER_EFFECTS = {
  /**
   * Asks the executor to end. If it does not, the process group is killed after the grace period. Source: exec.cpp,
   * ShutdownProcess.
   */
  callShutdown: (api) => {
    callExecutor(api, 'shutdown', {})
    api.startTimer('executorShutdownGrace', api.data.input.shutdownGraceMs)
  },
  callMessage: on(['FrameworkToExecutorMessage', 'MESSAGE'], callMessage),
  startRecoveryTimer: (api) => api.startTimer('recoveryTimeout', api.data.input.recoveryTimeoutMs),
  cancelRecoveryTimer: (api) => api.cancelTimer('recoveryTimeout'),
  endProcess,
} satisfies Effects<ExecDriverApi>
