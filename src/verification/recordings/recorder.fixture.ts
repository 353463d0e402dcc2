/**
 * Writes a simulated run in the format of a recording (README.md), with only the data that its recorder has: names
 * of processes and short ids, but no causes.
 */
import { recordAt } from '#model/trace/decode.ts'
import type { SentRecord, TraceRecord } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { RecordedLine } from './recording.fixture.ts'

/** Label of a component, or null if it is not a process of its own. */
function labelOf(id: string): string | null {
  if (id === 'master') return id
  if (id.startsWith('observer:')) return 'master.observer'
  if (id.startsWith('driver:')) return `fw:${id.slice('driver:'.length)}`
  if (id.startsWith('execdriver:')) return `executor(${id.slice('execdriver:'.length, id.lastIndexOf('@'))})`
  return /^agent\d+$/.test(id) ? id : null
}

/** Short form of an id: `S0`, `O3`, `F0000`, or the first digits of a uuid. */
function short(id: unknown): unknown {
  if (typeof id !== 'string') return id
  const [, numbered] = /-([SO]\d+)$/.exec(id) ?? []
  const [, framework] = /^[0-9a-f-]{36}-(\d{4})$/.exec(id) ?? []
  return numbered ?? (framework === undefined ? id.slice(0, 8) : `F${framework}`)
}

type Status = {
  readonly [key in 'taskId' | 'slaveId' | 'agentId' | 'state' | 'reason' | 'source' | 'uuid']?: string
}

interface Task {
  readonly taskId?: string
  readonly resources?: string
}

interface Offer {
  readonly id: string
  readonly slaveId?: string
  readonly agentId?: string
  readonly allocationInfo: { readonly role: string }
  readonly resources: string
}

interface Operation {
  readonly type: string
  readonly taskInfos?: readonly Task[]
  readonly taskGroup?: { readonly tasks: readonly Task[] }
}

/** Members of the messages that a recording contains. Each message has some of them. */
interface Body extends Status {
  readonly frameworkId?: string
  readonly executorId?: string
  readonly message?: string
  readonly connected?: boolean
  readonly offerId?: string
  readonly offerIds?: readonly string[]
  readonly offers?: readonly Offer[]
  readonly operations?: readonly Operation[]
  readonly tasks?: unknown
  readonly task?: Task
  readonly slave?: { readonly id?: string; readonly resources?: string }
  readonly frameworkInfo?: { readonly id?: string; readonly name: string; readonly roles: readonly string[] }
  readonly connection?: { readonly totalPingTimeoutSeconds: number }
  readonly filters?: { readonly refuseSeconds?: number }
  readonly update?: {
    readonly status?: Status
    readonly frameworkId?: string
    readonly latestState?: string
    readonly uuid?: string
  }
  readonly status?: Status
}

function offersOf({ offers, offerIds, offerId }: Body): RecordedLine {
  if (offerId !== undefined) return { offer: short(offerId) }
  if (offerIds) return { offers: offerIds.map(short) }
  const result = offers?.map((offer) => ({
    offer: short(offer.id),
    agent: short(offer.slaveId ?? offer.agentId),
    role: offer.allocationInfo.role,
    resources: offer.resources,
  }))
  return result ? { offers: result } : {}
}

function operationsOf({ operations }: Body): RecordedLine {
  if (!operations) return {}
  const tasksOf = ({ taskInfos, taskGroup }: Operation) => taskInfos ?? taskGroup?.tasks ?? []
  const result = operations.map((operation) => ({
    op: operation.type,
    tasks: tasksOf(operation).map(({ taskId, resources }) => ({ task: taskId, resources })),
  }))
  return { operations: result }
}

function payloadOf(name: string, body: Body): RecordedLine {
  const { update, task, slave, frameworkInfo, connection } = body
  const status = update?.status ?? body.status
  const keys = {
    framework: short(body.frameworkId ?? update?.frameworkId ?? frameworkInfo?.id),
    task: body.taskId ?? status?.taskId ?? task?.taskId,
    executor: /RunTask|LAUNCH/.test(name) ? 'command' : body.executorId,
    agent: short(body.slaveId ?? body.agentId ?? status?.slaveId ?? status?.agentId ?? slave?.id),
    state: status?.state,
    reason: status?.reason,
    source: status?.source,
    uuid: short(body.uuid ?? update?.uuid ?? status?.uuid),
    latest_state: update?.latestState,
    message: body.message,
    resources: slave?.resources ?? task?.resources,
    connected: body.connected,
    total_ping_timeout_s: connection?.totalPingTimeoutSeconds,
    refuse_s: body.filters?.refuseSeconds,
    ...(name === 'SUBSCRIBE' && frameworkInfo ? { fw_name: frameworkInfo.name, roles: frameworkInfo.roles } : {}),
    ...(name === 'ReregisterSlaveMessage' ? { tasks: body.tasks } : {}),
    ...offersOf(body),
    ...operationsOf(body),
  }
  return Object.fromEntries(Object.entries(keys).filter(([, value]) => value !== undefined))
}

interface Recorder {
  /** Time of reception of each message, by its id. */
  readonly received: ReadonlyMap<string, number>
  /** Processes that use HTTP. */
  readonly overHttp: ReadonlySet<string>
}

/** Line for a message. Over HTTP a call names no client, and only the time of its reception is recorded. */
function sentLine({ received, overHttp }: Recorder, record: SentRecord): RecordedLine | null {
  const [from, to] = [labelOf(record.from), labelOf(record.to)]
  const isInside = from?.startsWith('master') === true && to?.startsWith('master') === true
  if (from === null || to === null || isInside || /^\d{3}$/.test(record.name)) return null
  const { name } = record
  const payload = payloadOf(name, (record.body ?? {}) as Body)
  const at = received.get(record.id)
  if (!overHttp.has(record.from) && !overHttp.has(record.to)) {
    const isCall = from.startsWith('fw:') && /^[A-Z_]+$/.test(name)
    const named = isCall ? { msg: 'scheduler.Call', call: name } : { msg: name }
    return { t: record.at, kind: 'msg', from, to, ...named, ...payload, ...(at === undefined ? {} : { recv_t: at }) }
  }
  if (at === undefined) return null
  if (overHttp.has(record.to)) return { t: at, kind: 'http_event', from, to, event: name, ...payload }
  const path = to === 'master' ? '/api/v1/scheduler' : '/slave(1)/api/v1/executor'
  return { t: at, kind: 'http_call', from: 'http-client', to, msg: `POST ${path}`, call: name, ...payload }
}

export function asRecorded(trace: TraceStore): readonly RecordedLine[] {
  const records = Array.from({ length: trace.count }, (_, i): TraceRecord => recordAt(trace, i))
  const received = new Map(records.flatMap((record) => (record.type === 'delivered' ? [[record.id, record.at]] : [])))
  const subscribed = records.filter(
    (record): record is SentRecord => record.type === 'sent' && record.name === 'SUBSCRIBED',
  )
  const recorder = { received, overHttp: new Set(subscribed.map(({ to }) => to)) }
  const lines = records.flatMap((record): readonly RecordedLine[] => {
    if (record.type === 'sent') return [sentLine(recorder, record) ?? []].flat()
    if (record.type !== 'exited') return []
    const [from, to] = [labelOf(record.peer), labelOf(record.of)]
    return from && to ? [{ t: record.at, kind: 'link_broken', from, to }] : []
  })
  return [...lines, { t: records.at(-1)?.at ?? 0, kind: 'mark', text: 'cleanup' }]
}
