import type { RunningClock } from '#store/playback/status.ts'
import { timer } from 'd3'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { useApp } from './context.ts'

/**
 * The time that Play has reached on its way to the next row; undefined while the cursor's own time holds. During a
 * wait it renders its component in every frame, or once in `intervalMs`, so it is only for tiny ones.
 */
export function useRunningMs(intervalMs = 0): number | undefined {
  const clock = useStore(useApp().playback.status, (status) => status.clock)
  const [frame, setFrame] = useState<{ clock: RunningClock; part: number } | null>(null)
  useEffect(() => {
    if (!clock?.durationMs) return undefined
    let shownMs = 0
    const frames = timer((elapsedMs) => {
      if (elapsedMs - shownMs < intervalMs) return
      shownMs = elapsedMs
      setFrame({ clock, part: Math.min(1, elapsedMs / clock.durationMs) })
    })
    return () => frames.stop()
  }, [clock, intervalMs])
  if (!clock) return undefined
  return Math.round(clock.fromMs + (clock.toMs - clock.fromMs) * (frame?.clock === clock ? frame.part : 0))
}
