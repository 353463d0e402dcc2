/** ARIA live region that announces the message at the cursor, at every depth except the Overview. */
import { rowsOfOpenChapter } from '#store/session/shownDiagram.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { eventText } from './momentText.ts'

/** Time, ms, that the cursor must rest before its event is announced. */
const REST_MS = 250

/** Ordinal of the message just sent at the cursor, or else of the newest row's last record; -1 if there is none. */
function newest(session: Session): number {
  const { ordinal } = session.cursor
  const body = rowsOfOpenChapter({ ...session, selection: null })
  const row = body?.slice(body.newest, body.newest + 1)[0]
  const isJustSent = row?.stop !== ordinal && (body?.indexOf(ordinal) ?? -1) > (body?.newest ?? -1)
  return isJustSent ? ordinal : (row?.records.at(-1) ?? -1)
}

function EventSpeaker(): ReactNode {
  const { store } = useApp()
  const words = useWords()
  const resting = useSession(({ playing, cursor }) => (playing ? null : cursor.ordinal))
  const [announcement, setAnnouncement] = useState('')
  useEffect(() => {
    if (resting === null) return undefined
    const timer = setTimeout(() => {
      const session = store.getState()
      setAnnouncement(eventText(words, currentBranch(session), newest(session)))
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
