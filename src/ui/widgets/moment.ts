/**
 * Gives panels the playback cursor. They follow a single jump at once, but update only a few times a second while the
 * cursor moves by playing, dragging or a held key.
 */
import type { TraceMoment } from '#derive/trace/moment.ts'
import { type Cursor, shownMoment } from '#store/session/session.ts'
import { useEffect, useLayoutEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { useApp, useBranch, useSessionStore } from './context.ts'
import { SeekTracker, UpdateThrottle } from './pacing.ts'

/** `atOnce`: updates with every seek while dragging, for the slider and for panels that are the focus of attention. */
export function useThrottledCursor(how: 'throttled' | 'atOnce' = 'throttled'): Cursor {
  const { panels } = useApp()
  const store = useSessionStore()
  const [shownCursor, setShownCursor] = useState(() => store.getState().cursor)
  const [seeks] = useState(() => new SeekTracker())
  useLayoutEffect(() => seeks.markRenderEnd(), [seeks, shownCursor])
  useEffect(() => {
    let shown = store.getState().cursor
    const show = (): void => {
      const { cursor } = store.getState()
      if (cursor !== shown) seeks.markRenderStart()
      setShownCursor((shown = cursor))
    }
    const throttle = new UpdateThrottle(() => flushSync(show))
    // The cursor may have moved since the first render.
    show()
    const stop = store.subscribe((session, before) => {
      const hasPaused = before.playing && !session.playing
      if (session.cursor === before.cursor && !hasPaused) return
      const isThrottled =
        how === 'throttled' && !hasPaused && (seeks.shouldDeferUpdate() || panels.getState().scrubbing)
      if (session.playing || isThrottled) return throttle.scheduleUpdate(session.playing ? 'play' : 'drag')
      throttle.cancel()
      show()
    })
    return () => {
      stop()
      throttle.cancel()
    }
  }, [store, panels, how, seeks])
  return shownCursor
}

/** Renders a panel again when the run changes up to a record, but not for each chunk of later records. */
export function useRerenderOnRecordsUpTo(ordinal: number): void {
  // `epoch` and `cuts` change with edits; `revision` changes whenever the worker delivers records.
  useBranch(({ epoch, trace, revision }) => `${epoch} ${trace.cuts} ${trace.count > ordinal + 1 ? '' : revision}`)
}

/** Returns the run at the throttled cursor, and renders again when either changes. */
export function useShownMoment(): TraceMoment {
  const cursor = useThrottledCursor()
  useRerenderOnRecordsUpTo(cursor.ordinal)
  return shownMoment(useApp().store.getState(), cursor)
}
