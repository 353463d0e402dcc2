/** Records a learner's progress through the parts of each lesson. Loaded on demand with the lessons. */
import { type LearningStore, NOTHING_LEARNT } from './learning.ts'

/** Records the number of parts reached in a lesson, which is done once its last part is reached. */
export function saveReachedPart(store: LearningStore, lesson: string, partIndex: number, partCount: number): void {
  const { lessons } = store.getState()
  const before = lessons[lesson] ?? { reached: 0, done: false }
  const reached = partIndex + 1
  const after = { ...before, reached: Math.max(before.reached, reached), done: before.done || reached >= partCount }
  if (after.reached === before.reached && after.done === before.done) return
  store.setState({ lessons: { ...lessons, [lesson]: after } })
}

/** Records the workspace (the saved scenario with the user's edits) in which a lesson continues. Its key is `run`. */
export function saveLessonWorkspace(store: LearningStore, lesson: string, workspaceId: string): void {
  const { lessons } = store.getState()
  const before = lessons[lesson] ?? { reached: 0, done: false }
  if (before.run !== workspaceId) store.setState({ lessons: { ...lessons, [lesson]: { ...before, run: workspaceId } } })
}

/** Erases the progress. Raising the counter `cleared` keeps other tabs from merging their old progress back in. */
export function clearLearning(store: LearningStore): void {
  const { current, predicting, cleared = 0 } = store.getState() // The last opened lesson and a quiz setting stay.
  store.setState({ ...NOTHING_LEARNT, current, predicting, cleared: cleared + 1 })
}
