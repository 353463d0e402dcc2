/**
 * Parses the JSON lines of a real cluster's recording (README.md), in which `t` is the time in ms:
 *     { "kind": "msg", "t": 120, "from": "master", "to": "fw:shop", "msg": "ResourceOffersMessage" }
 * `from` and `to` are labels of processes. The label `fw:shop` is the actor with role `framework` and id `shop`.
 */
import { isPlainObject, parseOrUndefined } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import type { Actor } from './eventLog.ts'

export type Line = Readonly<Record<string, unknown>>

export function textOrNull(value: unknown): string | null {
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
  if (label === 'master.observer') return { role: 'observer', id: textOrNull(otherEnd) ?? '' }
  if (label.startsWith('fw:')) return { role: 'framework', id: label.slice('fw:'.length) }
  const executor = /^executor\((.*)\)$/.exec(label)
  if (executor) return { role: 'executor', id: executor[1] ?? '' }
  return label.startsWith('agent') ? { role: 'agent', id: label } : null
}

/** The verb of a call, the type of an event, or the message's name without its package. */
export function nameOf(line: Line): string | null {
  const name =
    textOrNull(line['call']) ?? textOrNull(line['event']) ?? textOrNull(line['type']) ?? textOrNull(line['msg'])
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

/** Tables built from the whole recording, to fill in what a single line omits. */
export interface Lookups {
  readonly frameworkIdByActor: ReadonlyMap<string, string>
  readonly actorByAgentId: ReadonlyMap<string, string>
  readonly stateByUpdateUuid: ReadonlyMap<string, string>
}

export const roleOf = (label: unknown) => actorOf(label)?.role ?? null
export const actorIdOf = (label: unknown): string | null => actorOf(label)?.id ?? null

export function lookupsOf(lines: readonly Line[]): Lookups {
  const frameworkIdByActor = new Map<string, string>()
  const actorByAgentId = new Map<string, string>()
  const stateByUpdateUuid = new Map<string, string>()
  for (const line of lines) {
    const frameworkId = textOrNull(line['framework'])
    for (const label of [line['from'], line['to']])
      if (frameworkId !== null && roleOf(label) === 'framework')
        frameworkIdByActor.set(actorIdOf(label) ?? '', frameworkId)
    const agentId = textOrNull(line['agent'])
    const name = nameOf(line)
    const admitsAgent = name === 'SlaveRegisteredMessage' || name === 'SlaveReregisteredMessage'
    if (admitsAgent && agentId !== null && roleOf(line['to']) === 'agent')
      actorByAgentId.set(agentId, actorIdOf(line['to']) ?? '')
    const [uuid, state] = [textOrNull(line['uuid']), textOrNull(line['state'])]
    if (uuid !== null && state !== null) stateByUpdateUuid.set(uuid, state)
  }
  return { frameworkIdByActor, actorByAgentId, stateByUpdateUuid }
}
