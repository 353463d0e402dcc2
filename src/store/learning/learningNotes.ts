/** Writes a learner's steps and answers to the progress store. Loaded on demand with lessons and questions. */
import { type LearningStore, MAX_MISSED, MAX_SCENARIOS, NOTHING_LEARNT } from './learning.ts'

/** Records the highest step reached in a lesson. */
export function noteStep(store: LearningStore, lesson: string, step: number, steps: number): void {
  const { lessons } = store.getState()
  const before = lessons[lesson] ?? { reached: 0, done: false }
  const after = { ...before, reached: Math.max(before.reached, step + 1), done: before.done || step + 1 >= steps }
  if (after.reached === before.reached && after.done === before.done) return
  store.setState({ lessons: { ...lessons, [lesson]: after } })
}

/** Records the workspace of a lesson's run, so that the user can continue there. */
export function noteRun(store: LearningStore, lesson: string, run: string): void {
  const { lessons } = store.getState()
  const before = lessons[lesson] ?? { reached: 0, done: false }
  if (before.run !== run) store.setState({ lessons: { ...lessons, [lesson]: { ...before, run } } })
}

export function notePrediction(store: LearningStore, kind: string, right: boolean): void {
  const { predicted } = store.getState()
  const before = predicted[kind] ?? { right: 0, wrong: 0 }
  const after = right ? { ...before, right: before.right + 1 } : { ...before, wrong: before.wrong + 1 }
  store.setState({ predicted: { ...predicted, [kind]: after } })
}

/** Adds a wrongly answered question to the missed ones, or removes it after a right answer. */
export function noteMissed(store: LearningStore, scenario: string, id: string, right: boolean): void {
  const { [scenario]: before = [], ...others } = store.getState().missed
  const ids = [...before.filter((one) => one !== id), ...(right ? [] : [id])].slice(-MAX_MISSED)
  if (ids.length === 0 && before.length === 0) return
  const kept = Object.entries(others).slice(1 - MAX_SCENARIOS)
  store.setState({ missed: Object.fromEntries(ids.length === 0 ? kept : [...kept, [scenario, ids]]) })
}

export function clearLearning(store: LearningStore): void {
  const { current, predicting, cleared = 0 } = store.getState()
  store.setState({ ...NOTHING_LEARNT, current, predicting, cleared: cleared + 1 })
}
