/** Between a message of the trace and the keys by which `loseMessage` or `deliverAt` names it. */
import { type ExpectedMessage, isExpectedMessage } from '#model/actions/losses.ts'
import {
  actsOnOneMessage,
  matchesPattern,
  type MessageEnds,
  patternOf,
  withoutGeneratedIds,
} from '#model/actions/messagePattern.ts'
import type { Action } from '#model/scenario/document.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** An action of a document, or the body of its record. */
type ActionKeys = ExpectedMessage & { readonly do: unknown; readonly message?: unknown }

const endsOf = (trace: TraceStore, sent: number): MessageEnds => ({
  name: trace.nameAt(sent),
  from: trace.fromAt(sent),
  to: trace.toAt(sent),
})

function* matchesSince(trace: TraceStore, pattern: MessageEnds, atMs: number, last: number): Generator<number> {
  for (let i = trace.ordinalAt(atMs - 1) + 1; i <= last; i += 1) {
    const hasName = trace.type[i] === RECORD.sent && trace.nameAt(i) === pattern.name
    if (hasName && matchesPattern(pattern, endsOf(trace, i))) yield i
  }
}

/** The keys of an action at `atMs` that names this message by a pattern. `atMs` must not be after its sending. */
export function patternKeysOf(trace: TraceStore, sent: number, atMs = trace.at[sent] as number) {
  const { name, from, to } = endsOf(trace, sent)
  const pattern = { name, from: withoutGeneratedIds(from), to: withoutGeneratedIds(to) }
  const nth = [...matchesSince(trace, pattern, atMs, sent)].length
  return { atMs, ...pattern, ...(nth > 1 && { nth }) }
}

/** The `sent` record of the message that an action at `atMs` names, if it is no later than `last`. */
export function targetOf(trace: TraceStore, action: ActionKeys, atMs: number, last = trace.count - 1): number | null {
  const pattern = patternOf(action)
  if (pattern) {
    let count = 0
    for (const sent of matchesSince(trace, pattern, atMs, last)) if ((count += 1) === pattern.nth) return sent
    return null
  }
  const serial = Number(String(action.message).replace(/^.*#/s, ''))
  for (let i = 0; i <= last; i += 1)
    if (trace.type[i] === RECORD.sent && trace.link[i] === serial && trace.messageId(i) === action.message)
      return isExpectedMessage(action, trace.nameAt(i), trace.toAt(i)) ? i : null
  return null
}

/** For a label: adds the message's name to an action that has only its id. */
export function withMessageName(trace: TraceStore, action: Action): Action {
  if (!actsOnOneMessage(action) || action.name) return action
  const sent = targetOf(trace, action, action.atMs ?? 0)
  return sent === null ? action : { ...action, name: trace.nameAt(sent) }
}

/** Whether an action at `atMs` names this message. It reads other records only for a message that may be the one. */
export function isTargetOf(trace: TraceStore, action: ActionKeys, atMs: number, sent: number): boolean {
  const pattern = patternOf(action)
  if (!pattern) return action.message === trace.messageId(sent)
  return matchesPattern(pattern, endsOf(trace, sent)) && targetOf(trace, action, atMs, sent) === sent
}
