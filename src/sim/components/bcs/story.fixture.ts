/** Runs BCS scenarios and returns the times of their events. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TaskRecord, TraceRecord } from '#model/trace/records.ts'
import { simulate } from '../../simulate.ts'

export interface BcsRun {
  readonly records: readonly TraceRecord[]
  /** Arrival times of the messages of this name, in seconds since the origin. `from` and `to` are prefixes of ids. */
  delivered(name: string, ends?: { readonly from?: string; readonly to?: string }): readonly number[]
  /** Times at which machines with this prefix or pattern entered a state with this prefix, in seconds. */
  entered(of: string | RegExp, state: string): readonly number[]
  /** Task states as `by` saw them, with times in seconds. */
  seen(by: TaskRecord['seenBy']): readonly (readonly [seconds: number, state: string, reason: string | null])[]
}

function isOf(id: string, wanted: string | RegExp): boolean {
  return typeof wanted === 'string' ? id.startsWith(wanted) : wanted.test(id)
}

function runOf(records: readonly TraceRecord[], origin: number): BcsRun {
  const seconds = ({ at }: TraceRecord): number => (at - origin) / 1000
  return {
    records,
    delivered: (name, { from = '', to = '' } = {}) =>
      records.flatMap((record) =>
        record.type === 'delivered' && record.name === name && record.from.startsWith(from) && record.to.startsWith(to)
          ? [seconds(record)]
          : [],
      ),
    entered: (of, state) =>
      records.flatMap((record) =>
        record.type === 'state' && isOf(record.of, of) && record.to.startsWith(state) ? [seconds(record)] : [],
      ),
    seen: (by) =>
      records.flatMap((record) =>
        record.type === 'task' && record.seenBy === by ? [[seconds(record), record.state, record.reason] as const] : [],
      ),
  }
}

/** Runs a document and checks the invariants. `origin`: virtual time of second 0, ms. */
export function tell(document: ScenarioDocument, origin = 0): BcsRun {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value, { checkEvery: 1 })
  const records = Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
  const broken = records.filter(({ type }) => type === 'broken')
  if (broken.length > 0) throw new Error(JSON.stringify(broken))
  return runOf(records, origin)
}

/** The same run with another second 0. */
export function since({ records }: BcsRun, seconds: number): BcsRun {
  return runOf(records, Math.round(seconds * 1000))
}
