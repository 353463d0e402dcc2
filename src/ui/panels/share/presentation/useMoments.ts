/** Presents the storyboard: one frame for each key press, then the question for the audience. */
import type { SavedFrame } from '#store/session/session.ts'
import { useEffect, useState } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { useBriefing } from '../dialog/useBriefing.ts'
import { useBoard } from '../storyboard/useBoard.ts'
import type { Beats } from './usePresented.ts'

export interface ShownMoments extends Beats {
  /** Index of the current frame; the question follows the last frame. */
  readonly n: number
  /** Number of frames, including the question. */
  readonly count: number
  /** Headline of the n-th frame, or null. */
  readonly headline: (n: number) => string | null
}

export function useMoments(isShown: boolean): ShownMoments {
  const { intents, store } = useApp()
  const [frames] = useBoard()
  const [session] = useState(() => store.getState())
  const question = useBriefing(session).fields.question.trim()
  const [n, setN] = useState(0)
  const count = frames.length + (question === '' ? 0 : 1)
  const go = (to: number): void => {
    setN(to)
    const frame: SavedFrame | undefined = frames[to]
    if (!frame) return
    intents.setPlaying(false)
    intents.seek({ ordinal: frame.ordinal, at: frame.at }, true)
  }
  const { ordinal = null, at = 0 } = frames[0] ?? {}
  useEffect(() => {
    if (isShown && ordinal !== null) intents.seek({ ordinal, at })
  }, [isShown, ordinal, at, intents])
  return {
    n,
    count,
    headline: (k) => frames[k]?.caption ?? (k === frames.length && question !== '' ? question : null),
    forward: () => go(Math.min(count - 1, n + 1)),
    backward: () => go(Math.max(0, n - 1)),
  }
}
