import { ownerKey } from '#facts/trace/owners.ts'
import { isPlayingRows } from '#store/playback/moment.ts'
import { useState } from 'react'
import { useOpenPanels, useSession } from '../widgets/context.ts'
import { useLazyMoment } from '../widgets/useMoment.ts'

/** The `ownerKey` of the app that the caption is about. It is kept while the cursor moves, so that no track jumps. */
export function useSubjectKey(): string | null {
  const isPlaying = useSession(isPlayingRows)
  const isScrubbing = useOpenPanels(({ scrubbing }) => scrubbing)
  const getMoment = useLazyMoment()
  const [lastKey, setLastKey] = useState<string | null>(null)
  if (isPlaying || isScrubbing) return lastKey
  const moment = getMoment()
  const owner = (moment.result ?? moment.chapter)?.owner
  const key = owner ? ownerKey(owner) : null
  if (key !== lastKey) setLastKey(key)
  return key
}
