/** Checks that messages arrive after they were sent, and in the order of sending between two components. */
import { targetOf } from '#facts/records/messageTarget.ts'
import type { Action } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** The `sent` records of messages whose delivery an action has moved. */
function movedBy(trace: TraceStore): ReadonlySet<number | null> {
  const moved = new Set<number | null>()
  for (let i = 0; i < trace.count; i += 1) {
    if (trace.typeOf(i) === 'action' && trace.nameAt(i) === 'deliverAt')
      moved.add(targetOf(trace, trace.body(i) as Action, trace.at[i] as number))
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
    if (alreadyDelivered.has(sent) || moved.has(sent)) continue
    alreadyDelivered.add(sent)
    const pair = `${trace.fromAt(i)}>${trace.toAt(i)}`
    if ((lastSentByPair.get(pair) ?? -1) > sent) return `${what} arrives behind what was sent after it`
    lastSentByPair.set(pair, sent)
  }
  return null
}
