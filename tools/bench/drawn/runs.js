// Runs of one scenario, cut at different lengths; their first records are equal.
import { componentsOf } from '#facts/trace/components.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { RECORD } from '#model/trace/records.ts'
import { TraceStore } from '#model/trace/store.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { Run } from '#sim/kernel/run.ts'

const EVENTS_AT_ONCE = 2000

/** The beginning of a document's run, limited by a number of records or of messages after `fromMs`. */
export function runOf(document, { records = Infinity, messages = Infinity, fromMs = 0 }) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const run = Run.start(parsed.value, CLUSTER)
  const trace = new TraceStore()
  let sent = 0
  while (run.halted === null && trace.count < records && sent < messages) {
    run.advance({ events: messages - sent < 10 * EVENTS_AT_ONCE ? 1 : EVENTS_AT_ONCE })
    const from = trace.count
    trace.append(run.takeChunk())
    for (let i = from; i < trace.count; i += 1) if (trace.type[i] === RECORD.sent && trace.at[i] >= fromMs) sent += 1
  }
  return { trace, scenario: parsed.value, components: componentsOf(parsed.value) }
}
