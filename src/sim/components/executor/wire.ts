/**
 * Functions common to the v0 driver and the v1 library of an executor: they store tasks and updates that the agent has
 * not acknowledged.
 */
import type { SentBy } from '#model/messages/channels.ts'
import { EPOCH_MS } from '#base/units.ts'
import type { StatusUpdate, TaskInfo } from '#model/messages/objects.ts'
import type { ExecutorCallbacks } from '#model/messages/executorBodies.ts'
import type { Api, Effects } from '../../kernel/definition.ts'
import { type Received, on } from '../../kernel/handlers.ts'
import { chartWith } from '../define.ts'
import type { ExecutorInput } from './input.ts'

export interface WireData {
  readonly input: ExecutorInput
  /** Unacknowledged updates by uuid. */
  readonly updates: Map<string, StatusUpdate>
  readonly tasks: Map<string, TaskInfo>
}

export type WireApi = Api<WireData, SentBy['execdriver']>

export function wireData(input: unknown): WireData {
  return { input: input as ExecutorInput, updates: new Map(), tasks: new Map() }
}

/** Properties of an executor that decide about its connection. */
export interface WireContext {
  readonly agent: string
  readonly checkpoint: boolean
}

/** XState setup with the guards that the driver's and the library's machines share. */
export function wireChart<Table>() {
  return chartWith<Table, WireContext, ExecutorInput>().extend({
    guards: {
      isAgent: ({ context, event }) => event.peer === context.agent,
      checkpoints: ({ context }) => context.checkpoint,
    },
  })
}

export function wireContext({ input }: { input: ExecutorInput }): WireContext {
  return { agent: input.agent, checkpoint: input.checkpoint }
}

export function call<Name extends keyof ExecutorCallbacks>(
  api: WireApi,
  name: Name,
  body: SentBy['execdriver'][Name],
): void {
  api.send(api.data.input.code, name, body)
}

/** Adds uuid and timestamp to an update and stores it until it is acknowledged. Source: exec.cpp, sendStatusUpdate. */
export function keepUpdate(api: WireApi, event: Received<'execdriver', 'sendStatusUpdate'>): StatusUpdate {
  const { status } = event.body
  const { frameworkId, executorId, slaveId } = api.data.input
  const uuid = api.uuid()
  const timestamp = (EPOCH_MS + api.now) / 1000
  const stamped = { ...status, slaveId, executorId, timestamp, uuid }
  const update: StatusUpdate = { frameworkId, executorId, slaveId, status: stamped, timestamp, uuid }
  api.data.updates.set(uuid, update)
  return update
}

export function forgetUpdate(api: WireApi, { taskId, uuid }: { taskId: string; uuid: string }): void {
  api.data.updates.delete(uuid)
  api.data.tasks.delete(taskId)
}

export function linkAgent(api: WireApi): void {
  api.link(api.data.input.agent)
}

/**
 * Asks the executor to end. If it does not, the process group is killed after the grace period. Source: exec.cpp,
 * ShutdownProcess.
 */
function callShutdown(api: WireApi): void {
  call(api, 'shutdown', {})
  api.arm('executorShutdownGrace', api.data.input.shutdownGraceMs, { type: 'executorShutdownGrace' })
}

export function endProcess(api: WireApi): void {
  const { driver } = api.data.input
  api.endProcess(driver.replace(/^execdriver:/, 'container:'))
}

function callMessage(api: WireApi, event: Received<'execdriver', 'FrameworkToExecutorMessage' | 'MESSAGE'>) {
  call(api, 'frameworkMessage', { data: event.body.data })
}

/** Effects shared by the driver and the library. */
export const WIRE_EFFECTS = {
  callShutdown,
  callMessage: on(['FrameworkToExecutorMessage', 'MESSAGE'], callMessage),
  waitForAgent: (api) => api.arm('recoveryTimeout', api.data.input.recoveryTimeoutMs, { type: 'recoveryTimeout' }),
  stopWaiting: (api) => api.cancel('recoveryTimeout'),
  endProcess,
} satisfies Effects<WireApi>
