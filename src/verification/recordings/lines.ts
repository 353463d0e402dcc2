/** Parses the JSON lines of a real cluster's recording: senders, receivers and message names. Format: README.md. */
import { isPlainObject, parseOrUndefined } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import type { Actor } from './eventLog.ts'

export type Line = Readonly<Record<string, unknown>>

export function text(value: unknown): string | null {
  return typeof value === 'string' ? value : null
}

export function number(value: unknown): number | null {
  return typeof value === 'number' ? value : null
}

/**
 * Actor for a label such as `master.observer`, `fw:NAME`, `executor(ID)`, `agent1`; null if it is not part of the
 * cluster. An observer is named after its agent, the `otherEnd` of the message.
 */
export function actorOf(label: unknown, otherEnd?: unknown): Actor | null {
  if (typeof label !== 'string') return null
  if (label === 'master') return { role: 'master', id: 'master' }
  if (label === 'master.observer') return { role: 'observer', id: text(otherEnd) ?? '' }
  if (label.startsWith('fw:')) return { role: 'framework', id: label.slice('fw:'.length) }
  const executor = /^executor\((.*)\)$/.exec(label)
  if (executor) return { role: 'executor', id: executor[1] ?? '' }
  return label.startsWith('agent') ? { role: 'agent', id: label } : null
}

/** The verb of a call, the type of an event, or the message's name without its package. */
export function nameOf(line: Line): string | null {
  const name = text(line['call']) ?? text(line['event']) ?? text(line['type']) ?? text(line['msg'])
  return name && name.slice(name.lastIndexOf('.') + 1)
}

export function readLines(source: string): Result<readonly Line[], string> {
  const lines: Line[] = []
  for (const [at, row] of source.split('\n').entries()) {
    if (row.trim() === '') continue
    const line = parseOrUndefined(row)
    if (!isPlainObject(line)) return err(`the recording's line ${at + 1} is no JSON object`)
    const previous = lines.at(-1)
    if (previous && (number(line['t']) ?? 0) < (number(previous['t']) ?? 0))
      return err(`the recording's line ${at + 1} is earlier than the line before it`)
    lines.push(line)
  }
  return lines.length === 0 ? err('the recording is empty') : ok(lines)
}

/** Relates Mesos' ids to labels, the recording's names for processes. */
export interface Labels {
  /** Framework ids by label of the process. */
  readonly frameworks: ReadonlyMap<string, string>
  /** Labels of agents by agent id, as last registered. */
  readonly agents: ReadonlyMap<string, string>
  /** State of each update by its uuid. */
  readonly states: ReadonlyMap<string, string>
}

export const roleOf = (end: unknown) => actorOf(end)?.role ?? null
export const labelOf = (end: unknown): string | null => actorOf(end)?.id ?? null

export function labelsOf(lines: readonly Line[]): Labels {
  const frameworks = new Map<string, string>()
  const agents = new Map<string, string>()
  const states = new Map<string, string>()
  for (const line of lines) {
    const frameworkId = text(line['framework'])
    for (const end of [line['from'], line['to']])
      if (frameworkId !== null && roleOf(end) === 'framework') frameworks.set(labelOf(end) ?? '', frameworkId)
    const agent = text(line['agent'])
    const name = nameOf(line)
    const admitsAgent = name === 'SlaveRegisteredMessage' || name === 'SlaveReregisteredMessage'
    if (admitsAgent && agent !== null && roleOf(line['to']) === 'agent') agents.set(agent, labelOf(line['to']) ?? '')
    const [uuid, state] = [text(line['uuid']), text(line['state'])]
    if (uuid !== null && state !== null) states.set(uuid, state)
  }
  return { frameworks, agents, states }
}
