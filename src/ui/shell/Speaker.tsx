/** ARIA live region that announces the message at the cursor, at every depth except the Overview. */
import { rowsOfOpenChapter } from '#store/session/shownDiagram.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { sessionAsShown, shownCursor } from '#store/playback/selectedRow.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { eventText } from './momentText.ts'

/** Time, ms, that the cursor must rest before its event is announced. */
const REST_MS = 250

/** The index (ordinal) of the trace record to announce, or -1: a message just sent, else the last that has arrived. */
function recordToAnnounce(session: Session): number {
  const { ordinal } = session.cursor
  const rows = rowsOfOpenChapter({ ...session, selection: null })
  if (!rows) return -1
  const lastArrivedIndex = rows.newest
  const [lastArrived] = rows.slice(lastArrivedIndex, lastArrivedIndex + 1)
  const isAtArrival = lastArrived?.completeOrdinal === ordinal
  const isInFlight = rows.indexOf(ordinal) > lastArrivedIndex
  return isInFlight && !isAtArrival ? ordinal : (lastArrived?.records.at(-1) ?? -1)
}

function EventSpeaker(): ReactNode {
  const { store } = useApp()
  const words = useWords()
  const resting = useSession((session) => (session.playing ? null : shownCursor(session).ordinal))
  const [announcement, setAnnouncement] = useState('')
  useEffect(() => {
    if (resting === null) return undefined
    const timer = setTimeout(() => {
      const session = sessionAsShown(store.getState())
      setAnnouncement(eventText(words, currentBranch(session), recordToAnnounce(session)))
    }, REST_MS)
    return () => clearTimeout(timer)
  }, [resting, store, words])
  return (
    <output className="unseen" aria-live="polite">
      {announcement}
    </output>
  )
}

/** Silent in the Overview, where the caption already announces each row. */
export function ScreenReaderAnnouncer(): ReactNode {
  return useSession(({ view }) => view.figure === 'overview') ? null : <EventSpeaker />
}
