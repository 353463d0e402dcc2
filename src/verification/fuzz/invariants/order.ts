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
  const lastSentByPair = new Map<string, number>()
  const alreadyDelivered = new Set<number>()
  for (let i = 0; i < trace.count; i += 1) {
    if (trace.typeOf(i) !== 'delivered') continue
    const sent = trace.sentRecordOf(i)
    const what = `${trace.nameAt(i)} ${trace.messageId(i)}`
    if (sent >= i || (trace.at[sent] as number) > (trace.at[i] as number)) return `${what} arrives before it is sent`
    // Duplicates and deliberately moved messages may arrive out of order.
    if (alreadyDelivered.has(sent) || moved.has(trace.messageId(i))) continue
    alreadyDelivered.add(sent)
    const pair = `${trace.fromAt(i)}>${trace.toAt(i)}`
    if ((lastSentByPair.get(pair) ?? -1) > sent) return `${what} arrives behind what was sent after it`
    lastSentByPair.set(pair, sent)
  }
  return null
}
