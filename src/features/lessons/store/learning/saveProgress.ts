/** Records a learner's progress through the parts of each lesson. Loaded on demand with the lessons. */
import { sameJson } from '#base/json.ts'
import { hashText } from '#base/rng.ts'
import { LESSONS } from '#features/lessons/content/lessons/index.ts'
import { scoredParts } from '#features/lessons/facts/questions.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { countedAnswers, type GivenAnswers, isAnswered } from '#model/lesson/givenAnswers.ts'
import { STORES_WORK } from '#store/standalone.ts'
import { type LearningStore, type LessonRecord, NOTHING_LEARNT } from './learning.ts'

function updateRecord(store: LearningStore, id: string, change: (before: LessonRecord) => Partial<LessonRecord>): void {
  const { lessons } = store.getState()
  const before = lessons[id] ?? { reached: 0, done: false }
  const after = { ...before, ...change(before) }
  if (!sameJson(before, after)) store.setState({ lessons: { ...lessons, [id]: after } })
}

export function isListed({ id }: Lesson): boolean {
  return LESSONS.some((listed) => listed.id === id)
}

/** The key of a lesson's record. A trainer's lesson has no id, and is another one with other questions or goals. */
export function recordKeyOf({ id, title, parts }: Lesson): string {
  if (id !== undefined) return id
  const questions = parts.map(({ question }) => [question?.text, question?.answers?.map(({ text }) => text)])
  const goals = parts.map(({ goal }) => [goal?.conditions, goal?.rules])
  return `shared-${hashText(JSON.stringify([title, questions, goals]))}`
}

/**
 * Records the part reached, and the answers. A lesson is completed at its last part, once every question is answered.
 * `isRecordedRun`: whether a reload should restore these answers.
 */
export function saveProgress(
  store: LearningStore,
  lesson: Lesson,
  partIndex: number,
  answers: GivenAnswers = {},
  isRecordedRun = true,
): void {
  updateRecord(store, recordKeyOf(lesson), (before) => {
    const reached = Math.max(before.reached, partIndex + 1)
    const firstAnswers = countedAnswers(before.firstAnswers, answers)
    const isAllAnswered = scoredParts(lesson).every((part) => isAnswered(firstAnswers[part]))
    const done = before.done || (reached >= lesson.parts.length && isAllAnswered)
    if (Object.keys(firstAnswers).length === 0) return { reached, done }
    return { reached, done, firstAnswers, ...(isRecordedRun && { answers }) }
  })
}

/** A goal that was solved once stays solved. */
export function saveGoal(store: LearningStore, lesson: Lesson, part: number, isSolved: boolean): void {
  updateRecord(store, recordKeyOf(lesson), ({ solvedGoals }) => ({
    solvedGoals: { ...solvedGoals, [part]: isSolved || solvedGoals?.[part] === true },
  }))
}

const hasAnswer = (answers: GivenAnswers = {}): boolean => Object.values(answers).some(isAnswered)

/**
 * Records the workspace (the saved scenario with the user's edits) in which a lesson continues; its key is `run`. One
 * without `answers` does not replace one that has some, or a look at a finished lesson would lose its place.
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
