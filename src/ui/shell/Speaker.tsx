/** Live region that announces the event at the cursor, from Messages on. The caption has the event's meaning. */
import { shownBody } from '#store/session/shownDiagram.ts'
import { isOverviewShown } from '#store/session/overviewShown.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { type ReactNode, useEffect, useState } from 'react'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { eventText } from './momentText.ts'

/** Time, ms, that the cursor must rest before its event is announced. */
const REST_MS = 250

/** The message that has left at the cursor, or else the last one of the newest row; -1 if there is none. */
function newest(session: Session): number {
  const { ordinal } = session.cursor
  const body = shownBody({ ...session, selection: null })
  const row = body?.slice(body.newest, body.newest + 1)[0]
  const hasLeft = row?.stop !== ordinal && (body?.indexOf(ordinal) ?? -1) > (body?.newest ?? -1)
  return hasLeft ? ordinal : (row?.records.at(-1) ?? -1)
}

function EventSpeaker(): ReactNode {
  const { store } = useApp()
  const words = useWords()
  const resting = useSession(({ playing, cursor }) => (playing ? null : cursor.ordinal))
  const [said, setSaid] = useState('')
  useEffect(() => {
    if (resting === null) return undefined
    const timer = setTimeout(() => {
      const session = store.getState()
      setSaid(eventText(words, currentBranch(session), newest(session)))
    }, REST_MS)
    return () => clearTimeout(timer)
  }, [resting, store, words])
  return (
    <output className="unseen" aria-live="polite">
      {said}
    </output>
  )
}

/** In the Overview a step is a row, which the caption names. */
export function Speaker(): ReactNode {
  return useSession(isOverviewShown) ? null : <EventSpeaker />
}
