/** Converts a simulated trace to an event log (messages and broken links), for comparison with a real recording. */
import { devolve } from '#model/dialects.ts'
import type {
  Filters,
  FrameworkInfo,
  Offer,
  Operation,
  StatusUpdate,
  Task,
  TaskInfo,
  TaskStatus,
} from '#model/messages/objects.ts'
import { baseComponentOf, roleOf } from '#model/roles.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { agentIds } from '#sim/kernel/sim.ts'
import {
  makeLoggedEvent,
  detailText,
  isAcknowledgement,
  isUpdate,
  type Actor,
  type LoggedEvent,
  type EventLog,
  brokenLinkEvent,
  DEFAULT_REFUSE_SECONDS,
  isOfferAnswer,
} from './eventLog.ts'

/** Fields of all compared messages; all are optional, because one function reads every body. */
interface AnyBody {
  readonly frameworkId?: string
  readonly executorId?: string
  readonly slaveId?: string
  readonly taskId?: string
  readonly uuid?: string
  readonly update?: StatusUpdate
  readonly status?: TaskStatus
  readonly task?: TaskInfo
  readonly tasks?: readonly Task[]
  readonly offers?: readonly Offer[]
  readonly offerIds?: readonly string[]
  readonly offerId?: string
  readonly filters?: Filters
  readonly operations?: readonly Operation[]
  readonly frameworkInfo?: FrameworkInfo
  readonly connected?: boolean
  readonly connection?: { readonly totalPingTimeoutSeconds: number }
  readonly slave?: { readonly resources: string; readonly id?: string }
  readonly message?: string
}

interface ScanState {
  readonly trace: TraceStore
  readonly agentNames: ReadonlySet<string>
  /** Lookups that are filled while reading. A name is the scenario's, an id is Mesos'. */
  readonly frameworkNameById: Map<string, string>
  readonly agentNameById: Map<string, string>
  readonly stateByUpdateUuid: Map<string, string>
}

/** Creates the log; `position` of an event is the index of its trace record. */
export function simulatedLog(trace: TraceStore, scenario: Scenario): EventLog {
  const lookups = { frameworkNameById: new Map(), agentNameById: new Map(), stateByUpdateUuid: new Map() }
  const scan: ScanState = { trace, agentNames: agentIds(scenario), ...lookups }
  const items: (LoggedEvent | null)[] = []
  for (let i = 0; i < trace.count; i += 1) {
    if (trace.type[i] === RECORD.sent) items.push(messageEventAt(scan, i))
    if (trace.type[i] === RECORD.exited) items.push(brokenLinkEventAt(scan, i))
  }
  return { items: items.filter((event) => event !== null), endMs: trace.at[trace.count - 1] ?? 0 }
}

function actorOf({ agentNames }: ScanState, id: string): Actor | null {
  const role = roleOf(id, (candidate) => agentNames.has(candidate))
  if (role === 'master') return { role, id: 'master' }
  if (role === 'agent') return { role, id }
  // The other ids are `driver:FRAMEWORK`, `observer:AGENT` and `execdriver:EXECUTOR@AGENT`.
  const name = id.slice(id.indexOf(':') + 1)
  if (role === 'driver') return { role: 'framework', id: name }
  if (role === 'observer') return { role, id: name }
  return role === 'execdriver' ? { role: 'executor', id: name.slice(0, name.lastIndexOf('@')) } : null
}

function updateLookups(scan: ScanState, to: Actor, name: string, body: AnyBody): void {
  const { frameworkId, slaveId, update, status } = body
  const registers = name === 'FrameworkRegisteredMessage' || name === 'SUBSCRIBED'
  if (registers && frameworkId !== undefined && to.role === 'framework')
    scan.frameworkNameById.set(frameworkId, baseComponentOf(to.id))
  const admits = name === 'SlaveRegisteredMessage' || name === 'SlaveReregisteredMessage'
  if (admits && slaveId !== undefined) scan.agentNameById.set(slaveId, to.id)
  for (const { slaveId: agent, hostname } of body.offers ?? []) scan.agentNameById.set(agent, hostname)
  const reported = update?.status ?? status
  const uuid = update?.uuid ?? reported?.uuid
  if (reported && uuid !== undefined) scan.stateByUpdateUuid.set(uuid, reported.state)
}

function launchesOf(operations: readonly Operation[] | undefined): LoggedEvent['launches'] {
  return (operations ?? []).flatMap((operation) => {
    if (operation.type !== 'LAUNCH' && operation.type !== 'LAUNCH_GROUP') return []
    const infos = operation.type === 'LAUNCH' ? operation.taskInfos : operation.taskGroup.tasks
    return infos.map(({ taskId, resources }) => ({ task: taskId, resources }))
  })
}

