import { stopOfPart } from '#features/lessons/store/authoring/editorRun.ts'
import { type Lesson, subjectsOf } from '#model/lesson/document.ts'
import { selectedCursor } from '#store/playback/selectedRow.ts'
import { currentBranch } from '#store/session/session.ts'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'
import { useEffect } from 'react'
import { markSubjects } from '../lessons/markSubject.ts'

/** In the lesson editor, highlights what part `n` points at (its subjects) while the run is paused at that part. */
export function useMarkedSubject(lesson: Lesson, n: number | null): void {
  const app = useApp()
  const words = useWords()
  const view = useSession((session) => session.view)
  const { subject, subjects } = (n === null ? undefined : lesson.parts[n]) ?? {}
  const ordinal = useSession((session) => {
    const stop = n === null || session.playing ? null : stopOfPart(lesson, currentBranch(session).trace, n)
    return stop?.ordinal === session.cursor.ordinal && !selectedCursor(session) ? stop.ordinal : null
  })
  useEffect(() => {
    return ordinal === null ? undefined : markSubjects(app, words, subjectsOf({ subject, subjects }))
  }, [app, words, subject, subjects, ordinal, view])
}
