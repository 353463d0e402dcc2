import { type HasSubjects, hasSubjectKind } from '#model/lesson/document.ts'
import type { App } from '#store/app.ts'
import { openDockTab } from '#store/session/dock.ts'

/**
 * Clears the view for what the lesson points at next (its "subjects"). A selection would dim the other diagram rows,
 * and the inspector, a state chart or the transcript would cover the cluster panel.
 */
export function uncoverWhatIsPointedAt({ intents, highlight }: App, next: HasSubjects | undefined): void {
  intents.select(null)
  highlight.clear()
  if (hasSubjectKind(next, 'agent', 'task', 'share', 'beliefs') && !hasSubjectKind(next, 'chart', 'machines'))
    openDockTab(null)
}
