/** The phases at Messages, Inside and Wire. Single messages overtake each other, so a straggler starts no phase. */
import { cargoOf } from '#facts/records/cargo.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { Phase } from './types.ts'
import { workOf } from './work.ts'

const CONNECTS = /^(?:SUBSCRIBE$|(?:Register|Reregister)(?:Slave|Framework))/
const STOPS = /^(?:SHUTDOWN|ShutdownExecutorMessage)$/

/** The phase of an event's row, given that of the row above. */
export function phaseOfEvent(run: RunIndex, event: number, above: Phase): Phase {
  const type = run.trace.typeOf(event)
  if (type === 'timer') return run.from(event).role === 'allocator' ? 'offer' : (workOf(run, event)?.phase ?? above)
  if (!run.isMessage(event)) return type === 'action' ? 'other' : above
  const sent = run.sentRecordOf(event)
  const [{ name, isStatusUpdate }, cargo] = [run.messageTypeOf(sent), cargoOf(run, sent)]
  if (cargo === 'request' || cargo === 'offer') return cargo
  if (cargo === 'accept' || (cargo === 'decline' && above === 'offer')) return 'decision'
  if (cargo === 'launch' && (above !== 'status' || run.from(sent).role === 'master')) return 'launch'
  if (cargo === 'kill' || STOPS.test(name)) return 'stop'
  if (isStatusUpdate && run.to(sent).role !== 'client') return 'status'
  return CONNECTS.test(name) && run.to(sent).role === 'master' ? 'connect' : above
}
