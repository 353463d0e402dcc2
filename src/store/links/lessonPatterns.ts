/**
 * Gives the patterns of a lesson the replacements of its actions, so that they still match the redacted run. If
 * `{ app: { env: { MODE: 'fast' } } }` has become `{ app: { env: { 'redacted-1': 'redacted-2' } } }`, then:
 *
 *     'app.env.MODE': 'fast'    becomes    'app.env.redacted-1': 'redacted-2'
 *     'body.env.MODE': '*'      becomes    'body.env.redacted-1': '*'
 *
 * A key or value that no document has stays only if it is known to be harmless (`model/secrets/kept/records.ts`):
 *
 *     'app.env.PIN': '1234'     becomes    'app.env.redacted-0': 'redacted-0'
 */
import { sameJson } from '#base/json.ts'
import { isInUserMap, isPublicName, isPublicValue, isRecordField } from '#model/secrets/kept/records.ts'
import { matchesValue } from '#views/subjects/recordPattern.ts'
import type { Answer, HasSubjects, Lesson, Moment, Part, Question, RecordPattern } from '#model/lesson/document.ts'

/** The placeholders in documents count from 1, so this one matches nothing. */
export const UNKNOWN = 'redacted-0'

/** A string, number or boolean in a document, before and after redaction. */
export interface Leaf {
  readonly keys: readonly string[]
  readonly value: unknown
  readonly redactedKeys: readonly string[]
  readonly redactedValue: unknown
}

type WhereEntry = readonly [path: string, wanted: unknown]

/** Redaction keeps the order of keys. */
export function leavesOf(value: unknown, redactedValue: unknown): Leaf[] {
  if (typeof value !== 'object' || value === null) return [{ keys: [], value, redactedKeys: [], redactedValue }]
  const redactedMembers = Object.entries(redactedValue ?? {})
  return Object.entries(value).flatMap(([key, member], index) => {
    const [redactedKey = key, redactedMember = null] = redactedMembers[index] ?? []
    return leavesOf(member, redactedMember).map((leaf) => ({
      ...leaf,
      keys: [key, ...leaf.keys],
      redactedKeys: [redactedKey, ...leaf.redactedKeys],
    }))
  })
}

/** How many keys at the end of a pattern's path are also the last keys of the leaf. */
function countCommonKeys(path: readonly string[], { keys }: Leaf): number {
  const firstDifference = path.toReversed().findIndex((key, i) => {
    const leafKey = keys.at(-1 - i) ?? ''
    return key === '*' ? !/^\d+$/.test(leafKey) : key !== leafKey
  })
  return firstDifference < 0 ? path.length : firstDifference
}

function translate(path: readonly string[], wanted: unknown, leaf: Leaf): WhereEntry {
  const firstCommon = path.length - countCommonKeys(path, leaf)
  const keys = path.map((key, i) => (i < firstCommon || key === '*' ? key : leaf.redactedKeys.at(i - path.length)))
  // A prefix can outlast the replacement, as `sleep*` does in `sleep 5 && redacted-1`.
  const value = matchesValue(wanted, leaf.redactedValue) ? wanted : leaf.redactedValue
  return [keys.join('.'), value]
}

/** A message's body arranges the values of an action differently, so the leaves with the most similar path count. */
function leavesForBody(path: readonly string[], leaves: readonly Leaf[]): readonly Leaf[] {
  const most = leaves.reduce((count, leaf) => Math.max(count, countCommonKeys(path, leaf)), 0)
  return leaves.filter((leaf) => countCommonKeys(path, leaf) === most)
}

function leavesForAction(path: readonly string[], leaves: readonly Leaf[]): readonly Leaf[] {
  const isInAction = ({ keys }: Leaf): boolean => keys[0] === 'actions' && keys.length === path.length + 2
  return leaves.filter((leaf) => isInAction(leaf) && countCommonKeys(path, leaf) === path.length)
}

/** The values of the documents that an entry of a pattern can be about. */
export function leavesMatching(type: RecordPattern['type'], [text, wanted]: WhereEntry, leaves: readonly Leaf[]) {
  const path = text.split('.')
  const matching = leaves.filter(({ value }) => matchesValue(wanted, value))
  if (type === 'action') return leavesForAction(path, matching)
  if (path[0] !== 'body') return []
  // A password can equal a value that stays, such as an image. That value says nothing about a variable.
  return leavesForBody(path, matching).filter((leaf) => !isInUserMap(path) || countCommonKeys(path, leaf) > 0)
}

