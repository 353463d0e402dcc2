/**
 * The cursor for panels: updated at once when it rests, and a few times a second while it moves by playing, dragging or
 * a held key.
 */
import type { Cursor } from '#store/session/session.ts'
import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { useApp, useBranch } from './context.ts'
import { Pacing } from './pacing.ts'

/** Seeks at shorter intervals count as one movement. */
const SCRUB_MS = 90

/** `atOnce`: updates with every seek while dragging, for the slider and for panels that are the focus of attention. */
export function useMoment(how: 'calmly' | 'atOnce' = 'calmly'): Cursor {
  const { store, panels } = useApp()
  const [moment, setMoment] = useState(() => store.getState().cursor)
  useEffect(() => {
    let soughtAt = -Infinity
    const show = (): void => setMoment(store.getState().cursor)
    const pacing = new Pacing(() => flushSync(show))
    show()
    const stop = store.subscribe((session, before) => {
      const stops = before.playing && !session.playing
      if (session.cursor === before.cursor && !stops) return
      const now = performance.now()
      const drags = how === 'calmly' && !stops && (panels.getState().scrubbing || now - soughtAt < SCRUB_MS)
      soughtAt = now
      if (session.playing || drags) return pacing.moved(session.playing ? 'play' : 'drag')
      pacing.cancel()
      show()
    })
    return () => {
      stop()
      pacing.cancel()
    }
  }, [store, panels, how])
  return moment
}

/** Renders a panel again when the run changes up to a record, but not for each chunk of later records. */
export function usePast(ordinal: number): void {
  useBranch(({ epoch, trace, revision }) => `${epoch} ${trace.cuts} ${trace.count > ordinal + 1 ? '' : revision}`)
}
