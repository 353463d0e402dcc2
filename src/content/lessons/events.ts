/**
 * Helpers for writing the built-in lessons. Most build a pattern for a trace record, which says where a part of a
 * lesson pauses or what completes its exercise. The others build subjects: what the part highlights.
 */
import type { Answer, Lesson, Moment, Question, RecordPattern, Subject } from '#model/lesson/document.ts'
import type { Bilingual } from '#model/lesson/text.ts'

/** A built-in lesson opens in the Overview, unless it has a view of its own. */
export function lesson(source: Omit<Lesson, 'version' | 'kind'>): Lesson {
  const { view = { figure: 'overview' }, parts, review, ...head } = source
  return { version: 1, kind: 'lesson', ...head, view, parts, ...(review && { review }) }
}

/** A text in English and Chinese. */
export function both(en: string, zh: string): Bilingual {
  return { en, zh }
}

type Where = NonNullable<RecordPattern['where']>

/** Event: a message has arrived. */
export function arrived(name: string, where: Where = {}): RecordPattern {
  return { type: 'delivered', where: { name, ...where } }
}

export function sent(name: string, where: Where = {}): RecordPattern {
  return { type: 'sent', where: { name, ...where } }
}

/** Event: a component learns the state of a task. */
export function taskStateSeenBy(state: string, seenBy: string, where: Where = {}): RecordPattern {
  return { type: 'task', where: { state, seenBy, ...where } }
}

/**
 * Event: a decline has set a filter for a framework, optionally in a role and on an agent. The diagram shows it from
 * this record on.
 */
export function filterInstalled(
  framework: string,
  on?: { readonly role: string; readonly agent: string },
): RecordPattern {
  const where = on ? `${on.role}/${on.agent}` : ''
  return { type: 'timer', where: { of: 'allocator', name: `filter/${framework}/${where}*`, what: 'armed' } }
}

export function userAction(action: string, where: Where = {}): RecordPattern {
  return { type: 'action', where: { do: action, ...where } }
}

/** Event: the allocator runs because its interval has passed, which Mesos calls a batch allocation. */
export function periodicAllocation(where: Where = {}): RecordPattern {
  return { type: 'allocation', where: { trigger: 'batch', ...where } }
}

export function nthSincePreviousPart(nth: number, event: RecordPattern): Moment {
  return { ...event, nth }
}

/** The row of the part's moment. */
export const CURRENT_ROW: Subject = { kind: 'row' }

/** The row of the newest record that fits. */
export function lastRowMatching(match: RecordPattern): Subject {
  return { kind: 'row', match }
}

/** Highlights something by its id: `highlight('agent', 'node-1')`. */
export function highlight(kind: Exclude<Subject['kind'], 'row'>, id: string): Subject {
  return { kind, id }
}

interface Prediction {
  readonly text: Bilingual
  readonly answers: readonly Bilingual[]
  /** Index of the correct answer. */
  readonly correct: number
  /** Runs after any answer, so that the learner sees what really happens. */
  readonly experiment: Pick<Answer, 'actions' | 'moment' | 'subjects'>
  readonly explanation: Bilingual
}

export function prediction({ text, answers, correct, experiment, explanation }: Prediction): Question {
  return { text, answers: answers.map((one, n) => ({ text: one, correct: n === correct, ...experiment })), explanation }
}
