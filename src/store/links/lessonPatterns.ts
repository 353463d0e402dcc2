/**
 * Gives the patterns of a lesson the replacements of its actions, so that they still match the redacted run. If
 * `{ app: { env: { MODE: 'fast' } } }` has become `{ app: { env: { 'redacted-1': 'redacted-2' } } }`, then:
 *
 *     'app.env.MODE': 'fast'    becomes    'app.env.redacted-1': 'redacted-2'
 *     'body.env.MODE': '*'      becomes    'body.env.redacted-1': '*'
 */
import { matchesValue } from '#views/subjects/recordPattern.ts'
import type { Answer, HasSubjects, Lesson, Moment, Part, Question, RecordPattern } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

/** A string, number or boolean in a document, before and after redaction. */
interface Leaf {
  readonly keys: readonly string[]
  readonly value: unknown
  readonly redactedKeys: readonly string[]
  readonly redactedValue: unknown
}

type WhereEntry = readonly [path: string, wanted: unknown]

/** Redaction keeps the order of keys. */
function leavesOf(value: unknown, redactedValue: unknown): Leaf[] {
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

/** A request to an unknown route is named after its path, without a final slash: `POST /v2/other`. */
function redactName(name: string, leaves: readonly Leaf[]): string {
  const [, method, wanted] = /^(\w+) (\/.*)$/s.exec(name) ?? []
  const routeOf = (path: unknown): string => String(path).replace(/\/$/, '')
  const routes = leavesForAction(['path'], leaves)
    .filter(({ value }) => matchesValue(wanted, routeOf(value)))
    .map(({ redactedValue }) => routeOf(redactedValue))
  return routes.length === 0 || routes.some((route) => matchesValue(wanted, route)) ? name : `${method} ${routes[0]}`
}

function redactEntry(type: RecordPattern['type'], entry: WhereEntry, leaves: readonly Leaf[]): WhereEntry {
  const [pathText, wanted] = entry
  if (pathText === 'name' && typeof wanted === 'string' && type !== 'action')
    return [pathText, redactName(wanted, leaves)]
  // The other fields of records are ids and names, which redaction keeps.
  if (type !== 'action' && !pathText.startsWith('body.')) return entry
  const path = pathText.split('.')
  const matching = leaves.filter(({ value }) => matchesValue(wanted, value))
  const found = type === 'action' ? leavesForAction(path, matching) : leavesForBody(path, matching)
  const translations = found.map((leaf) => translate(path, wanted, leaf))
  const [first] = translations
  if (!first || translations.some(([text, value]) => text === pathText && value === wanted)) return entry
  // A prefix may stand for several values, which now have different placeholders.
  return translations.every(([, value]) => value === first[1]) ? first : [first[0], '*']
}

/** `redacted` are the redacted forms of `documents`, which contain all actions of the lesson. */
export function redactPatterns(
  lesson: Lesson,
  documents: readonly ScenarioDocument[],
  redacted: readonly ScenarioDocument[],
): Lesson {
  const leaves = documents.flatMap((document, index) => leavesOf(document, redacted[index]))
  const inPattern = <P extends object>(pattern: P): P => {
    const { type, where } = pattern as Partial<RecordPattern>
    if (!type || !where) return pattern
    const entries = Object.entries(where).map((entry) => redactEntry(type, entry, leaves))
    return { ...pattern, where: Object.fromEntries(entries) }
  }
  const inSubject = (subject: NonNullable<HasSubjects['subject']>) =>
    subject.kind === 'row' && subject.match ? { ...subject, match: inPattern(subject.match) } : subject
  const inMoment = (moment: Moment): Moment =>
    'ordinal' in moment && moment.name ? { ...moment, name: redactName(moment.name, leaves) } : inPattern(moment)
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
  return { ...lesson, parts, ...(lesson.review && { review: lesson.review.map(inQuestion) }) }
}
