/**
 * Finds the trace records that match a query, and has two ready-made searches: unanswered offers and lost
 * acknowledgements. A `Matcher` tests the record with the index (ordinal) `i`. The trace's columns `from`, `to` and
 * `name` hold ids of strings, which `trace.text` looks up.
 */
import { ACKNOWLEDGEMENTS, type MessageKind } from '#model/messages/catalogue.ts'
import type { RecordType } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { laneIdAtDepth, type TraceParticipant } from '#facts/records/participants.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { openOffersAt } from '#facts/trace/offers.ts'
import { type Matcher, workloadOfId } from './matchers.ts'
import { historyOf } from '#facts/history/history.ts'
import { safePath } from '#model/marathon/ids.ts'
import type { Run } from '#facts/history/faults.ts'

export interface Query {
  /** Text in names of components and messages, or in bodies; case-insensitive. */
  readonly text?: string
  /** What a message is for, such as 'offer'. Any lost message also counts as a 'fault'. */
  readonly kinds?: readonly MessageKind[]
  /** What was recorded, such as 'sent', 'state' or 'timer'. */
  readonly types?: readonly RecordType[]
  /** Diagram columns (ids of programs or of their parts), one of which must be the sender's or the receiver's. */
  readonly lanes?: readonly string[]
  /** Id of an app, pod, job or process, matched by itself or by the ids of its tasks. */
  readonly app?: string
  /** A key of the body with this value, such as `agentId=S0`. The key is never empty. */
  readonly field?: string
}

/** Returns the matcher of a query. Cheap conditions are checked first: a body is decoded only if all others hold. */
export function queryMatcher(run: Run, query: Query): Matcher {
  const { trace } = run
  const matchers: Matcher[] = []
  const { types, kinds, text, app, field } = query
  if (types && types.length > 0) matchers.push((i) => types.includes(trace.typeOf(i)))
  if (query.lanes && query.lanes.length > 0) matchers.push(laneMatcher(run, new Set(query.lanes)))
  if (kinds && kinds.length > 0) matchers.push(kindMatcher(run, kinds))
  if (app) matchers.push(appMatcher(run, app))
  if (field) matchers.push(fieldMatcher(trace, field))
  if (text) matchers.push(textMatcher(trace, text))
  return (i) => matchers.every((matches) => matches(i))
}

function laneMatcher({ trace, scenario }: Run, ids: ReadonlySet<string>): Matcher {
  const index = runIndex(trace, scenario)
  // A lane stands for a whole program (`agent-1`), a kind of component (`executor`), or a part (`driver:marathon`).
  const isOnWantedLane = (part: TraceParticipant): boolean =>
    ids.has(part.program) || ids.has(part.role) || ids.has(laneIdAtDepth(part, DEPTH.wire))
  return (i) => {
    const type = trace.typeOf(i)
    if (index.isMessage(i) || type === 'exited') return isOnWantedLane(index.from(i)) || isOnWantedLane(index.to(i))
    // These records have no receiver. Their `from` is the component that they happen in.
    return (type === 'state' || type === 'timer') && isOnWantedLane(index.from(i))
  }
}

function kindMatcher({ trace, scenario }: Run, kinds: readonly MessageKind[]): Matcher {
  const index = runIndex(trace, scenario)
  return (i) =>
    (trace.typeOf(i) === 'lost' && kinds.includes('fault')) ||
    (index.isMessage(i) && kinds.includes(index.messageTypeOf(index.sentRecordOf(i)).kind))
}

/** The id within the name of a component or a state machine, such as `executor:ID@AGENT` or `master/task:ID`. */
const ID_IN_NAME = /:([^@~]+)/
const JSON_STRING = /"((?:[^"\\]|\\.)*)"/g

function appMatcher(run: Run, app: string): Matcher {
  const { trace } = run
  // Every id that belongs to the app contains one of these: `/prod/web`, or `prod_web` as in a task id.
  const spellings = [app, safePath(app)]
  const containsSpelling = (text: string): boolean => spellings.some((spelling) => text.includes(spelling))
  const isOfApp = (id: string): boolean =>
    id === app || (containsSpelling(id) && workloadOfId(historyOf(run), id) === app)
  const namesApp = (nameId: number): boolean => {
    const name = trace.text(nameId)
    return containsSpelling(name) && isOfApp(ID_IN_NAME.exec(name)?.[1] ?? name)
  }
  return (i) => {
    if (namesApp(trace.to[i] as number) || namesApp(trace.from[i] as number)) return true
    const body = trace.bodyText(i)
    return containsSpelling(body) && [...body.matchAll(JSON_STRING)].some(([, text = '']) => isOfApp(text))
  }
}

function fieldMatcher(trace: TraceStore, field: string): Matcher {
  // Splits at the first `=` only.
  const [key = '', value = ''] = field.split(/=(.*)/s).map((part) => part.trim().toLowerCase())
  return (i) => {
    const text = trace.bodyText(i)
    return text.toLowerCase().includes(key) && hasField(JSON.parse(text), key, value)
  }
}

/** Whether the body contains the key, at any depth, with a value that includes the text. */
function hasField(body: unknown, key: string, value: string): boolean {
  if (typeof body !== 'object' || body === null) return false
  return Object.entries(body).some(([name, inside]) => {
    if (name.toLowerCase() === key && String(JSON.stringify(inside)).toLowerCase().includes(value)) return true
    return hasField(inside, key, value)
  })
}

function textMatcher(trace: TraceStore, text: string): Matcher {
  const wanted = text.toLowerCase()
  // The trace interns names as numbers, so each name is tested only once.
  const hits: (boolean | undefined)[] = []
  const isHit = (nameId: number): boolean =>
    nameId >= 0 && (hits[nameId] ??= trace.text(nameId).toLowerCase().includes(wanted))
  return (i) => {
    if (isHit(trace.from[i] as number) || isHit(trace.to[i] as number) || isHit(trace.name[i] as number)) return true
    return trace.bodyText(i).toLowerCase().includes(wanted)
  }
}

/** Unanswered offers at a moment: ordinals of the `sent` records that carry them. */
export function unansweredOffers(trace: TraceStore, ordinal: number): number[] {
  const messages = openOffersAt(trace, ordinal).flatMap((offer) => offer.messageOrdinal ?? [])
  return [...new Set(messages)].filter((sent) => sent <= ordinal).sort((a, b) => a - b)
}

/** Acknowledgements that never arrived: ordinals of their `sent` records. */
export function lostAcknowledgements(trace: TraceStore): number[] {
  const found: number[] = []
  for (let i = 0; i < trace.count; i += 1)
    if (trace.typeOf(i) === 'lost' && ACKNOWLEDGEMENTS.has(trace.nameAt(i))) found.push(trace.sentRecordOf(i))
  return found
}
