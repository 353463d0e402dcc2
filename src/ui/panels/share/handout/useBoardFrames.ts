/** Pictures for the handout of the open run: those of the storyboard, or the twelve steps if there is none. */
import type { Words } from '#content/locales/words.ts'
import { currentBranch } from '#store/session/session.ts'
import { useEffect, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import type { Picture } from '../../../pictures/picture.ts'
import { stepCaption } from '../storyboard/captions.ts'
import type { Frame } from '../storyboard/frames.ts'
import { unpacked } from '../storyboard/keptPictures.ts'
import { stepRecords } from '../storyboard/StepPictures.tsx'
import { useBoard } from '../storyboard/useBoard.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface BoardFrames {
  readonly frames: readonly Frame[]
  readonly done: boolean
  /** Ordinals of the records that are not drawn yet. */
  readonly toDraw: readonly number[]
  readonly drawn: (pictures: readonly (Picture | null)[]) => void
}

function framesOf(
  words: Words,
  trace: TraceStore,
  records: readonly number[],
  pictures: readonly (Picture | null)[],
): readonly Frame[] {
  return records.flatMap((ordinal, n) => {
    const picture = pictures[n]
    const caption = stepCaption(words, trace, ordinal)
    return picture ? [{ picture, caption, ordinal, at: trace.at[ordinal] as number }] : []
  })
}

export function useBoardFrames(): BoardFrames {
  const { store } = useApp()
  const words = useWords()
  const [kept] = useBoard()
  const [frames, setFrames] = useState<readonly Frame[] | null>(null)
  const [records] = useState(() => stepRecords(currentBranch(store.getState()).trace))
  const isKept = kept.length > 0
  useEffect(() => {
    if (!isKept) return
    let wanted = true
    void unpacked(kept).then((read) => (wanted ? setFrames(read) : undefined))
    return () => {
      wanted = false
    }
  }, [kept, isKept])
  return {
    frames: frames ?? [],
    done: frames !== null || (!isKept && records.length === 0),
    toDraw: isKept || frames !== null ? [] : records,
    drawn: (pictures) => setFrames(framesOf(words, currentBranch(store.getState()).trace, records, pictures)),
  }
}
