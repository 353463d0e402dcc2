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
  // Times the jumps and this panel's renders, to defer updates if jumps come in a series or the panel is slow.
  const [seeks] = useState(() => new SeekTracker())
  useLayoutEffect(() => seeks.markRenderEnd(), [seeks, shownCursor])
  useEffect(() => {
    let lastSet = store.getState().cursor
    const show = (): void => {
      const { cursor } = store.getState()
      if (cursor !== lastSet) seeks.markRenderStart()
      lastSet = cursor
      setShownCursor(cursor)
    }
    const throttle = new UpdateThrottle(() => flushSync(show))
    // The cursor may have moved since the first render.
    show()
    const stop = store.subscribe((session, before) => {
      const hasPaused = before.playing && !session.playing
      if (session.cursor === before.cursor && !hasPaused) return
      const isDragged = how === 'throttled' && !hasPaused && (seeks.shouldDeferUpdate() || panels.getState().scrubbing)
      if (session.playing) return throttle.scheduleUpdate('play')
      if (isDragged) return throttle.scheduleUpdate('drag')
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
  useBranch(({ epoch, trace }) => `${epoch} ${trace.truncationCount}`) // Changes when the scenario is edited.
  // `revision` changes whenever the worker delivers records.
  useBranch(({ trace, revision }) => (trace.count > ordinal + 1 ? 'complete' : revision))
}

/** Returns the run at the throttled cursor, and renders again when either changes. */
export function useShownMoment(): TraceMoment {
  const cursor = useThrottledCursor()
  useRerenderOnRecordsUpTo(cursor.ordinal)
  return shownMoment(useApp().store.getState(), cursor)
}
