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
 * cluster.
 */
export function actorOf(label: unknown, other: unknown): Actor | null {
  if (typeof label !== 'string') return null
  if (label === 'master') return { role: 'master', id: 'master' }
  if (label === 'master.observer') return { role: 'observer', id: typeof other === 'string' ? other : '' }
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
