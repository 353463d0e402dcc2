/**
 * Navigation in a comparison of two runs. Each diagram has one open chapter (an episode, such as a deployment); a
 * `pair` is the same chapter in both runs. The open pair is the one that the user chose, else the one at the playback
 * cursor, or at the end of the runs the one that differs most. One differing row is highlighted (`marked`).
 */
import { type Both, forBothSides, type ChapterPair } from '#derive/compare/chapters.ts'
import { type Difference, isInChapter } from '#derive/compare/differences.ts'
import type { Cursor } from '#derive/view.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import { useEffect, useEffectEvent, useState } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import type { Comparison } from './useComparison.ts'

export interface Navigation {
  /** Ids of the open chapters. They are a pair, unless the rows of a difference lie in other chapters. */
  readonly open: Both<string | null>
  /** The difference that the user went to, else the first one in the open chapter. */
  readonly marked: Difference | null
  /** Whether the user navigated to `marked`. */
  readonly isChosen: boolean
  readonly openChapter: (pair: ChapterPair) => void
  readonly goTo: (difference: Difference | undefined) => void
  readonly step: (by: 1 | -1) => void
}

/** What the user chose. It holds until the cursor moves or the comparison changes. */
interface Choice {
  readonly comparison: Comparison
  readonly cursor: Cursor
  readonly pair: ChapterPair
  readonly difference: Difference | null
}

/** The first moment at which both diagrams show the rows of a difference. */
function cursorAt({ runs }: Comparison, { left, right }: Difference): Cursor {
  const at = Math.max(left?.stopMs ?? 0, right?.stopMs ?? 0)
  return { ordinal: left?.stopMs === at ? left.stop : runs.left.trace.ordinalAt(at), at }
}

export function useNavigation(comparison: Comparison): Navigation {
  const { intents } = useApp()
  const { runs, pairs, mostDifferentPair, differences } = comparison
  const { list } = differences
  const cursor = useSession((session) => session.cursor)
  const [lastChoice, setChoice] = useState<Choice | null>(null)
  const choice = lastChoice?.comparison === comparison && lastChoice.cursor === cursor ? lastChoice : null
  const isAtEnd = cursor.at >= runs.left.at
  const chapterAtCursor = isAtEnd ? null : runs.left.diagram.openAt(cursor.ordinal)
  const pair =
    choice?.pair ?? (isAtEnd ? mostDifferentPair : (pairs.find(({ left }) => left?.id === chapterAtCursor) ?? null))
  const showsMostDifferent = isAtEnd && choice === null
  const isPastAndInPair = (one: Difference): boolean =>
    pair !== null && one.atMs <= cursor.at && (isInChapter(one, pair) || (showsMostDifferent && one.pair === pair))
  const marked = choice?.difference ?? list.find(isPastAndInPair) ?? null
  // The marked row of each run, or the nearest row if the run lacks it, may override which chapter is open.
  const markedRows = showsMostDifferent || choice?.difference ? marked?.scrollTargets : undefined
  const open = forBothSides((side) => markedRows?.[side]?.chapter ?? pair?.[side]?.id ?? null)
  const goTo = (difference: Difference | undefined): void => {
    if (!difference) return
    const target = cursorAt(comparison, difference)
    intents.setPlaying(false)
    intents.seek(target)
    // A phone shows only one run: the one that has the row.
    if (!difference.left || !difference.right) comparisonStore.setState({ side: difference.left ? 'left' : 'right' })
    setChoice({ comparison, cursor: target, pair: difference.pair, difference })
  }
  const step = (by: 1 | -1): void => {
    if (marked && (choice || isAtEnd)) goTo(list[list.indexOf(marked) + by] ?? marked)
    else if (by === 1) goTo(isAtEnd ? list[0] : list.find(({ atMs }) => atMs > cursor.at))
    else goTo(list.findLast(({ atMs }) => atMs < cursor.at))
  }
  const onCommand = useEffectEvent(step)
  useEffect(() => {
    comparisonStore.setState({ goToDifference: (by) => onCommand(by) })
    return () => comparisonStore.setState({ goToDifference: null })
  }, [])
  return {
    open,
    marked,
    isChosen: marked === choice?.difference,
    goTo,
    step,
    openChapter: (other) => setChoice({ comparison, cursor, pair: other, difference: null }),
  }
}
