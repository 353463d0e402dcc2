/** Describes the cursor's position for screen readers: `2.104 s, event 37 of 212, Offer, Master to Marathon`. */
import type { Words } from '#content/locales/words.ts'
import { type TraceParticipant, GROUP_BY_ROLE } from '#derive/diagram/participants.ts'
import { runIndex } from '#derive/diagram/runIndex.ts'
import { sentRecordOrSelf } from '#store/playback/causeAndEffect.ts'
import type { Branch } from '#store/session/session.ts'
import { componentName, messageText } from '../widgets/names.ts'

/** Short description of the message at a record; empty if the record is not a message. */
export function eventText(words: Words, branch: Branch, ordinal: number): string {
  const { trace } = branch
  if (ordinal < 0 || ordinal >= trace.count) return ''
  const sent = sentRecordOrSelf(trace, ordinal)
  if (trace.typeOf(sent) !== 'sent') return ''
  const run = runIndex(trace, branch.scenario)
  const message = messageText(words, run.messageTypeOf(sent), 'figure')
  const step = trace.stepOf(sent)
  // The ends of a step are named by their lanes, as in the diagram, without drivers and executor ids.
  const nameOf = ({ role, program, component }: TraceParticipant): string =>
    step > 0 && GROUP_BY_ROLE[role] === 'executor'
      ? words.t('lane.executor')
      : componentName(words, step > 0 ? program : component)
  const [from, to] = [nameOf(run.from(sent)), nameOf(run.to(sent))]
  const name = words.t('message.name', { message, from, to })
  return step > 0 ? words.t('message.withStep', { n: step, name }) : name
}

export function momentText(words: Words, branch: Branch, ordinal: number): string {
  const { trace } = branch
  if (ordinal >= trace.count) return words.t('dialog.loading')
  const at = ordinal < 0 ? 0 : (trace.at[ordinal] as number)
  const moment = words.t('transport.moment', { s: words.seconds(at), n: ordinal + 1, count: trace.count })
  const event = eventText(words, branch, ordinal)
  return event === '' ? moment : `${moment}, ${event}`
}
