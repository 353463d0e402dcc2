import { isLive, liveStore } from '#store/live/live.ts'
import { useStore } from 'zustand'
import { useSession } from './context.ts'

/** Whether the open branch shows the live cluster. The answer depends on two stores, so the hook listens to both. */
export function useIsLive(): boolean {
  const shownIn = useStore(liveStore, (state) => state.shownIn)
  return useSession((session) => isLive(session, { shownIn }))
}
