/** Describes the cursor's position for screen readers: `2.104 s, event 37 of 212, Offer, Master to Marathon`. */
import type { Words } from '#content/locales/words.ts'
import { type TraceParticipant, GROUP_BY_ROLE } from '#facts/records/participants.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { shownStepOf } from '#facts/trace/launchStep.ts'
import type { Branch } from '#store/session/session.ts'
import { componentName, messageText } from '../widgets/names.ts'

/** Short description of the message at a record; empty if the record is not a message. */
export function eventText(words: Words, branch: Branch, ordinal: number): string {
  const { trace } = branch
  if (ordinal < 0 || ordinal >= trace.count) return ''
  const sent = trace.sentRecordOf(ordinal)
  if (trace.typeOf(sent) !== 'sent') return ''
  const run = runIndex(trace, branch.scenario)
  const message = messageText(words, run.messageTypeOf(sent), /* naming as in the DC/OS launch figure */ 'figure')
  const describe = (nameOf: (participant: TraceParticipant) => string): string =>
    words.t('message.name', { message, from: nameOf(run.from(sent)), to: nameOf(run.to(sent)) })
  const step = shownStepOf(trace, sent) // The message's number in that figure, or 0.
  if (step === 0) return describe(({ component }) => componentName(words, component))
  // The figure names whole programs: a driver counts as its scheduler, and an executor has no id.
  const programName = ({ role, program }: TraceParticipant): string =>
    GROUP_BY_ROLE[role] === 'executor' ? words.t('lane.executor') : componentName(words, program)
  return words.t('message.withStep', { n: step, name: describe(programName) })
}

export function describeMoment(words: Words, branch: Branch, ordinal: number): string {
  const { trace } = branch
  if (ordinal >= trace.count) return words.t('dialog.loading')
  const at = ordinal < 0 ? 0 : (trace.at[ordinal] as number)
  const moment = words.t('transport.moment', { s: words.seconds(at), n: ordinal + 1, count: trace.count })
  const event = eventText(words, branch, ordinal)
  return event === '' ? moment : `${moment}, ${event}`
}
