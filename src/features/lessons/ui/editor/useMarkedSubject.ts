import { documentText } from '#content/locales/documentText.ts'
import { stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import { highlightedSubjectsOf, type Lesson, type Part } from '#model/lesson/document.ts'
import { sessionAsShown, shownCursor } from '#store/playback/selectedRow.ts'
import { flowLessonStore } from '#store/session/lessonStores.ts'
import { currentBranch } from '#store/session/session.ts'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'
import { useEffect } from 'react'
import { markSubjects } from '../lessons/markSubject.ts'

/** In the lesson editor, highlights what part `n` points at (its subjects), and draws its callouts, while the page shows its moment. */
export function useMarkedSubject(lesson: Lesson, n: number | null): void {
  const app = useApp()
  const words = useWords()
  const view = useSession((session) => session.view)
  const { subject, subjects, showsResult, showsIncident, callouts } = (n === null ? undefined : lesson.parts[n]) ?? {}
  const ordinal = useSession((session) => {
    const stop = n === null || session.playing ? null : stopOfPart(lesson, currentBranch(session).trace, n)
    return stop?.ordinal === shownCursor(session).ordinal ? stop.ordinal : null
  })
  useEffect(() => {
    if (ordinal === null) return undefined
    const highlighted = highlightedSubjectsOf({ subject, subjects, showsResult, showsIncident })
    return markSubjects(sessionAsShown(app.store.getState()), words, highlighted)
  }, [app, words, subject, subjects, showsResult, showsIncident, ordinal, view])
  useEffect(() => {
    if (ordinal === null || !callouts) return undefined
    const textOf = (text: Part['text']): string => documentText(text, words.lang)
    const labels = callouts.map(({ lane, title, text }) => ({ lane, title: textOf(title), text: textOf(text) }))
    flowLessonStore.setState({ callouts: labels })
    return () => flowLessonStore.setState({ callouts: [] })
  }, [words, callouts, ordinal])
}
