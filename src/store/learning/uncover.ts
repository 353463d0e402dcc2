import { type Pointing, pointsAt } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { openBeside } from '../session/lowerPanel.ts'

/**
 * Closes what the learner has opened and would hide the next subjects: a selection dims the other rows, and its
 * inspector, a chart or the transcript takes the place of the cluster.
 */
export function uncoverSubjects({ intents, highlight }: App, next: Pointing | undefined): void {
  intents.select(null)
  highlight.clear()
  if (pointsAt(next, 'agent', 'task', 'share') && !pointsAt(next, 'chart')) openBeside(null)
}
