/** Advances the playback with the browser's animation frames. The Overview plays by rows instead. */
import { isOverviewShown } from '#store/session/overviewShown.ts'
import { useEffect } from 'react'
import { useApp, useSession } from '../widgets/context.ts'

/** Upper limit for a frame's duration: after a tab was suspended, the run does not jump. */
const LONGEST_FRAME_MS = 250

export function usePlayback(): void {
  const { playback, reducedMotion } = useApp()
  const playing = useSession((session) => session.playing && !isOverviewShown(session))
  useEffect(() => {
    if (!playing) return
    let before = performance.now()
    let frame = requestAnimationFrame(function tick(now) {
      const passed = Math.min(LONGEST_FRAME_MS, Math.max(0, now - before))
      before = now
      if (reducedMotion()) playback.advanceDiscrete(passed)
      else playback.advance(passed)
      frame = requestAnimationFrame(tick)
    })
    return () => cancelAnimationFrame(frame)
  }, [playing, playback, reducedMotion])
}
