/** The height of the timeline. It depends on the window and on the user's choice, never on the run. */
import { timelineView } from '#store/session/timelineView.ts'
import { useSyncExternalStore } from 'react'
import { useStore } from 'zustand'
import { useOpenPanels, useSession } from '../widgets/context.ts'
import type { ScreenSize } from '../widgets/media.ts'

export const RULER_PX = 24
/** Default height of the tracks: fits the actions and two apps, and on a wide screen also two outages. */
const MIN_PX = { narrow: 66, wide: 102 }
/** Part of a tall window that the tracks take. */
const SHARE = 0.13

function onResize(listener: () => void): () => void {
  addEventListener('resize', listener)
  return () => removeEventListener('resize', listener)
}

/** Without the ruler, px. */
export function useTracksHeight(screenSize: ScreenSize): number {
  const chosenPx = useStore(timelineView, ({ isFolded, heightPx }) => (isFolded ? 0 : heightPx))
  const embed = useSession((session) => session.embed)
  const widePx = useSyncExternalStore(onResize, () => Math.max(MIN_PX.wide, Math.round(innerHeight * SHARE)))
  // On a phone, a lesson needs the room unless it points at the timeline.
  const isUsed = useOpenPanels(({ lessonPanels }) => lessonPanels?.timeline)
  if (screenSize === 'phone' && isUsed !== undefined) return isUsed ? MIN_PX.wide : 0
  return chosenPx ?? (screenSize === 'phone' || embed ? MIN_PX.narrow : widePx)
}
