/** Starts playback of a live cluster, which the page simulates again in its worker and so may lag behind. */
import type { App } from '../app.ts'
import { type Branch, currentBranch } from '../session/session.ts'
import { isCatchingUpTo, isSimulatedPast } from '../session/simulated.ts'
import { waitForRecords } from '../session/waitForRecords.ts'
import { liveStore } from './live.ts'

/**
 * Moves the cursor to a virtual time, and plays once the worker has reached it. The cursor then follows the cluster's
 * present.
 */
export async function playFrom({ intents, opener: { writer } }: App, atMs: number): Promise<void> {
  const signal = writer.lifetimes.beginJump()
  const seek = () => intents.seek({ ordinal: currentBranch(writer.session).trace.ordinalAt(atMs), at: atMs })
  const mustWait = isCatchingUpTo(currentBranch(writer.session), atMs)
  // Playing would move the cursor back to the last simulated record, and the run would stop short of the moment.
  if (mustWait) intents.setPlaying(false)
  liveStore.setState({ followsPresent: true })
  seek()
  if (!mustWait) return intents.setPlaying(true)
  // The run grows meanwhile, which replaces the record under the cursor. So only its time shows a move by the user.
  const hasMoved = (): boolean => writer.session.cursor.at !== atMs
  const until = (branch: Branch): boolean => hasMoved() || isSimulatedPast(branch, atMs)
  if ((await waitForRecords(writer, { until }, { signal })) && !hasMoved()) {
    seek()
    intents.setPlaying(true)
  } else if (!signal.aborted) liveStore.setState({ followsPresent: false })
}
