/**
 * Describes a record of the simulation's event log (trace) in a sentence, by filling in a translated template.
 * `words.maybe(key, params, fallback)` translates a key that may not exist.
 *
 * A message has a wire name, such as ACCEPT, and may have a plain name, such as `acceptOffer`. The plain name is called
 * `figure`, because it comes from the figure of a launch in the DC/OS documentation.
 */
import { asList, asObject, asText, type Fields } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import type { MessageType } from '#derive/diagram/runIndex.ts'
import type { TraceRecord } from '#model/trace/records.ts'
import { timerName } from '#derive/text/names.ts'
import { resourcesText } from '#derive/text/amounts.ts'
import { componentName, messageText, shortOffer, shortTaskId, stateText } from '../widgets/names.ts'
import { actionName } from './actionName.ts'

type Placeholders = Readonly<Record<string, string>>

const fieldsOf = (value: unknown): Fields => asObject(value) ?? {}
const listOf = (value: unknown): readonly Fields[] => asList(value).map(fieldsOf)
const textOf = (value: unknown): string => asText(value) ?? ''

function offerPlaceholders(words: Words, offers: readonly Fields[]): { what: string; agents: string } {
  const agents = [...new Set(offers.map((offer) => textOf(offer['hostname']) || textOf(offer['agent'])))]
  const count = offers.length
  const single = count === 1 ? offers[0] : undefined
  const what = single ? resourcesText(words, textOf(single['resources'])) : words.t('sentence.offers', { count })
  return { what, agents: words.list(agents) }
}

/** Maximum number of tasks that are listed by name. */
const MAX_NAMED = 4
const DEFAULT_REFUSE_SECONDS = 5

/** Names of the launched tasks, single ones or those of a group. */
function launchedTaskNames(words: Words, body: Fields): string {
  const taskHolders = [body, ...listOf(body['operations'])]
  const tasks = taskHolders.flatMap((holder) => [
    ...listOf(holder['tasks']),
    ...listOf(holder['taskInfos']),
    ...listOf(fieldsOf(holder['taskGroup'])['tasks']),
  ])
  const names = tasks.map((task) => shortTaskId(textOf(task['taskId']))).filter(Boolean)
  return names.length <= MAX_NAMED ? words.list(names) : words.series([...names.slice(0, MAX_NAMED - 1), '…'])
}

/** Name of the object that a client requests over HTTP: an app's id or a process' name. */
function requestedName(document: unknown): string {
  const fields = fieldsOf(document)
  return textOf(fields['id']) || textOf(fieldsOf(fields['metadata'])['name'])
}

/** Values for the placeholders of all templates. Each is looked for wherever some kind of message keeps it. */
function placeholdersOf(words: Words, body: unknown): Placeholders {
  const fields = fieldsOf(body)
  const task = fieldsOf(fields['task'])
  const status = fieldsOf(fields['status'] ?? fieldsOf(fields['update'])['status'])
  const filters = fieldsOf(fields['filters'])
  const offerIds = [fields['offerId'], ...asList(fields['offerIds'])].map(textOf).filter(Boolean)
  const taskId = textOf(task['taskId']) || textOf(status['taskId']) || textOf(fields['taskId'])
  const state = textOf(status['state']) || textOf(fields['taskStatus'])
  const seconds = filters['refuseSeconds']
  return {
    ...offerPlaceholders(words, listOf(fields['offers'])),
    offers: words.list(offerIds.map(shortOffer)),
    task: taskId === '' ? launchedTaskNames(words, fields) : shortTaskId(taskId),
    state: words.maybe(`task.${state}`, {}, state),
    refuse: words.duration((typeof seconds === 'number' ? seconds : DEFAULT_REFUSE_SECONDS) * 1000),
    app: textOf(fields['id']) || textOf(fields['appId']) || requestedName(fields['body']),
    trigger: textOf(fields['trigger']),
  }
}

interface SentenceContext {
  readonly words: Words
  /** The component to name in place of one that the diagram hides, such as a scheduler in place of its driver. */
  readonly standsFor?: (id: string) => string
  readonly record: TraceRecord
  /** The names of a message; null for other records. */
  readonly messageType: MessageType | null
  /** Fields of the message, also if the record is its delivery. */
  readonly body: unknown
  /** Reason why the message was lost; null if it was not. */
  readonly lost?: string | null
}

/** The templates have verbs in the third person, so as their subject the client cannot be called “you”. */
function subjectName(words: Words, id: string): string {
  return id === 'client' ? words.t('name.yourClient') : componentName(words, id)
}

function messageSentence(record: Record<'from' | 'to' | 'name', string>, context: SentenceContext): string {
  const { words, messageType, body, standsFor = (id: string) => id, lost = null } = context
  const from = subjectName(words, standsFor(record.from))
  const to = record.to === 'client' ? words.t('name.you') : componentName(words, standsFor(record.to))
  const message = messageType ? messageText(words, messageType, 'figure') : record.name
  if (lost !== null) return words.t('sentence.lost', { from, to, message, why: words.maybe(`lost.${lost}`, {}, lost) })
  const placeholders = placeholdersOf(words, body)
  const params = { ...placeholders, from, to, message, name: record.name }
  const genericSentence = words.t('sentence.message', { from, to, message })
  const wireNameSentence = words.maybe(`sentence.${record.name}`, params, genericSentence)
  const plainName = messageType?.figure ?? record.name
  // The template for `acceptOffer` names the launched tasks, so it does not suit an ACCEPT without any.
  if (plainName === 'acceptOffer' && placeholders['task'] === '')
    return reservationSentence(words, body, params) || wireNameSentence
  return words.maybe(`sentence.${plainName}`, params, wireNameSentence)
}

/** Describes the first RESERVE or UNRESERVE operation of an ACCEPT; empty if it has none. */
function reservationSentence(words: Words, body: unknown, params: Placeholders): string {
  const operations = listOf(fieldsOf(body)['operations'])
  const operation = operations.find(({ type }) => type === 'RESERVE' || type === 'UNRESERVE')
  if (!operation) return ''
  const what = resourcesText(words, textOf(operation['resources']))
  return words.maybe(`sentence.${textOf(operation['type'])}`, { ...params, what }, '')
}

export function recordSentence(context: SentenceContext): string {
  const { words, record } = context
  const { t } = words
  switch (record.type) {
    case 'sent':
    case 'delivered':
    case 'lost':
      return messageSentence(record, context)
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
export function recordTitle({ words, record, messageType }: SentenceContext): string {
  if (messageType) return messageText(words, messageType, 'figure')
  if (record.type === 'task') return words.maybe(`task.${record.state}`, {}, record.state)
  if (record.type === 'action') return actionName(words, record.do)
  return words.t(`record.${record.type}`)
}
