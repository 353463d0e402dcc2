/** Play in a lesson in Flow goes through all parts. `lessonAutoplay.ts` turns the pages. */
import type { App } from '../app.ts'
import { showsFlow } from '../session/flow.ts'

/** At a goal and at the ending, Play is for the learner's own experiments. */
export function canAutoplay({ store, panels }: App): boolean {
  const { lesson, part, isAtEnding } = panels.getState()
  if (!lesson || lesson.parts.length < 2 || isAtEnding || lesson.parts[part]?.goal) return false
  return showsFlow(store.getState())
}
