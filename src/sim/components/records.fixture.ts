/** Runs whole clusters from short documents and returns their records. */
import { parseScenario } from '#model/scenario/parse.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceRecord } from '#model/trace/records.ts'
import { simulate } from '../simulate.ts'

const AGENT = { id: 'a1', resources: 'cpus:4;mem:4096;disk:1000' }

/** Runs a document with one agent and latencies of 1 ms. Throws if an invariant is broken. */
export function runCluster(document: object): readonly TraceRecord[] {
  const parsed = parseScenario({ version: 1, seed: 1, network: { latencyMs: [1, 1] }, agents: [AGENT], ...document })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value, { checkEvery: 1 })
  const records = Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
  const broken = records.find(({ type }) => type === 'broken')
  if (broken) throw new Error(JSON.stringify(broken))
  return records
}

/** States of a task as `seenBy` knew them: `TASK_RUNNING REASON…`. */
export function knownTo(records: readonly TraceRecord[], seenBy: string, task = 't'): readonly string[] {
  return records.flatMap((record) =>
    record.type === 'task' && record.seenBy === seenBy && record.task === task
      ? [[record.state, ...(record.reason === null ? [] : [record.reason])].join(' ')]
      : [],
  )
}

export interface Sent {
  readonly at: number
  readonly from: string
  readonly to: string
  readonly body: Record<string, never>
}

/** Sent messages of a name, in order. */
export function sent(records: readonly TraceRecord[], name: string, from?: string): readonly Sent[] {
  return records.flatMap((record) =>
    record.type === 'sent' && record.name === name && (from === undefined || record.from === from)
      ? [record as unknown as Sent]
      : [],
  )
}

/** Messages of the status updates that schedulers receive. */
export function textsOf(records: readonly TraceRecord[]): readonly string[] {
  return sent(records, 'statusUpdate').map(
    ({ body }) => (body as unknown as { status: { message?: string } }).status.message ?? '',
  )
}
