/**
 * Checks that no acknowledgement is forgotten by a component on its way: the scheduler that received an update, the
 * driver, the agent, its status-update manager. Source: docs/reference/mesos.md#scheduler-callbacks,
 * #acknowledgements.
 * An ordinal is the index of a trace record; `trace.link` leads from a delivery to the `sent` record with the body.
 * In a message's records, `from` and `to` are components; in a `state` record, a component and its new state.
 */
import type { TraceStore } from '#model/trace/store.ts'

/** Maximum time in virtual ms that a scheduler needs besides its callback: Marathon stores the update first. */
const PROCESSING_MS = 2000

/** Upper bound for a scheduler's callback time in fuzzed scenarios; the trace does not contain the actual value. */
const CALLBACK_MS = 1000

interface Status {
  readonly taskId: string
  readonly uuid?: string
  readonly slaveId?: string
  readonly agentId?: string
}

export function acknowledgementError(trace: TraceStore): string | null {
  return schedulerError(trace) ?? managerError(trace) ?? agentError(trace)
}

/** If the delivery is a driver's callback with an update that needs an acknowledgement, returns its task and uuid. */
function deliveredUpdate(trace: TraceStore, delivery: number): { taskId: string; uuid: string } | null {
  const name = trace.nameAt(delivery)
  if (name !== 'statusUpdate' && name !== 'received') return null // The callbacks of v0 and v1.
  const body = trace.body(trace.sentRecordOf(delivery))
  const callback = body as { status?: Status; events?: readonly { type: string; body: { status?: Status } }[] }
  const status = callback.status ?? callback.events?.find(({ type }) => type === 'UPDATE')?.body.status
  if (status?.uuid === undefined || (status.slaveId ?? status.agentId) === undefined) return null
  return { taskId: status.taskId, uuid: status.uuid }
}

/** Whether a v0 driver or a v1 library, respectively, is connected to the master. */
function isConnected(state: string | undefined): boolean {
  return state === 'running.connected' || state === 'started.linked.subscribed'
}

const uuidAt = (trace: TraceStore, sent: number): string => (trace.body(sent) as { uuid: string }).uuid

/** A scheduler acknowledges each update in time, unless its state or that of its driver changes, as in a failover. */
function schedulerError(trace: TraceStore): string | null {
  const states = new Map<string, string>()
  let owed: { framework: string; driver: string; taskId: string; uuid: string; dueMs: number }[] = []
  for (let i = 0; i < trace.count; i += 1) {
    const [type, from, to, at] = [trace.typeOf(i), trace.fromAt(i), trace.toAt(i), trace.at[i] as number]
    if (type === 'state') {
      states.set(from, to)
      owed = owed.filter(({ framework, driver }) => from !== framework && from !== driver)
    } else if (type === 'sent' && trace.nameAt(i) === 'ACKNOWLEDGE') {
      owed = owed.filter(({ driver, uuid }) => from !== driver || uuid !== uuidAt(trace, i))
    } else if (type === 'delivered' && isConnected(states.get(from)) && from === `driver:${to}`) {
      const update = deliveredUpdate(trace, i)
      if (update) owed.push({ ...update, framework: to, driver: from, dueMs: at + CALLBACK_MS + PROCESSING_MS })
    }
    // A message may itself lead to the acknowledgement, so deadlines are checked only at other records.
    const overdue = type !== 'sent' && type !== 'delivered' && owed.find(({ dueMs }) => dueMs < at)
    if (overdue) return `${overdue.framework} never acknowledged an update of ${overdue.taskId}`
  }
  return null
}

/** A running agent passes each acknowledgement on to its status-update manager. */
function agentError(trace: TraceStore): string | null {
  const states = new Map<string, string>()
  const pendingDeliveries = new Set<number>()
  for (let i = 0; i < trace.count; i += 1) {
    const [type, name] = [trace.typeOf(i), trace.nameAt(i)]
    if (type === 'state') states.set(trace.machineAt(i), trace.newStateAt(i))
    if (type === 'sent' && name === 'acknowledgement') pendingDeliveries.delete(trace.cause[i] as number)
    if (type !== 'delivered' || name !== 'StatusUpdateAcknowledgementMessage') continue
    if (trace.fromAt(i) === 'master' && states.get(trace.toAt(i))?.startsWith('running')) pendingDeliveries.add(i)
  }
  const [dropped] = pendingDeliveries
  return dropped === undefined ? null : `${trace.toAt(dropped)} did not pass on an acknowledgement (record ${dropped})`
}

/** A status-update manager, whose id is `updates:AGENT`, never resends an acknowledged update. */
function managerError(trace: TraceStore): string | null {
  const acknowledged = new Set<string>()
  for (let i = 0; i < trace.count; i += 1) {
    const [type, name, from] = [trace.typeOf(i), trace.nameAt(i), trace.fromAt(i)]
    if (type === 'delivered' && name === 'acknowledgement')
      acknowledged.add(`${trace.toAt(i)} ${uuidAt(trace, trace.sentRecordOf(i))}`)
    if (type !== 'sent' || name !== 'forward' || !from.startsWith('updates:')) continue
    const { uuid, taskId } = (trace.body(i) as { update: { status: Status } }).update.status
    if (acknowledged.has(`${from} ${uuid}`)) return `${from} sends an update of ${taskId} again that was acknowledged`
  }
  return null
}
