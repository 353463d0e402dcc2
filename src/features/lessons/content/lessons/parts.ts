/** Helpers for writing the built-in lessons: texts, questions, and subjects (what a part of a lesson highlights). */
import type { Answer, Lesson, Question, RecordPattern, Subject } from '#model/lesson/document.ts'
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

/** The row of the part's moment. */
export const CURRENT_ROW: Subject = { kind: 'row' }

/** The row of the newest record that fits. */
export function lastRowOf(match: RecordPattern): Subject {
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
  /** Runs after any answer, and shows what really happens. Without it, the lesson's own run does so in a later part. */
  readonly experiment?: Pick<Answer, 'actions' | 'moment' | 'subjects'>
  /** The number of that part, if it is not the next one. */
  readonly judgedAt?: number
  /** Absent if the part that judges it explains the answer. */
  readonly explanation?: Bilingual
}

export function prediction({ answers, correct, experiment, ...question }: Prediction): Question {
  return {
    ...question,
    ...(!experiment && { predicts: true }),
    answers: answers.map((text, n) => ({ text, correct: n === correct, ...experiment })),
  }
}

/** A host for a lesson in Flow: 1 GB for each CPU, and no disk, so that CPUs alone decide the shares. */
export function host(id: string, cpus: number, imagePullMs = 3000) {
  return { id, resources: `cpus:${cpus};mem:${cpus * 1024};ports:[31000-32000]`, imagePullMs }
}

/** An app's `container`. */
export function docker(image: string) {
  return { type: 'DOCKER', docker: { image } }
}
