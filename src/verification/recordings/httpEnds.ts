/**
 * Fills in the senders of HTTP calls and the receivers of HTTP events where a real cluster's recording omits them:
 *
 *     { "kind": "http_call", "from": "http-client", "to": "master", "call": "SUBSCRIBE" }
 *     { "kind": "http_event", "from": "master", "to": "fw:shop", "event": "SUBSCRIBED", "framework": "F0000" }
 *
 * The answer shows that the call is from `fw:shop`. Such a label names a process: `fw:shop` is the scheduler `shop`.
 * The framework id (`F0000`) alone does not tell the scheduler, because after a failover another one has the same id.
 */
import { actorIdOf, type Lookups, lookupsOf, type Line, nameOf, roleOf, textOrNull } from './lines.ts'

/** The same lines with both ends of each call and event, as far as they are known. */
export function withHttpEndpoints(lines: readonly Line[]): readonly Line[] {
  const withReceivers = lines.map((_, index) => withReceiver(lines, index))
  const lookups = lookupsOf(withReceivers)
  return withReceivers.map((_, index) => withCaller(withReceivers, index, lookups))
}

/** False for a missing label, and for an anonymous one such as `http-client`. */
const isKnownProcess = (label: unknown): boolean => roleOf(label) !== null

function withReceiver(lines: readonly Line[], index: number): Line {
  const line = lines[index] as Line
  const receiver = line['to'] ?? line['at'] // `at` is the process at which a line was recorded.
  if (line['kind'] !== 'http_event' || isKnownProcess(receiver)) return line
  if (roleOf(line['from']) === 'agent') return { ...line, to: executorLabelOf(line) }
  // An event without a framework id is taken to belong to the stream that was opened last.
  const opensStream = (other: Line) => other['kind'] === 'http_event' && nameOf(other) === 'SUBSCRIBED'
  const frameworkId =
    textOrNull(line['framework']) ?? textOrNull(lines.slice(0, index).findLast(opensStream)?.['framework'])
  // The recording has no name for this scheduler, so we name it after its framework id.
  return frameworkId === null ? line : { ...line, to: `fw:${frameworkId}` }
}

function withCaller(lines: readonly Line[], index: number, lookups: Lookups): Line {
  const line = lines[index] as Line
  if (line['kind'] !== 'http_call' || isKnownProcess(line['from'])) return line
  if (roleOf(line['to']) === 'agent') return { ...line, from: executorLabelOf(line) ?? line['from'] }
  const scheduler = callingScheduler(lines, index, lookups)
  return scheduler ? { ...line, from: `fw:${scheduler}` } : line
}

/** A command executor has the id of its task. */
function executorLabelOf(line: Line): string | null {
  const executor = textOrNull(line['executor']) ?? textOrNull(line['task'])
  return executor === null ? null : `executor(${executor})`
}

/** The name of the scheduler that makes the call in line `index`. */
function callingScheduler(lines: readonly Line[], index: number, lookups: Lookups): string | null {
  const line = lines[index] as Line
  const frameworkId = textOrNull(line['framework'])
  const isSubscribe = nameOf(line) === 'SUBSCRIBE'
  if (frameworkId === null) return isSubscribe ? newScheduler(lines, index, lookups) : null
  // A SUBSCRIBE is from the scheduler that gets the answer. Any other call is from the one that subscribed last.
  const caller = isSubscribe ? nextSubscriber(lines, index, frameworkId) : lastSubscriber(lines, index, frameworkId)
  if (caller !== null) return caller
  // The subscription was not recorded, so take any scheduler of this framework.
  for (const [scheduler, id] of lookups.frameworkIdByActor) if (id === frameworkId) return scheduler
  return null
}

/** A framework's first SUBSCRIBE has no id yet. Prefer a scheduler with the framework's name, then the next answer. */
function newScheduler(lines: readonly Line[], index: number, { frameworkIdByActor }: Lookups): string | null {
  const frameworkName = textOrNull(lines[index]?.['fw_name'])
  if (frameworkName !== null && frameworkIdByActor.has(frameworkName)) return frameworkName
  return nextSubscriber(lines, index, null) ?? frameworkName
}

/** Whether a line is the SUBSCRIBED event of a scheduler, not of an executor. */
const isSchedulerSubscribed = (line: Line) => nameOf(line) === 'SUBSCRIBED' && roleOf(line['to']) === 'framework'

/** The scheduler that gets the framework's next SUBSCRIBED. A missing framework id matches any other. */
function nextSubscriber(lines: readonly Line[], index: number, frameworkId: string | null): string | null {
  const matches = (id: string | null) => id === null || frameworkId === null || id === frameworkId
  const answer = lines
    .slice(index)
    .find((line) => isSchedulerSubscribed(line) && matches(textOrNull(line['framework'])))
  return actorIdOf(answer?.['to'])
}

function lastSubscriber(lines: readonly Line[], index: number, frameworkId: string): string | null {
  const isAnswer = (line: Line) => isSchedulerSubscribed(line) && line['framework'] === frameworkId
  return actorIdOf(lines.slice(0, index).findLast(isAnswer)?.['to'])
}
