/**
 * Fills in the senders of HTTP calls and the receivers of HTTP events where a real cluster's recording omits them:
 *
 *     { "kind": "http_call", "from": "http-client", "to": "master", "call": "SUBSCRIBE" }
 *     { "kind": "http_event", "from": "master", "to": "fw:shop", "event": "SUBSCRIBED", "framework": "F0000" }
 *
 * The answer shows that the call is from `fw:shop`. An executor is identified by its own id or by its task.
 * That scheduler's actor id is `shop`, and its framework id is `F0000`.
 */
import { actorIdOf, type Lookups, lookupsOf, type Line, nameOf, roleOf, text } from './lines.ts'

/** The same lines with both ends of each call and event, as far as they are known. */
export function withHttpEndpoints(lines: readonly Line[]): readonly Line[] {
  const withReceivers = lines.map((_, index) => withReceiver(lines, index))
  const lookups = lookupsOf(withReceivers)
  return withReceivers.map((_, index) => withCaller(withReceivers, index, lookups))
}

/** Whether a line is the SUBSCRIBED event of a scheduler, not of an executor. */
const isSchedulerSubscribed = (line: Line) => nameOf(line) === 'SUBSCRIBED' && roleOf(line['to']) === 'framework'

/** Actor id of the receiver of the next SUBSCRIBED from line `index` on. A missing framework id matches any other. */
function nextSubscriber(lines: readonly Line[], index: number, frameworkId: string | null): string | null {
  const matches = (id: string | null) => id === null || frameworkId === null || id === frameworkId
  const answer = lines.slice(index).find((line) => isSchedulerSubscribed(line) && matches(text(line['framework'])))
  return actorIdOf(answer?.['to'])
}

/** Actor id of the last process before line `index` that subscribed as this framework. */
function lastSubscriber(lines: readonly Line[], index: number, frameworkId: string): string | null {
  const isAnswer = (line: Line) => isSchedulerSubscribed(line) && line['framework'] === frameworkId
  return actorIdOf(lines.slice(0, index).findLast(isAnswer)?.['to'])
}

/** Actor id of the scheduler that makes the call in line `index`. */
function callerOf(lines: readonly Line[], index: number, { frameworkIdByActor }: Lookups): string | null {
  const line = lines[index] as Line
  const frameworkId = text(line['framework'])
  const isSubscribe = nameOf(line) === 'SUBSCRIBE'
  if (frameworkId !== null) {
    const caller = isSubscribe ? nextSubscriber(lines, index, frameworkId) : lastSubscriber(lines, index, frameworkId)
    const anyProcessOfFramework = [...frameworkIdByActor].find(([, id]) => id === frameworkId)?.[0]
    return caller ?? anyProcessOfFramework ?? null
  }
  if (!isSubscribe) return null
  // A first SUBSCRIBE has no id yet. Its framework's name may be a known actor id; else the next answer tells the caller.
  const frameworkName = text(line['fw_name'])
  if (frameworkName !== null && frameworkIdByActor.has(frameworkName)) return frameworkName
  return nextSubscriber(lines, index, null) ?? frameworkName
}

function executorLabelOf(line: Line): string | null {
  const executor = text(line['executor']) ?? text(line['task'])
  return executor === null ? null : `executor(${executor})`
}

function withCaller(lines: readonly Line[], index: number, lookups: Lookups): Line {
  const line = lines[index] as Line
  if (line['kind'] !== 'http_call' || roleOf(line['from']) !== null) return line
  const actorId = callerOf(lines, index, lookups)
  const from = roleOf(line['to']) === 'agent' ? executorLabelOf(line) : actorId && `fw:${actorId}`
  return from === null ? line : { ...line, from }
}

/**
 * Adds the receiver of an event that names no process: it belongs to its framework's stream, or without a framework
 * to the newest stream.
 */
function withReceiver(lines: readonly Line[], index: number): Line {
  const line = lines[index] as Line
  const receiver = line['to'] ?? line['at'] // `at` is the process at which a line was recorded.
  if (line['kind'] !== 'http_event' || roleOf(receiver) !== null) return line
  if (roleOf(line['from']) === 'agent') return { ...line, to: executorLabelOf(line) }
  const lastSubscribedEvent = lines
    .slice(0, index)
    .findLast((other) => other['kind'] === 'http_event' && nameOf(other) === 'SUBSCRIBED')
  const frameworkId = text(line['framework']) ?? text(lastSubscribedEvent?.['framework'])
  // The process has no actor id in the recording, so the framework's id serves as one.
  return frameworkId === null ? line : { ...line, to: `fw:${frameworkId}` }
}
