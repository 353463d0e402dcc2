import { type Pointing, pointsAt } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { openBeside } from '../session/lowerPanel.ts'

/**
 * Clears the view for what the lesson points at next (its "subjects"). A selection would dim the other diagram rows,
 * and the inspector, a state chart or the transcript would cover the cluster panel.
 */
export function uncoverSubjects({ intents, highlight }: App, next: Pointing | undefined): void {
  intents.select(null)
  highlight.clear()
  if (pointsAt(next, 'agent', 'task', 'share') && !pointsAt(next, 'chart')) openBeside(null)
}
