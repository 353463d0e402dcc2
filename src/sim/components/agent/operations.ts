/**
 * Results of operations on an agent's resources. They are sent as reliably as task states. Source: slave.cpp,
 * applyOperation, sendOperationStatusUpdate, operationStatusAcknowledgement; status_update_manager/operation.cpp.
 */
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { Effects } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import { MASTER } from '../detector.ts'
import { type AgentApi } from './data.ts'
import { agentDisk } from './disk.ts'
import { endDrainIfDone } from './removal.ts'
import { RETRY_MAX_MS, RETRY_MIN_MS } from './updatesData.ts'

const timerOf = (operationUuid: string): string => `operationRetry ${operationUuid}`

/** Reports an operation as finished. The resources are changed already, so it cannot fail any more. */
export function sendOperationFinished(
  api: AgentApi,
  { frameworkId, operationUuid }: MessageBodies['ApplyOperationMessage'],
): void {
  const slaveId = api.data.info.id ?? ''
  agentDisk(api).operations[operationUuid] = {
    slaveId,
    operationUuid,
    ...(frameworkId === undefined ? {} : { frameworkId }),
    status: { state: 'OPERATION_FINISHED', uuid: api.uuid(), slaveId },
  }
  // An agent that is not registered sends the stored update later, in `resumeOperations`.
  if (api.stateOf(api.id) === 'running') sendWithRetry(api, operationUuid, RETRY_MIN_MS)
}

function sendWithRetry(api: AgentApi, operationUuid: string, retryMs: number): void {
  const body = agentDisk(api).operations[operationUuid]
  if (!body) return
  api.send(MASTER, 'UpdateOperationStatusMessage', body)
  api.startTimer(timerOf(operationUuid), retryMs, { type: 'operationRetry', operation: operationUuid, retryMs })
}

export function pauseOperations(api: AgentApi): void {
  for (const operation of Object.keys(agentDisk(api).operations)) api.cancelTimer(timerOf(operation))
}

export function resumeOperations(api: AgentApi): void {
  for (const operation of Object.keys(agentDisk(api).operations)) sendWithRetry(api, operation, RETRY_MIN_MS)
}

const on = receiver<AgentApi, 'agent'>()

export const OPERATION_EFFECTS = {
  acknowledgeOperation: on('AcknowledgeOperationStatusMessage', (api, { body: { operationUuid } }) => {
    delete agentDisk(api).operations[operationUuid]
    api.cancelTimer(timerOf(operationUuid))
    endDrainIfDone(api)
  }),
  operationRetry: (api, event) => {
    const { operation, retryMs } = event as unknown as { operation: string; retryMs: number }
    sendWithRetry(api, operation, Math.min(retryMs * 2, RETRY_MAX_MS))
  },
  /** Drops operations that never arrived. There is no retry: the master asks again after the next registration. */
  reconcileOperations: on('ReconcileOperationsMessage', (api, event) => {
    const slaveId = api.data.info.id ?? ''
    for (const { operationUuid } of event.body.operations)
      if (!(operationUuid in agentDisk(api).operations)) {
        const status = { state: 'OPERATION_DROPPED', slaveId } as const
        api.send(MASTER, 'UpdateOperationStatusMessage', { slaveId, operationUuid, status })
      }
  }),
} satisfies Effects<AgentApi>
