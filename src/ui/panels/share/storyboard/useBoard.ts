/** Hook for the storyboard of the current branch. */
import { releasedFrames } from '#store/persistence/releasedBoards.ts'
import { currentBranch, type SavedFrame } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useApp, useBranch } from '../../../widgets/context.ts'

const NONE: readonly SavedFrame[] = []

export type Change = (frames: readonly SavedFrame[]) => void

/**
 * Returns the frames and a function that replaces them. A storyboard of the released version is moved into its branch
 * when it is first shown.
 */
export function useBoard(): readonly [readonly SavedFrame[], Change] {
  const { store, opener, intents } = useApp()
  const frames = useBranch((branch) => branch.frames)
  useEffect(() => {
    if (frames) return
    const session = store.getState()
    const { id, document, parent } = currentBranch(session)
    // Storyboards of the released version belong to original branches; later branches may reuse their ids.
    if (parent !== null) return
    const found = releasedFrames(opener.storage, { id, document, base: session.base })
    if (found) intents.setFrames(found)
  }, [frames, store, opener, intents])
  return [frames ?? NONE, intents.setFrames]
}
