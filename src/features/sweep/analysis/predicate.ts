/** Evaluates a search predicate such as `waits(/web) > 5s and lost(ACCEPT)` on the trace of a finished run. */
import { ok, type Result } from '#base/result.ts'
import type { Expression, Operator, SyntaxIssue, Value } from '#features/sweep/model/grammar.ts'
import { readPredicate, type MeasureName } from '#features/sweep/model/measures.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { MEASURES, type Measurement } from './measures.ts'

export interface Verdict {
  readonly holds: boolean
  /** Index of the trace record that satisfies the predicate. */
  readonly ordinal: number
}

export type Predicate = (trace: TraceStore) => Verdict

const COMPARE: Readonly<Record<Operator, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '=': (a, b) => a === b,
  '!=': (a, b) => a !== b,
}

function measure(value: Value, trace: TraceStore): Measurement {
  // A literal belongs to no record. Its ordinal 0 lets the other side of a comparison choose the record.
  if (value.kind === 'number') return { value: value.value, ordinal: 0 }
  return MEASURES[value.name as MeasureName](trace, value.words)
}

function evaluate(expression: Expression, trace: TraceStore): Verdict {
  switch (expression.kind) {
    case 'not': // Only the end of the run shows that something did not happen.
      return { holds: !evaluate(expression.of, trace).holds, ordinal: trace.count - 1 }
    case 'and': {
      const left = evaluate(expression.left, trace)
      if (!left.holds) return left
      const right = evaluate(expression.right, trace)
      return { holds: right.holds, ordinal: Math.max(left.ordinal, right.ordinal) }
    }
    case 'or': {
      const left = evaluate(expression.left, trace)
      return left.holds ? left : evaluate(expression.right, trace)
    }
    case 'compare': {
      const left = measure(expression.left, trace)
      const right = measure(expression.right, trace)
      const holds = COMPARE[expression.operator](left.value, right.value)
      // For `measure > number`, point to the record where the bound was first exceeded, not to the maximum. If `>=`
      // holds only by equality, `firstOrdinalAbove` falls back to the maximum.
      const exceedsBound = holds && expression.right.kind === 'number' && expression.operator.startsWith('>')
      const exceededOrdinal = exceedsBound ? left.firstOrdinalAbove?.(right.value) : undefined
      return { holds, ordinal: exceededOrdinal ?? Math.max(left.ordinal, right.ordinal) }
    }
  }
}

/** Parses a predicate, or returns the position and the error. */
export function makePredicate(text: string): Result<Predicate, SyntaxIssue> {
  const parsed = readPredicate(text)
  if (!parsed.ok) return parsed
  return ok((trace) => evaluate(parsed.value, trace))
}
