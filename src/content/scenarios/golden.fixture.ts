/** Text of a scenario's run for review: line by line, or a digest if it is too long. */
import { componentsOf } from '#facts/trace/components.ts'
import { traceText } from '#narration/text/text.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'

/** Maximum number of lines in a golden text. */
const LONGEST = 500
/** Number of records in a digest, at the first depth; counts follow. */
const HEAD = 100

/** Runs the whole scenario, with invariants checked after every event. */
export function runOf(scenario: Scenario): TraceStore {
  return simulate(scenario, { checkEvery: 1 }).trace
}

/** Number of records of each type, of messages by name, and of tasks by state. */
export function countsOf(trace: TraceStore): string {
  const counts = new Map<string, number>()
  for (let i = 0; i < trace.count; i += 1) {
    const type = trace.typeOf(i)
    const record = type === 'task' ? recordAt(trace, i) : null
    const name =
      record?.type === 'task'
        ? `task ${record.state}`
        : type === 'sent'
          ? `sent ${trace.text(trace.name[i] as number)}`
          : type
    counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  const names = [...counts.keys()].sort()
  return names.map((name) => `${String(counts.get(name)).padStart(7)}  ${name}`).join('\n')
}

export function goldenText(scenario: Scenario, trace: TraceStore): string {
  const components = componentsOf(scenario)
  const whole = traceText(trace, { components })
  if (whole.split('\n').length <= LONGEST) return `${whole}\n`
  const first = traceText(trace, { components, depth: 1, ordinals: true }).split('\n').slice(0, HEAD)
  return `${first.join('\n')}\n\n${trace.count} records\n${countsOf(trace)}\n`
}
