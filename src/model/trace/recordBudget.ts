import type { RecordColumns } from './readable.ts'
import { RECORD } from './records.ts'

/** The time at which a run stopped early because it had too many records; null if it did not. */
export function stoppedAtBudgetMs(trace: RecordColumns, count = trace.count): number | null {
  const last = count - 1
  if (trace.type[last] !== RECORD.halted || trace.nameAt(last) !== 'budget') return null
  return trace.at[last] ?? 0
}