function detailOf(name: string, body: AnyBody): string {
  const pingTimeoutSeconds = body.connection?.totalPingTimeoutSeconds
  return detailText(name, { ...body, pingTimeoutSeconds, roles: body.frameworkInfo?.roles })
}

function offerFieldsOf(name: string, body: AnyBody): Partial<LoggedEvent> {
  const { offers = [], offerIds, offerId } = body
  return {
    offers: offers.map(({ id, resources, allocationInfo, hostname }) => ({
      id,
      role: allocationInfo.role,
      resources,
      agent: hostname,
    })),
    offerIds: offerIds ?? (offerId === undefined ? [] : [offerId]),
    refuseMs: isOfferAnswer(name) ? (body.filters?.refuseSeconds ?? DEFAULT_REFUSE_SECONDS) * 1000 : null,
    launches: launchesOf(body.operations),
  }
}

function statusFieldsOf(scan: ScanState, name: string, body: AnyBody): Partial<LoggedEvent> {
  const { update, status, uuid } = body
  const reported = isUpdate({ name }) ? (update?.status ?? status) : undefined
  return {
    state: reported?.state ?? null,
    reason: reported?.reason ?? null,
    source: reported?.source ?? null,
    latestState: update?.latestState ?? null,
    acknowledges: isAcknowledgement({ name }) && uuid !== undefined ? (scan.stateByUpdateUuid.get(uuid) ?? null) : null,
  }
}

function subjectsOf(scan: ScanState, from: Actor, to: Actor, body: AnyBody): Partial<LoggedEvent> {
  const { update, status, task } = body
  // A scheduler that took over has the id `FRAMEWORK~2`; `baseComponentOf` drops the suffix.
  const frameworkActor = [from, to].find(({ role }) => role === 'framework')
  const frameworkId = body.frameworkId ?? update?.frameworkId ?? body.frameworkInfo?.id
  const frameworkById = frameworkId === undefined ? undefined : scan.frameworkNameById.get(frameworkId)
  const agentId = body.slaveId ?? update?.slaveId ?? status?.slaveId ?? body.slave?.id
  return {
    framework: frameworkActor ? baseComponentOf(frameworkActor.id) : (frameworkById ?? null),
    task: body.taskId ?? update?.status.taskId ?? status?.taskId ?? task?.taskId ?? null,
    executor: [from, to].find(({ role }) => role === 'executor')?.id ?? body.executorId ?? null,
    agent: agentId === undefined ? null : (scan.agentNameById.get(agentId) ?? agentId),
    resources: task?.resources ?? body.slave?.resources ?? null,
  }
}

function isInMasterProcess({ role }: Actor): boolean {
  return role === 'master' || role === 'observer'
}

/** Event for a message between two processes; null for others, and for HTTP answers, which recordings lack. */
function messageEventAt(scan: ScanState, i: number): LoggedEvent | null {
  const { trace } = scan
  const from = actorOf(scan, trace.fromAt(i))
  const to = actorOf(scan, trace.toAt(i))
  const name = trace.nameAt(i)
  const isHttpStatus = /^\d{3}$/.test(name)
  if (!from || !to || isHttpStatus || (isInMasterProcess(from) && isInMasterProcess(to))) return null
  const body = devolve<AnyBody>((trace.body(i) ?? {}) as AnyBody) // From v1 to v0 field names.
  updateLookups(scan, to, name, body)
  const outcomeOrdinal = trace.outcomeOrdinal[i] as number // Its delivery or loss; negative if none.
  const delivered = outcomeOrdinal >= 0 && trace.type[outcomeOrdinal] === RECORD.delivered
  return makeLoggedEvent({
    position: i,
    kind: 'message',
    at: trace.at[i] as number,
    receivedAt: delivered ? (trace.at[outcomeOrdinal] as number) : null,
    from,
    to,
    name,
    ...subjectsOf(scan, from, to, body),
    ...statusFieldsOf(scan, name, body),
    ...offerFieldsOf(name, body),
    detail: detailOf(name, body),
  })
}

/** The ends are swapped: in an `exited` record, `from` is the one who notices. */
function brokenLinkEventAt(scan: ScanState, i: number): LoggedEvent | null {
  const { trace } = scan
  return brokenLinkEvent(i, trace.at[i] as number, actorOf(scan, trace.toAt(i)), actorOf(scan, trace.fromAt(i)))
}
