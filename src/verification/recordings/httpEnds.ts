/**
 * Fills in the senders of HTTP calls and the receivers of HTTP events where a recording omits them. The answer to
 * SUBSCRIBE identifies the scheduler; the task or the executor's id identifies the executor.
 * A label is the recording's name for a process, such as `agent1`.
 * `actorOf(end, otherEnd)` parses one end of a line into a role and a label; only observers need `otherEnd`.
 */
import { actorOf, type Line, nameOf, text } from './lines.ts'

export interface Labels {
  /** Framework ids by label of the process. */
  readonly frameworks: ReadonlyMap<string, string>
  /** Labels of agents by agent id, as last registered. */
  readonly agents: ReadonlyMap<string, string>
  /** State of each update by its uuid. */
  readonly states: ReadonlyMap<string, string>
}

export function labelsOf(lines: readonly Line[]): Labels {
  const frameworks = new Map<string, string>()
  const agents = new Map<string, string>()
  const states = new Map<string, string>()
  for (const line of lines) {
    const [from, to] = [actorOf(line['from'], line['to']), actorOf(line['to'], line['from'])]
    const id = text(line['framework'])
    for (const actor of [from, to]) if (id !== null && actor?.role === 'framework') frameworks.set(actor.id, id)
    const agent = text(line['agent'])
    const name = nameOf(line)
    const admitsAgent = name === 'SlaveRegisteredMessage' || name === 'SlaveReregisteredMessage'
    if (admitsAgent && agent !== null && to?.role === 'agent') agents.set(agent, to.id)
    const [uuid, state] = [text(line['uuid']), text(line['state'])]
    if (uuid !== null && state !== null) states.set(uuid, state)
  }
  return { frameworks, agents, states }
}

/** Whether a line is the SUBSCRIBED event of a scheduler, not of an executor. */
function isSubscribedEvent(line: Line, id: string | null): boolean {
  const isAnswer = nameOf(line) === 'SUBSCRIBED' && actorOf(line['to'], null)?.role === 'framework'
  return isAnswer && (id === null || (text(line['framework']) ?? id) === id)
}

/** Label of the receiver of the next SUBSCRIBED from line `index` on, for the framework `id` (null: for any). */
function nextSubscribed(lines: readonly Line[], index: number, id: string | null): string | null {
  const answer = lines.slice(index).find((line) => isSubscribedEvent(line, id))
  return (answer && actorOf(answer['to'], null)?.id) ?? null
}

/** Label of the process that last subscribed for the framework: after a takeover, the new scheduler. */
function lastSubscribed(lines: readonly Line[], index: number, id: string): string | null {
  const before = lines.slice(0, index).findLast((line) => text(line['framework']) === id && isSubscribedEvent(line, id))
  return (before && actorOf(before['to'], null)?.id) ?? null
}

/** Label of the calling scheduler: for SUBSCRIBE the one that gets the answer, else the one last subscribed. */
function callerOf(lines: readonly Line[], index: number, { frameworks }: Labels): string | null {
  const line = lines[index] as Line
  const frameworkId = text(line['framework'])
  const name = text(line['fw_name'])
  const knownLabel = [...frameworks].find(([, other]) => other === frameworkId)?.[0] ?? null
  if (nameOf(line) !== 'SUBSCRIBE')
    return (frameworkId === null ? null : lastSubscribed(lines, index, frameworkId)) ?? knownLabel
  if (frameworkId !== null) return nextSubscribed(lines, index, frameworkId) ?? knownLabel
  return name !== null && frameworks.has(name) ? name : (nextSubscribed(lines, index, null) ?? name)
}

function executorOf(line: Line): string | null {
  const executor = text(line['executor']) ?? text(line['task'])
  return executor === null ? null : `executor(${executor})`
}

function withCaller(lines: readonly Line[], index: number, labels: Labels): Line {
  const line = lines[index] as Line
  if (line['kind'] !== 'http_call' || actorOf(line['from'], null) !== null) return line
  const label = callerOf(lines, index, labels)
  const from = actorOf(line['to'], null)?.role === 'agent' ? executorOf(line) : label && `fw:${label}`
  return from === null ? line : { ...line, from }
}

/**
 * Adds the receiver of an event that names no process: it belongs to its framework's stream, or without a framework
 * to the newest stream.
 */
function withReceiver(lines: readonly Line[], index: number): Line {
  const line = lines[index] as Line
  if (line['kind'] !== 'http_event' || actorOf(line['to'] ?? line['at'], null) !== null) return line
  if (actorOf(line['from'], null)?.role === 'agent') return { ...line, to: executorOf(line) }
  const newest = lines
    .slice(0, index)
    .findLast((other) => other['kind'] === 'http_event' && nameOf(other) === 'SUBSCRIBED')
  const id = text(line['framework']) ?? text(newest?.['framework'])
  return id === null ? line : { ...line, to: `fw:${id}` }
}

/** The same lines with both ends of each call and event, as far as they are known. */
export function withHttpEndpoints(lines: readonly Line[]): readonly Line[] {
  const withReceivers = lines.map((_, index) => withReceiver(lines, index))
  const labels = labelsOf(withReceivers)
  return withReceivers.map((_, index) => withCaller(withReceivers, index, labels))
}
