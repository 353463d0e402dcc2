/**
 * Checks that no component forgets the acknowledgement of a status update. The message changes its name on the way:
 *
 *     scheduler's driver → master       ACKNOWLEDGE
 *     master → agent                    StatusUpdateAcknowledgementMessage
 *     agent → status-update manager     acknowledgement
 *
 * The trace's records are read by index. A message has a `sent` record, which holds its body, and a `delivered` record.
 * Source: docs/reference/mesos.md#scheduler-callbacks, #acknowledgements.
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
  // An acknowledgement names the update's uuid and agent, so an update that lacks either gets none.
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
    const type = trace.typeOf(i)
    const nowMs = trace.at[i] as number
    if (type === 'sent' && trace.nameAt(i) === 'ACKNOWLEDGE') {
      owed = owed.filter(({ driver, uuid }) => !(driver === trace.fromAt(i) && uuid === uuidAt(trace, i)))
    } else if (type === 'delivered') {
      const [sender, receiver] = [trace.fromAt(i), trace.toAt(i)]
      const isCallback = isConnected(states.get(sender)) && sender === `driver:${receiver}`
      const update = isCallback ? deliveredUpdate(trace, i) : null
      const dueMs = nowMs + CALLBACK_MS + PROCESSING_MS
      if (update) owed.push({ ...update, framework: receiver, driver: sender, dueMs })
    } else if (type === 'state') {
      const component = trace.machineAt(i)
      states.set(component, trace.newStateAt(i))
      owed = owed.filter(({ framework, driver }) => component !== framework && component !== driver)
    }
    // This message may be about to cause the acknowledgement, so it is too early to report that as missing.
    if (type === 'sent' || type === 'delivered') continue
    const overdue = owed.find(({ dueMs }) => dueMs < nowMs)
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
    // The `cause` of the message to the manager is the index of the delivery that the agent was handling.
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
