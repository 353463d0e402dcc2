/** Writes a learner's steps to the progress store. Loaded on demand with the lessons. */
import { type LearningStore, NOTHING_LEARNT } from './learning.ts'

/** Records the number of steps reached in a lesson. `step` is an index from 0; `steps` is the lesson's total. */
export function saveReachedPart(store: LearningStore, lesson: string, step: number, steps: number): void {
  const { lessons } = store.getState()
  const before = lessons[lesson] ?? { reached: 0, done: false }
  const after = { ...before, reached: Math.max(before.reached, step + 1), done: before.done || step + 1 >= steps }
  if (after.reached === before.reached && after.done === before.done) return
  store.setState({ lessons: { ...lessons, [lesson]: after } })
}

/** Records the id under which a lesson's run is stored, so that the user can continue there. */
export function saveLessonWorkspace(store: LearningStore, lesson: string, run: string): void {
  const { lessons } = store.getState()
  const before = lessons[lesson] ?? { reached: 0, done: false }
  if (before.run !== run) store.setState({ lessons: { ...lessons, [lesson]: { ...before, run } } })
}

/** Raises the counter `cleared`, so that other tabs do not merge their old progress back in. */
export function clearLearning(store: LearningStore): void {
  const { current, predicting, cleared = 0 } = store.getState()
  store.setState({ ...NOTHING_LEARNT, current, predicting, cleared: cleared + 1 })
}
