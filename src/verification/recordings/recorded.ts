/**
 * Parses a recording of a real cluster into an event log. README.md describes its JSON lines, such as
 * `{ "kind": "msg", "t": 120, "from": "master", "to": "fw:shop", "msg": "ResourceOffersMessage", "offers": […] }`.
 * `t` is the time in ms.
 */
import { asTexts, asList, asObjects } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import { formatResources, parseResources } from '#model/resources.ts'
import { withHttpEndpoints } from './httpEnds.ts'
import { actorOf, type Lookups, lookupsOf, type Line, nameOf, number, readLines, textOrNull } from './lines.ts'
import {
  detailText,
  isAcknowledgement,
  type Actor,
  type LoggedEvent,
  type EventLog,
  type LoggedOffer,
  brokenLinkEvent,
  DEFAULT_REFUSE_SECONDS,
  isOfferAnswer,
} from './eventLog.ts'

/** Parses a recording. The recording ends where the test begins its clean-up, or with the last line. */
export function recordedLog(source: string): Result<EventLog, string> {
  const read = readLines(source)
  if (!read.ok) return read
  const all = withHttpEndpoints(read.value)
  const lookups = lookupsOf(all)
  const cleanupIndex = all.findIndex(
    (line) => line['kind'] === 'mark' && textOrNull(line['text'])?.startsWith('cleanup'),
  )
  const lines = cleanupIndex < 0 ? all : all.slice(0, cleanupIndex)
  const endMs = number((cleanupIndex < 0 ? all.at(-1) : all[cleanupIndex])?.['t']) ?? 0
  const items = lines.flatMap((line, position) => eventOf(line, position, lookups) ?? [])
  if (items.length === 0) return err('the recording tells of no message')
  return ok({ items, endMs })
}

/** Resources in canonical form; invalid ones stay unchanged. */
function canonical(resources: unknown): string | null {
  if (typeof resources !== 'string') return null
  const parsed = parseResources(resources)
  return parsed.ok ? formatResources(parsed.value) : resources
}

/** Whether a call belongs to a scheduler or an executor; operators' HTTP requests are the scenario's actions. */
function isSchedulerOrExecutorCall(line: Line): boolean {
  const path = textOrNull(line['msg']) ?? textOrNull(line['path']) ?? ''
  return !path.includes('/') || path.includes('/scheduler') || path.includes('/executor')
}

function offersOf(line: Line, { actorByAgentId }: Lookups): readonly LoggedOffer[] {
  return asObjects(line['offers']).flatMap((offer) => {
    const id = textOrNull(offer['offer'])
    const agentId = textOrNull(offer['agent']) ?? ''
    const agent = actorByAgentId.get(agentId) ?? agentId
    if (id === null) return []
    const role = textOrNull(offer['role']) ?? '*'
    return [{ id, role, resources: canonical(offer['resources']) ?? '', agent }]
  })
}

function launchesOf(line: Line): LoggedEvent['launches'] {
  return asObjects(line['operations']).flatMap((operation) =>
    asObjects(operation['tasks']).map((task) => ({
      task: textOrNull(task['task']) ?? '',
      resources: canonical(task['resources']) ?? '',
    })),
  )
}

function detailOf(line: Line, name: string): string {
  return detailText(name, {
    connected: line['connected'],
    pingTimeoutSeconds: line['total_ping_timeout_s'],
    roles: Array.isArray(line['roles']) ? line['roles'] : undefined,
    tasks: asObjects(line['tasks']),
    message: textOrNull(line['message']),
  })
}

/** In these messages, the key `executor` may hold the executor's type instead of its id, so we ignore it. */
const LAUNCHES: ReadonlySet<string> = new Set(['RunTaskMessage', 'RunTaskGroupMessage', 'LAUNCH', 'LAUNCH_GROUP'])

/** Executor of a line: named in it, or the process at one of its ends. */
function executorOf(line: Line, from: Actor, to: Actor): string | null {
  const { executor } = line
  if (typeof executor === 'string' && !LAUNCHES.has(nameOf(line) ?? '')) return executor
  return [from, to].find(({ role }) => role === 'executor')?.id ?? null
}

function messageEventOf(line: Line, position: number, at: number, lookups: Lookups): LoggedEvent | null {
  const sender = line['from'] ?? (line['kind'] === 'http_event' ? 'master' : null)
  const receiver = line['to'] ?? line['at'] // The key `at` names the process that recorded the line.
  const [from, to] = [actorOf(sender, /* otherEnd */ receiver), actorOf(receiver, /* otherEnd */ sender)]
  const name = nameOf(line)
  if (!from || !to || name === null) return null
  const scheduler = [from, to].find(({ role }) => role === 'framework')?.id
  const schedulersFramework = scheduler === undefined ? null : (lookups.frameworkIdByActor.get(scheduler) ?? scheduler)
  const agent = textOrNull(line['agent'])
  const uuid = textOrNull(line['uuid'])
  const refuseSeconds = number(line['refuse_s']) ?? (isOfferAnswer(name) ? DEFAULT_REFUSE_SECONDS : null)
  return {
    position,
    kind: 'message',
    at,
    receivedAt: line['kind'] === 'msg' ? number(line['recv_t']) : at,
    from,
    to,
    name,
    framework: textOrNull(line['framework']) ?? schedulersFramework,
    task: textOrNull(line['task']),
    executor: executorOf(line, from, to),
    agent: agent === null ? null : (lookups.actorByAgentId.get(agent) ?? agent),
    state: textOrNull(line['state']),
    reason: textOrNull(line['reason']),
    source: textOrNull(line['source']),
    acknowledges: uuid !== null && isAcknowledgement({ name }) ? (lookups.stateByUpdateUuid.get(uuid) ?? null) : null,
    latestState: textOrNull(line['latest_state']),
    offers: offersOf(line, lookups),
    offerIds: asTexts([...asList(line['offers']), line['offer']]), // In an answer, `offers` lists only ids.
    refuseMs: refuseSeconds === null ? null : refuseSeconds * 1000,
    launches: launchesOf(line),
    resources: canonical(line['resources']),
    detail: detailOf(line, name),
  }
}

/** Null for a line that is not compared. */
function eventOf(line: Line, position: number, lookups: Lookups): LoggedEvent | null {
  const { kind, from, to, t: at } = line
  if (typeof at !== 'number') return null
  if (kind === 'link_broken') return brokenLinkEvent(position, at, actorOf(from, to), actorOf(to, from))
  const isMessage = kind === 'msg' || kind === 'http_event' || (kind === 'http_call' && isSchedulerOrExecutorCall(line))
  return isMessage ? messageEventOf(line, position, at, lookups) : null
}
