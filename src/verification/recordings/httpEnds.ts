/**
 * Fills in the senders of HTTP calls and the receivers of HTTP events where a real cluster's recording omits them:
 *
 *     { "kind": "http_call", "from": "http-client", "to": "master", "call": "SUBSCRIBE" }
 *     { "kind": "http_event", "from": "master", "to": "fw:shop", "event": "SUBSCRIBED", "framework": "F0000" }
 *
 * The answer shows that the call is from `fw:shop`. An executor is identified by its own id or by its task.
 * A label is the recording's name for a process: `shop` for that scheduler, or `agent1`.
 */
import { labelOf, type Labels, labelsOf, type Line, nameOf, roleOf, text } from './lines.ts'

/** The same lines with both ends of each call and event, as far as they are known. */
export function withHttpEndpoints(lines: readonly Line[]): readonly Line[] {
  const withReceivers = lines.map((_, index) => withReceiver(lines, index))
  const labels = labelsOf(withReceivers)
  return withReceivers.map((_, index) => withCaller(withReceivers, index, labels))
}

/** Whether a line is the SUBSCRIBED event of a scheduler, not of an executor. */
const isSchedulerSubscribed = (line: Line) => nameOf(line) === 'SUBSCRIBED' && roleOf(line['to']) === 'framework'

/** Label of the receiver of the next SUBSCRIBED from line `index` on. A missing framework id matches any other. */
function nextSubscribed(lines: readonly Line[], index: number, frameworkId: string | null): string | null {
  const matches = (id: string | null) => id === null || frameworkId === null || id === frameworkId
  const answer = lines.slice(index).find((line) => isSchedulerSubscribed(line) && matches(text(line['framework'])))
  return labelOf(answer?.['to'])
}

/** Label of the last process before line `index` that subscribed as this framework. */
function lastSubscribed(lines: readonly Line[], index: number, frameworkId: string): string | null {
  const isAnswer = (line: Line) => isSchedulerSubscribed(line) && line['framework'] === frameworkId
  return labelOf(lines.slice(0, index).findLast(isAnswer)?.['to'])
}

/** Label of the scheduler that makes the call in line `index`. */
function callerOf(lines: readonly Line[], index: number, { frameworks: idByLabel }: Labels): string | null {
  const line = lines[index] as Line
  const frameworkId = text(line['framework'])
  const isSubscribe = nameOf(line) === 'SUBSCRIBE'
  if (frameworkId !== null) {
    const caller = isSubscribe ? nextSubscribed(lines, index, frameworkId) : lastSubscribed(lines, index, frameworkId)
    const anyProcessOfFramework = [...idByLabel.keys()].find((label) => idByLabel.get(label) === frameworkId)
    return caller ?? anyProcessOfFramework ?? null
  }
  if (!isSubscribe) return null
  // A first SUBSCRIBE has no id yet. Its framework's name may be a known label; else the next answer tells the caller.
  const frameworkName = text(line['fw_name'])
  if (frameworkName !== null && idByLabel.has(frameworkName)) return frameworkName
  return nextSubscribed(lines, index, null) ?? frameworkName
}

function executorOf(line: Line): string | null {
  const executor = text(line['executor']) ?? text(line['task'])
  return executor === null ? null : `executor(${executor})`
}

function withCaller(lines: readonly Line[], index: number, labels: Labels): Line {
  const line = lines[index] as Line
  if (line['kind'] !== 'http_call' || roleOf(line['from']) !== null) return line
  const label = callerOf(lines, index, labels)
  const from = roleOf(line['to']) === 'agent' ? executorOf(line) : label && `fw:${label}`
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
  if (roleOf(line['from']) === 'agent') return { ...line, to: executorOf(line) }
  const newest = lines
    .slice(0, index)
    .findLast((other) => other['kind'] === 'http_event' && nameOf(other) === 'SUBSCRIBED')
  const frameworkId = text(line['framework']) ?? text(newest?.['framework'])
  // The process has no label in the recording, so the framework's id serves as one.
  return frameworkId === null ? line : { ...line, to: `fw:${frameworkId}` }
}
