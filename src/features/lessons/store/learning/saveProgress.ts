/** Records a learner's progress through the parts of each lesson. Loaded on demand with the lessons. */
import { sameJson } from '#base/json.ts'
import { scoredParts } from '#features/lessons/facts/questions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { GivenAnswers } from '#model/lesson/givenAnswers.ts'
import { STORES_WORK } from '#store/standalone.ts'
import { type LearningStore, type LessonRecord, NOTHING_LEARNT } from './learning.ts'

function updateRecord(store: LearningStore, id: string, change: (before: LessonRecord) => Partial<LessonRecord>): void {
  const { lessons } = store.getState()
  const before = lessons[id] ?? { reached: 0, done: false }
  const after = { ...before, ...change(before) }
  if (!sameJson(before, after)) store.setState({ lessons: { ...lessons, [id]: after } })
}

/** A guess can still change, and a skipped question can still be answered. */
function judgedOnly(answers: GivenAnswers = {}): GivenAnswers {
  return Object.fromEntries(Object.entries(answers).filter(([, { index, isJudged }]) => isJudged && index !== null))
}

/**
 * Records the part reached, and the answers if there are any to record. A lesson is completed at its last part, once
 * every question is answered.
 */
export function saveProgress(store: LearningStore, lesson: Lesson, partIndex: number, answers?: GivenAnswers): void {
  if (lesson.id === undefined) return
  const questions = scoredParts(lesson)
  updateRecord(store, lesson.id, (before) => {
    const reached = Math.max(before.reached, partIndex + 1)
    const answered = questions.filter(
      (part) => before.answered?.includes(part) || Number.isInteger(answers?.[part]?.index),
    )
    const done = before.done || (reached >= lesson.parts.length && answered.length === questions.length)
    if (questions.length === 0) return { reached, done }
    const firstAnswers = { ...judgedOnly(answers), ...judgedOnly(before.answers), ...before.firstAnswers }
    return { reached, done, answered, answers: answers ?? before.answers ?? {}, firstAnswers }
  })
}

const hasAnswer = (answers: GivenAnswers = {}): boolean => Object.values(answers).some(({ index }) => index !== null)

/**
 * Records the workspace (the saved scenario with the user's edits) in which a lesson continues; its key is `run`. One
 * without `answers` does not replace one that has some, or a look at a finished lesson would erase its result.
 * Returns whether the workspace is the recorded one.
 */
export function saveLessonWorkspace(
  store: LearningStore,
  lesson: string,
  workspaceId: string,
  answers: GivenAnswers,
): boolean {
  const before = store.getState().lessons[lesson]
  // A run that is not stored has a new id after each reload, so it cannot be told from an earlier one.
  if (STORES_WORK && before?.run !== workspaceId && hasAnswer(before?.answers) && !hasAnswer(answers)) return false
  updateRecord(store, lesson, () => ({ run: workspaceId }))
  return true
}

/** Erases the progress. Raising the counter `cleared` keeps other tabs from merging their old progress back in. */
export function clearLearning(store: LearningStore): void {
  const { current, predicting, cleared = 0 } = store.getState() // The last opened lesson and a quiz setting stay.
  store.setState({ ...NOTHING_LEARNT, current, predicting, cleared: cleared + 1 })
}
