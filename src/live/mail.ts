/**
 * Lets the HTTP layer subscribe to the messages that a simulated component receives, to forward them to a real client.
 * It reads them from the trace records (`model/trace/chunk.ts` explains the columns).
 */
import { getOrAdd } from '#base/collections.ts'
import type { SimTime } from '#base/units.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TracePiece } from '#model/trace/piece.ts'

export interface DeliveredMessage {
  readonly at: SimTime
  readonly from: string
  readonly name: string
  readonly body: unknown
}

export type MailListener = (mail: DeliveredMessage) => void

export class Mailbox {
  private readonly listeners = new Map<string, Set<MailListener>>()
  /** Bodies of messages in flight, by the trace index of their `sent` record, which a delivery has as its `link`. */
  private readonly bodies = new Map<number, string>()

  listen(component: string, listener: MailListener): () => void {
    const listeners = getOrAdd(this.listeners, component, () => new Set()).add(listener)
    return () => listeners.delete(listener)
  }

  /** Call for each new record: saves a message's body when it is sent, and calls the listeners when it is delivered. */
  onRecord(piece: TracePiece, i: number): void {
    const type = piece.type[i]
    if (type !== RECORD.sent && type !== RECORD.delivered && type !== RECORD.lost) return
    const listeners = this.listeners.get(piece.toAt(i))
    if (!listeners) return
    if (type === RECORD.sent) {
      if (listeners.size > 0) this.bodies.set(piece.first + i, piece.bodyText(i))
      return
    }
    const sent = piece.link[i] as number
    const text = this.bodies.get(sent)
    this.bodies.delete(sent)
    if (type === RECORD.lost || text === undefined) return
    const body: unknown = text === '' ? null : JSON.parse(text)
    const mail = { at: piece.at[i] as number, from: piece.fromAt(i), name: piece.nameAt(i), body }
    for (const listener of listeners) listener(mail)
  }
}
