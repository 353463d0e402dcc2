import { stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import { highlightedSubjectsOf, type Lesson } from '#model/lesson/document.ts'
import { sessionAsShown, shownCursor } from '#store/playback/selectedRow.ts'
import { currentBranch } from '#store/session/session.ts'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'
import { useEffect } from 'react'
import { markSubjects } from '../lessons/markSubject.ts'

/** In the lesson editor, highlights what part `n` points at (its subjects) while the page shows its moment. */
export function useMarkedSubject(lesson: Lesson, n: number | null): void {
  const app = useApp()
  const words = useWords()
  const view = useSession((session) => session.view)
  const { subject, subjects, showsResult, showsIncident } = (n === null ? undefined : lesson.parts[n]) ?? {}
  const ordinal = useSession((session) => {
    const stop = n === null || session.playing ? null : stopOfPart(lesson, currentBranch(session).trace, n)
    return stop?.ordinal === shownCursor(session).ordinal ? stop.ordinal : null
  })
  useEffect(() => {
    if (ordinal === null) return undefined
    const highlighted = highlightedSubjectsOf({ subject, subjects, showsResult, showsIncident })
    return markSubjects(sessionAsShown(app.store.getState()), words, highlighted)
  }, [app, words, subject, subjects, showsResult, showsIncident, ordinal, view])
}
