import { firstDeclineMs } from '#features/lessons/views/attempt.ts'
import type { Subject } from '#model/lesson/document.ts'
import { playbackMoment } from '#store/session/session.ts'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'
import { useEffect } from 'react'
import { markSubjects } from '../lessons/markSubject.ts'

/** The last subject's chapter is the one that opens. */
const SUBJECTS: readonly Subject[] = [
  { kind: 'row', match: { type: 'action' } },
  { kind: 'row', match: { type: 'delivered', where: { name: 'DECLINE' } } },
]

/**
 * While a failed attempt is paused at a decline, shows that row below the learner's action. It belongs to the chapter
 * of the waiting app, which is closed.
 */
export function useMarkedDecline(actionMs: number | undefined): void {
  const { store } = useApp()
  const words = useWords()
  const view = useSession((session) => session.view)
  const declineMs = useSession((session) => {
    const { at } = session.cursor
    if (actionMs === undefined || session.playing) return undefined
    // The first search is the cheap one.
    const isDeclinedAt = (fromMs: number): boolean => firstDeclineMs(playbackMoment(session), fromMs, at) === at
    return isDeclinedAt(at - 1) && isDeclinedAt(actionMs) ? at : undefined
  })
  useEffect(
    () => (declineMs === undefined ? undefined : markSubjects(store.getState(), words, SUBJECTS)),
    [store, words, view, declineMs],
  )
}
