/** Checks that messages arrive after they were sent, and in the order of sending between two components. */
import type { TraceStore } from '#model/trace/store.ts'

/** Ids of messages whose delivery an action has moved. */
function movedBy(trace: TraceStore): ReadonlySet<string> {
  const moved = new Set<string>()
  for (let i = 0; i < trace.count; i += 1) {
    if (trace.typeOf(i) === 'action' && trace.nameAt(i) === 'deliverAt')
      moved.add((trace.body(i) as { message: string }).message)
  }
  return moved
}

export function orderError(trace: TraceStore): string | null {
  const moved = movedBy(trace)
  const newest = new Map<string, number>()
  const seen = new Set<number>()
  for (let i = 0; i < trace.count; i += 1) {
    if (trace.typeOf(i) !== 'delivered') continue
    const sent = trace.link[i] as number
    const what = `${trace.nameAt(i)} ${trace.messageId(i)}`
    if (sent >= i || (trace.at[sent] as number) > (trace.at[i] as number)) return `${what} arrives before it is sent`
    if (seen.has(sent) || moved.has(trace.messageId(i))) continue
    seen.add(sent)
    const pair = `${trace.fromAt(i)}>${trace.toAt(i)}`
    if ((newest.get(pair) ?? -1) > sent) return `${what} arrives behind what was sent after it`
    newest.set(pair, sent)
  }
  return null
}
