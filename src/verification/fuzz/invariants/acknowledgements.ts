/**
 * Checks that no acknowledgement is forgotten by a component on its way: the scheduler that received an update, the
 * driver, the agent, its status-update manager. Source: docs/reference/mesos.md#scheduler-callbacks,
 * #acknowledgements.
 * An ordinal is the index of a trace record; `trace.link` leads from a delivery to the `sent` record with the body.
 */
import type { TraceStore } from '#model/trace/store.ts'

/** Maximum time in virtual ms that a scheduler needs besides its callback: Marathon stores the update first. */
const PROCESSING_MS = 2000

interface Update {
  readonly framework: string
  readonly uuid: string
  readonly taskId: string
  readonly ordinal: number
  readonly at: number
}

interface Status {
  readonly taskId: string
  readonly uuid?: string
  readonly slaveId?: string
  readonly agentId?: string
}

interface Tracking {
  /** Dotted state path of each component, and the ordinal of its last change. */
  readonly states: Map<string, { readonly path: string; readonly since: number }>
  /** Status updates that a scheduler received and must acknowledge. */
  owed: Update[]
  /** Acknowledgements to agents that they must forward to their manager: ordinals of `delivered`. */
  readonly toManager: Set<number>
  /** `MANAGER UUID` of each acknowledged update. The id of an agent's status-update manager is `updates:AGENT`. */
  readonly acknowledged: Set<string>
}

/** The status in a callback of either API, or null if it needs no acknowledgement. */
function statusIn(name: string, body: unknown): { readonly taskId: string; readonly uuid: string } | null {
  if (name !== 'statusUpdate' && name !== 'received') return null
  const callback = body as { status?: Status; events?: readonly { type: string; body: { status?: Status } }[] }
  const status = callback.status ?? callback.events?.find(({ type }) => type === 'UPDATE')?.body.status
  if (status?.uuid === undefined || (status.slaveId ?? status.agentId) === undefined) return null
  return { taskId: status.taskId, uuid: status.uuid }
}

/** Whether a v0 driver or a v1 library, respectively, is connected to the master. */
function isConnected(state: string | undefined): boolean {
  return state === 'running.connected' || state === 'started.linked.subscribed'
}

function trackDelivery(trace: TraceStore, tracking: Tracking, i: number): void {
  const name = trace.nameAt(i)
  const to = trace.toAt(i)
  const from = trace.fromAt(i)
  if (name === 'StatusUpdateAcknowledgementMessage' && from === 'master') {
    if (tracking.states.get(to)?.path.startsWith('running')) tracking.toManager.add(i)
  } else if (name === 'acknowledgement') {
    tracking.acknowledged.add(`${to} ${(trace.body(trace.link[i] as number) as { uuid: string }).uuid}`)
  } else if (from === `driver:${to}` && isConnected(tracking.states.get(from)?.path)) {
    const status = statusIn(name, trace.body(trace.link[i] as number))
    const at = trace.at[i] as number
    if (status) tracking.owed.push({ framework: to, uuid: status.uuid, taskId: status.taskId, ordinal: i, at })
  }
}

function checkSentMessage(trace: TraceStore, tracking: Tracking, i: number): string | null {
  const name = trace.nameAt(i)
  const from = trace.fromAt(i)
  if (name === 'acknowledgement') tracking.toManager.delete(trace.cause[i] as number)
  if (name === 'ACKNOWLEDGE') {
    const { uuid } = trace.body(i) as { uuid: string }
    tracking.owed = tracking.owed.filter((update) => update.uuid !== uuid || `driver:${update.framework}` !== from)
  }
  if (name === 'forward' && from.startsWith('updates:')) {
    const { status } = (trace.body(i) as { update: { status: Status } }).update
    if (tracking.acknowledged.has(`${from} ${status.uuid}`))
      return `${from} sends an update of ${status.taskId} again that was acknowledged`
  }
  return null
}

/**
 * Error text for an overdue acknowledgement, or null. A component whose state has changed since is skipped: it may
 * have ended, failed over, or lost its master.
 */
function overdue(tracking: Tracking, now: number): string | null {
  const late = tracking.owed.filter(({ at }) => at + CALLBACK_MS + PROCESSING_MS < now)
  if (late.length === 0) return null
  const expired = new Set(late)
  tracking.owed = tracking.owed.filter((update) => !expired.has(update))
  const forgotten = late.find(({ framework, ordinal }) =>
    [framework, `driver:${framework}`].every((id) => (tracking.states.get(id)?.since ?? -1) < ordinal),
  )
  return forgotten ? `${forgotten.framework} never acknowledged an update of ${forgotten.taskId}` : null
}

/** Upper bound for a scheduler's callback time in fuzzed scenarios; the trace does not contain the actual value. */
const CALLBACK_MS = 1000

export function acknowledgementError(trace: TraceStore): string | null {
  const tracking: Tracking = { states: new Map(), owed: [], toManager: new Set(), acknowledged: new Set() }
  for (let i = 0; i < trace.count; i += 1) {
    const type = trace.typeOf(i)
    if (type === 'state') tracking.states.set(trace.fromAt(i), { path: trace.toAt(i), since: i })
    if (type === 'delivered') {
      trackDelivery(trace, tracking, i)
      continue
    }
    const fault = type === 'sent' ? checkSentMessage(trace, tracking, i) : overdue(tracking, trace.at[i] as number)
    if (fault !== null) return fault
  }
  const [dropped] = tracking.toManager
  return dropped === undefined ? null : `${trace.toAt(dropped)} did not pass on an acknowledgement (record ${dropped})`
}
