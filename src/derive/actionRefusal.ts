/** Finds out whether the cluster refused an action: it was not possible, or its request got an error response. */
import { type ActionRefusal, whyImpossibleAt } from '#model/errors/refusal.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'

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

/** The refusal of the last action of a kind at a time; null if it was carried out, or is not in the trace. */
export function refusalOfAction(trace: TraceStore, name: string, atMs: number): Refusal | null {
  let ordinal = trace.ordinalAt(atMs)
  const isAction = (i: number): boolean => trace.typeOf(i) === 'action' && trace.nameAt(i) === name
  while (trace.at[ordinal] === atMs && !isAction(ordinal)) ordinal -= 1
  if (trace.at[ordinal] !== atMs) return null
  const impossible = whyImpossibleAt(trace, ordinal)
  return impossible === null ? errorResponse(trace, ordinal) : { status: null, reasons: [impossible] }
}