/** A request to an unknown route is named after its path, without the query and a final slash: `POST /v2/other`. */
function redactName(name: string, leaves: readonly Leaf[]): string {
  if (isPublicName(name)) return name
  const [, method, wanted] = /^([A-Z]+) (\/.*)$/s.exec(name) ?? []
  const routeOf = (path: unknown): string => String(path).replace(/\/?(?:\?.*)?$/s, '')
  const routes = leavesForAction(['path'], leaves)
    .filter(({ value }) => matchesValue(wanted, routeOf(value)))
    .map(({ redactedValue }) => routeOf(redactedValue))
  if (routes.length === 0) return UNKNOWN
  return routes.some((route) => matchesValue(wanted, route)) ? name : `${method} ${routes[0]}`
}

function redactEntry(type: RecordPattern['type'], entry: WhereEntry, leaves: readonly Leaf[]): WhereEntry {
  const [text, wanted] = entry
  const isName = text === 'name' || text === 'event'
  if (isName && typeof wanted === 'string' && type !== 'action') return [text, redactName(wanted, leaves)]
  const path = text.split('.')
  const found = leavesMatching(type, entry, leaves)
  const translations = found.map((leaf) => translate(path, wanted, leaf))
  const changed = translations.filter((translation) => !sameJson(translation, entry))
  // An id stays although it equals a replaced value elsewhere, as `/web` may equal a label.
  const isOfReplaced = changed.length === found.length && found.some((leaf) => countCommonKeys(path, leaf) > 0)
  if (!isOfReplaced && isPublicValue(path, wanted)) return entry
  const [translatedPath, value] = changed[0] ?? translations[0] ?? [text, wanted === '*' ? '*' : UNKNOWN]
  const isKnown = (key: string) => isRecordField(key) || leaves.some(({ redactedKeys }) => redactedKeys.includes(key))
  const keys = translatedPath.split('.').map((key) => (isKnown(key) ? key : UNKNOWN))
  // A prefix may stand for several values, which now have different placeholders.
  return [keys.join('.'), translations.every(([, other]) => other === value) ? value : '*']
}

/**
 * `leaves` are those of the lesson's documents, which contain all its actions. `unknownPaths` lists the entries that were
 * replaced although no document has their key or value.
 */
export function redactPatterns(lesson: Lesson, leaves: readonly Leaf[]) {
  const unknownPaths: string[] = []
  const reported = (path: string, redacted: WhereEntry): WhereEntry => {
    if (redacted.join().includes(UNKNOWN)) unknownPaths.push(path)
    return redacted
  }
  const inPattern = <P extends object>(pattern: P): P => {
    const { type, where } = pattern as Partial<RecordPattern>
    if (!type || !where) return pattern
    const entries = Object.entries(where).map((entry) => reported(entry[0], redactEntry(type, entry, leaves)))
    return { ...pattern, where: Object.fromEntries(entries) }
  }
  const inSubject = (subject: NonNullable<HasSubjects['subject']>) =>
    subject.kind === 'row' && subject.match ? { ...subject, match: inPattern(subject.match) } : subject
  const inMoment = (moment: Moment): Moment => {
    if (!('ordinal' in moment) || !moment.name) return inPattern(moment)
    const [, name] = reported('name', ['name', redactName(moment.name, leaves)])
    return { ...moment, name: String(name) }
  }
  const inStop = <S extends Part | Answer>(stop: S): S => ({
    ...stop,
    ...(stop.moment && { moment: inMoment(stop.moment) }),
    ...(stop.subject && { subject: inSubject(stop.subject) }),
    ...(stop.subjects && { subjects: stop.subjects.map(inSubject) }),
  })
  const inQuestion = (question: Question): Question =>
    question.answers ? { ...question, answers: question.answers.map(inStop) } : question
  const parts = lesson.parts.map((part): Part => ({
    ...inStop(part),
    ...(part.question && { question: inQuestion(part.question) }),
    ...(part.task && { task: { ...part.task, event: inPattern(part.task.event) } }),
  }))
  const review = lesson.review?.map(inQuestion)
  return { lesson: { ...lesson, parts, ...(review && { review }) }, unknownPaths }
}
