/** Converts record `i` of a trace to an object (`records.ts`) or a JSON line. `chunk.ts` explains the columns. */
import { RECORD, type SeenBy, type TraceRecord } from './records.ts'
import type { TraceStore } from './store.ts'

function orNull(value: number): number | null {
  return Number.isNaN(value) ? null : value
}

export function recordAt(trace: TraceStore, i: number): TraceRecord {
  const cause = trace.cause[i] as number
  const common = { i, at: trace.at[i] as number, type: trace.typeOf(i), cause: cause < 0 ? null : cause }
  return { ...common, ...keysOfType(trace, i) } as TraceRecord
}

/** The keys that depend on the record's type, in the order of the JSON lines. */
function keysOfType(trace: TraceStore, i: number): object {
  const [from, to, name] = [trace.fromAt(i), trace.toAt(i), trace.nameAt(i)]
  const dueAt = orNull(trace.due[i] as number)
  switch (trace.typeOf(i)) {
    case 'sent': {
      const step = trace.stepOf(i)
      const message = { id: trace.messageId(i), from, to, name, arrivesAt: dueAt, depth: trace.depthOf(i) }
      return { ...message, ...(step > 0 && { step }), body: trace.body(i) }
    }
    case 'delivered':
      return { id: trace.messageId(i), from, to, name }
    case 'lost':
      return { id: trace.messageId(i), from, to, name, why: (trace.body(i) as { why: string }).why }
    case 'state':
      return { of: from, from: trace.oldStateAt(i), to, event: name }
    case 'exited':
      return { of: from, peer: to }
    case 'timer':
      return { of: from, name, what: trace.timerEventOf(i), dueAt }
    case 'task': {
      const { seenBy, reason } = trace.body(i) as { seenBy: SeenBy; reason: string | null }
      return { framework: from, task: to, agent: trace.text(trace.link[i] as number), state: name, seenBy, reason }
    }
    case 'allocation':
    case 'action':
      return trace.body(i) as object
    case 'broken':
      return { invariant: name, ...(trace.body(i) as object) }
    case 'halted':
      return { why: name }
  }
}

/** Equal to `JSON.stringify(recordAt(trace, i))`, but faster: most records are written without building an object. */
export function jsonLine(trace: TraceStore, i: number): string {
  const keys = fastKeysJson(trace, i)
  if (keys === null) return JSON.stringify(recordAt(trace, i))
  const cause = trace.cause[i] as number
  return `{"i":${i},"at":${trace.at[i] as number},"type":"${trace.typeOf(i)}","cause":${cause < 0 ? 'null' : cause},${keys}}`
}

/** Writes the keys of the most frequent record types directly as JSON text. Returns null for the other types. */
function fastKeysJson(trace: TraceStore, i: number): string | null {
  const text = (number: number): string => JSON.stringify(trace.text(number))
  const from = trace.from[i] as number
  const to = trace.to[i] as number
  const name = trace.name[i] as number
  switch (trace.type[i]) {
    case RECORD.sent: {
      const step = trace.stepOf(i)
      const ids = `"id":${JSON.stringify(trace.messageId(i))},"from":${text(from)},"to":${text(to)},"name":${text(name)}`
      const arrivalAndDepth = `"arrivesAt":${orNull(trace.due[i] as number)},"depth":${trace.depthOf(i)}`
      return `${ids},${arrivalAndDepth}${step > 0 ? `,"step":${step}` : ''},"body":${trace.bodyText(i) || 'null'}`
    }
    case RECORD.delivered:
      return `"id":${JSON.stringify(trace.messageId(i))},"from":${text(from)},"to":${text(to)},"name":${text(name)}`
    case RECORD.state:
      return `"of":${text(from)},"from":${text(trace.link[i] as number)},"to":${text(to)},"event":${text(name)}`
    case RECORD.timer:
      return `"of":${text(from)},"name":${text(name)},"what":"${trace.timerEventOf(i)}","dueAt":${orNull(trace.due[i] as number)}`
    default:
      return null
  }
}
