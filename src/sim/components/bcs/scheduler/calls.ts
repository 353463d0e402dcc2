/** Calls of the BCS scheduler through the v1 library. Source: docs/reference/bcs.md#connections, #scheduler. */
import { evolve } from '#model/dialects.ts'
import type { FrameworkInfo, Operation } from '#model/messages/objects.ts'
import { plainFrameworkInfo } from '../../batch/frameworkInfo.ts'
import { sendCall, sendSubscribe } from '../../driver/v1.ts'
import type { BcsApi, BcsData, Taskgroup } from './data.ts'
import { recordCause } from '../../causes.ts'
import type { KillReason } from '#model/trace/causes.ts'

/** Failover timeout: 7 days. */
const FAILOVER_SECONDS = 604_800
/** Filter of declines and of an ACCEPT's unused resources. */
const FILTERS = { refuseSeconds: 1 }

function frameworkInfo({ spec, store }: BcsData): FrameworkInfo {
  const capabilities = [...new Set(['PARTITION_AWARE' as const, ...(spec.capabilities ?? [])])]
  return {
    ...plainFrameworkInfo({ ...spec, capabilities }),
    ...(store.frameworkId === null ? {} : { id: store.frameworkId }),
    failoverTimeout: FAILOVER_SECONDS,
    checkpoint: true,
  }
}

export function subscribe(api: BcsApi): void {
  sendSubscribe(api, { frameworkInfo: frameworkInfo(api.data), suppressedRoles: api.data.spec.suppressedRoles })
}

export function accept(api: BcsApi, offerId: string, operation: Operation): void {
  sendCall(api, 'ACCEPT', { offerIds: [offerId], operations: [evolve(operation)], filters: FILTERS })
}

export function decline(api: BcsApi, offerIds: readonly string[]): void {
  sendCall(api, 'DECLINE', { offerIds, filters: FILTERS })
}

/** Kills a taskgroup by shutting down its executor. */
export function shutdown(api: BcsApi, { id, slaveId, tasks }: Taskgroup, reason: KillReason): void {
  for (const task of tasks.keys()) recordCause(api, { note: 'kill', framework: api.data.framework, task, reason })
  sendCall(api, 'SHUTDOWN', { executorId: id, agentId: slaveId })
}
