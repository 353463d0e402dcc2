/** Finds out whether the cluster refused an action: it was not possible, or its request got an error response. */
import { type ActionRefusal, whyImpossibleAt } from '#model/errors/refusal.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { actionIndexesByRecord } from '#facts/records/actionRecords.ts'

export interface Refusal {
  /** HTTP status of the response; null if the action was not possible. */
  readonly status: number | null
  /** The simulator's refusal, or the messages in the scheduler's response. */
  readonly reasons: readonly (ActionRefusal | string)[]
}

/** Virtual ms within which a scheduler responds. */
export const RESPONDS_WITHIN_MS = 2000

interface ErrorBody {
  readonly message?: string
  /** Marathon lists `errors` for each path, BCS one `message`. */
  readonly details?: readonly (Partial<ParseIssue> & { readonly errors?: readonly string[] })[]
}

/** Both numbers are indexes of trace records. A record's cause always comes before it. */
function isCausedBy(trace: TraceStore, ordinal: number, action: number): boolean {
  let i = ordinal
  while (i > action) i = trace.cause[i] as number
  return i === action
}

function errorResponse(trace: TraceStore, action: number): Refusal | null {
  const last = trace.ordinalAt((trace.at[action] as number) + RESPONDS_WITHIN_MS)
  for (let i = action + 1; i <= last; i += 1) {
    if (trace.typeOf(i) !== 'sent' || trace.toAt(i) !== 'client') continue
    // A response is named after its HTTP status; any other name gives NaN.
    const status = Number(trace.nameAt(i))
    const isError = status >= 400
    if (!isError || !isCausedBy(trace, i, action)) continue
    const { message = '', details = [] } = (trace.body(i) as { readonly body?: ErrorBody }).body ?? {}
    const reasons = details.map(({ path, errors, message: detail }) => `${path}: ${errors?.join(', ') ?? detail}`)
    return { status, reasons: [message, ...reasons].filter((reason) => reason !== '') }
  }
  return null
}

/** The refusals of a document's actions in a period, by the action's index. */
export function refusalsOf(
  trace: TraceStore,
  document: ScenarioDocument,
  untilMs = Infinity,
  fromMs = 0,
): ReadonlyMap<number, Refusal> {
  const refusals = new Map<number, Refusal>()
  for (const [record, index] of actionIndexesByRecord(trace, document, untilMs)) {
    if ((trace.at[record] as number) < fromMs) continue
    const refusal = refusalAt(trace, record)
    if (refusal) refusals.set(index, refusal)
  }
  return refusals
}

function refusalAt(trace: TraceStore, record: number): Refusal | null {
  const impossible = whyImpossibleAt(trace, record)
  return impossible === null ? errorResponse(trace, record) : { status: null, reasons: [impossible] }
}
