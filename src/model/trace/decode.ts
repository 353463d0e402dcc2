/** Converts record `i` of a trace to an object (`records.ts`) or a JSON line. `chunk.ts` explains the columns. */
import { RECORD, type RecordType, type SeenBy, type TraceRecord } from './records.ts'
import type { TraceStore } from './store.ts'

function orNull(value: number): number | null {
  return Number.isNaN(value) ? null : value
}

interface Columns {
  readonly trace: TraceStore
  readonly i: number
  readonly from: string
  readonly to: string
  readonly name: string
  /** Here an index into the trace's strings: the agent of a `task` record, the old state of a `state` record. */
  readonly link: number
}

function messageKeys({ trace, i, from, to, name }: Columns): object {
  return { id: trace.messageId(i), from, to, name }
}

function sentKeys(columns: Columns): object {
  const { trace, i } = columns
  const step = trace.stepOf(i)
  const arrivesAt = orNull(trace.due[i] as number)
  return {
    ...messageKeys(columns),
    arrivesAt,
    depth: trace.depthOf(i),
    ...(step > 0 ? { step } : {}),
    body: trace.body(i),
  }
}

function taskKeys({ trace, i, from, to, name, link }: Columns): object {
  const { seenBy, reason } = trace.body(i) as { seenBy: SeenBy; reason: string | null }
  return { framework: from, task: to, agent: trace.text(link), state: name, seenBy, reason }
}

/** Keys of each type of record, after the common `i`, `at`, `type` and `cause`, in the order of the JSON lines. */
const KEYS: { readonly [T in RecordType]: (columns: Columns) => object } = {
  sent: sentKeys,
  delivered: messageKeys,
  lost: (columns) => ({ ...messageKeys(columns), why: (columns.trace.body(columns.i) as { why: string }).why }),
  state: ({ trace, from, to, name, link }) => ({ of: from, from: trace.text(link), to, event: name }),
  allocation: ({ trace, i }) => trace.body(i) as object,
  exited: ({ from, to }) => ({ of: from, peer: to }),
  timer: ({ trace, i, from, name }) => ({
    of: from,
    name,
    what: trace.timerEventOf(i),
    dueAt: orNull(trace.due[i] as number),
  }),
  task: taskKeys,
  action: ({ trace, i }) => trace.body(i) as object,
  broken: ({ trace, i, name }) => ({ invariant: name, ...(trace.body(i) as object) }),
  halted: ({ name }) => ({ why: name }),
}

export function recordAt(trace: TraceStore, i: number): TraceRecord {
  const type = trace.typeOf(i)
  const cause = trace.cause[i] as number
  const columns: Columns = {
    trace,
    i,
    from: trace.fromAt(i),
    to: trace.toAt(i),
    name: trace.nameAt(i),
    link: trace.link[i] as number,
  }
  const base = { i, at: trace.at[i] as number, type, cause: cause < 0 ? null : cause }
  return { ...base, ...KEYS[type](columns) } as TraceRecord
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
