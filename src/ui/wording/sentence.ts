/** Says in a sentence what a record of the trace is, from the record alone. `views/steps` explains it within its run. */
import type { Words } from '#content/locales/words.ts'
import type { MessageType } from '#facts/records/runIndex.ts'
import type { TraceRecord } from '#model/trace/records.ts'
import { timerName } from '#narration/text/names.ts'
import { componentName, messageText, shortTaskId, stateText } from '../widgets/names.ts'
import { actionName } from './actionName.ts'

interface TitleContext {
  readonly words: Words
  readonly record: TraceRecord
  /** The names of a message; null for other records. */
  readonly messageType: MessageType | null
}

/** The templates have verbs in the third person, so as their subject the client cannot be called “you”. */
function subjectName(words: Words, id: string): string {
  return id === 'client' ? words.t('name.yourClient') : componentName(words, id)
}

export function recordSentence(words: Words, record: TraceRecord): string {
  const { t } = words
  switch (record.type) {
    case 'sent':
    case 'delivered':
    case 'lost': {
      const to = record.to === 'client' ? t('name.you') : componentName(words, record.to)
      const params = { from: subjectName(words, record.from), to, message: record.name }
      if (record.type !== 'lost') return t('sentence.message', params)
      return t('sentence.lost', { ...params, why: words.maybe(`lost.${record.why}`, {}, record.why) })
    }
    case 'state': // `to` is the new state of the component `of`; it is empty once the component has ended.
      return record.to === ''
        ? t('sentence.ended', { of: subjectName(words, record.of) })
        : t('sentence.state', { of: subjectName(words, record.of), state: stateText(words, record.to) })
    case 'allocation': {
      const { run, grants, refusals, refusalsOmitted, trigger } = record
      const params = { run, grants: grants.length, refusals: refusals.length + refusalsOmitted }
      return t('sentence.allocation', { ...params, trigger: words.maybe(`trigger.${trigger}`, {}, trigger) })
    }
    case 'exited':
      return t('sentence.exited', { of: subjectName(words, record.of), peer: componentName(words, record.peer) })
    case 'timer':
      return t(`sentence.timer.${record.what}`, {
        of: subjectName(words, record.of),
        timer: timerName(words, record.name),
        due: record.dueAt === null ? '' : words.seconds(record.dueAt),
      })
    case 'task':
      return t('sentence.task', {
        who: words.t(`seenBy.${record.seenBy}`),
        task: shortTaskId(record.task),
        state: words.maybe(`task.${record.state}`, {}, record.state),
      })
    case 'action':
      return t('sentence.action', { what: actionName(words, record.do) })
    case 'broken':
      return t('sentence.broken', { invariant: record.invariant, detail: record.detail })
    case 'halted':
      return t(`sentence.halted.${record.why}`)
  }
}

/** Title of a record: the message's label, or the kind of record. */
export function recordTitle({ words, record, messageType }: TitleContext): string {
  if (messageType) return messageText(words, messageType, 'figure')
  if (record.type === 'task') return words.maybe(`task.${record.state}`, {}, record.state)
  if (record.type === 'action') return actionName(words, record.do)
  return words.t(`record.${record.type}`)
}
