/** Starts playback of a live cluster, which the page simulates again in its worker and so may lag behind. */
import type { App } from '../app.ts'
import { currentBranch } from '../session/session.ts'
import { isLive, liveStore } from './live.ts'

/**
 * Moves the cursor to a virtual time, and plays once the worker has reached it. The cursor then follows the cluster's
 * present. If this has to wait for the worker, it returns a function that cancels the wait.
 */
export function playFrom({ intents, store }: App, atMs: number): (() => void) | void {
  const isReached = (): boolean => {
    const { halted, simulatedUntilMs } = currentBranch(store.getState())
    return halted !== null || simulatedUntilMs >= atMs
  }
  const seek = () => intents.seek({ ordinal: currentBranch(store.getState()).trace.ordinalAt(atMs), at: atMs })
  // Playing would move the cursor back to the last simulated record, and the run would stop short of the moment.
  if (!isReached()) intents.setPlaying(false)
  liveStore.setState({ followsPresent: true })
  seek()
  if (isReached()) return intents.setPlaying(true)
  const stopWaiting = store.subscribe((session) => {
    const canPlay = isLive(session) && isReached()
    const hasUserLeft = !isLive(session) || session.cursor.at !== atMs
    if (!canPlay && !hasUserLeft) return
    stopWaiting()
    if (!canPlay) return liveStore.setState({ followsPresent: false })
    seek()
    intents.setPlaying(true)
  })
  return stopWaiting
}
