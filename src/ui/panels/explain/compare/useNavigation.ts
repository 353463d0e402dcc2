/**
 * Navigation in a comparison of two runs. Each diagram has one open chapter (an episode, such as a deployment); a
 * `pair` is the same chapter in both runs. The open pair is the one that the user chose, else the one at the playback
 * cursor, or at the end of the runs the one that differs most. One differing row is highlighted (`marked`). The
 * cursor is a position in the left run. A difference is listed under one `pair`, but its rows can lie in other
 * chapters: a relaunch that only one run needs has a chapter of its own.
 */
import { type Both, forBothSides, type ChapterPair } from '#derive/compare/chapters.ts'
import { type Difference, isInChapter } from '#derive/compare/differences.ts'
import type { Cursor } from '#derive/view.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import { useEffect, useEffectEvent, useState } from 'react'
import { useApp, useSession } from '../../../widgets/context.ts'
import type { Comparison } from './useComparison.ts'

interface View {
  /** Ids of the open chapters. They are a pair, unless the rows of a difference lie in other chapters. */
  readonly openChapterIds: Both<string | null>
  /** The difference that the user went to, else the first one in the open chapter. */
  readonly marked: Difference | null
}

export type Navigation = ReturnType<typeof useNavigation>

/** What the user chose. It holds until the cursor moves or the comparison changes. */
interface Choice {
  readonly comparison: Comparison
  readonly cursor: Cursor
  readonly pair: ChapterPair
  readonly difference: Difference | null
}

/** The first moment at which both diagrams show the rows of a difference. A row is complete at its `stop` record. */
function cursorAt({ runs }: Comparison, { left, right }: Difference): Cursor {
  const at = Math.max(left?.stopMs ?? 0, right?.stopMs ?? 0)
  return { ordinal: left?.stopMs === at ? left.stop : runs.left.trace.ordinalAt(at), at }
}

/** Opens a pair, and marks its first difference before the cursor. */
function viewOfPair({ differences }: Comparison, pair: ChapterPair | undefined, cursor: Cursor): View {
  const marked = pair && differences.list.find((one) => one.atMs <= cursor.at && isInChapter(one, pair))
  return { marked: marked ?? null, openChapterIds: forBothSides((side) => pair?.[side]?.id ?? null) }
}

/** Marks a difference, and opens in each run the chapter with its row (or the nearest row), else that of `pair`. */
function viewOfDifference(marked: Difference | null, pair: ChapterPair | null): View {
  const openChapterIds = forBothSides((side) => marked?.scrollTargets[side]?.chapter ?? pair?.[side]?.id ?? null)
  return { marked, openChapterIds }
}

function viewOfMostDifferent({ mostDifferentPair: pair, differences }: Comparison, cursor: Cursor): View {
  // A difference also belongs to a pair if its rows are in a following chapter that only one run has.
  const belongsToPair = (one: Difference): boolean => pair !== null && (isInChapter(one, pair) || one.pair === pair)
  return viewOfDifference(differences.list.find((one) => one.atMs <= cursor.at && belongsToPair(one)) ?? null, pair)
}

function pairAtCursor({ runs, pairs }: Comparison, cursor: Cursor): ChapterPair | undefined {
  const openChapterId = runs.left.diagram.openAt(cursor.ordinal)
  return pairs.find(({ left }) => left?.id === openChapterId)
}

export function useNavigation(comparison: Comparison) {
  const { intents } = useApp()
  const { list } = comparison.differences
  const cursor = useSession((session) => session.cursor)
  const [lastChoice, setChoice] = useState<Choice | null>(null)
  const choice = lastChoice?.comparison === comparison && lastChoice.cursor === cursor ? lastChoice : null
  const endMs = comparison.runs.left.at
  const isAtEnd = cursor.at >= endMs
  const currentView = (): View => {
    if (choice?.difference) return viewOfDifference(choice.difference, choice.pair)
    if (choice) return viewOfPair(comparison, choice.pair, cursor)
    if (isAtEnd) return viewOfMostDifferent(comparison, cursor)
    return viewOfPair(comparison, pairAtCursor(comparison, cursor), cursor)
  }
  const { openChapterIds, marked } = currentView()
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
    // A step starts from the marked difference after a choice or at the end, and otherwise from the cursor.
    if (marked && (choice || isAtEnd)) goTo(list[list.indexOf(marked) + by] ?? marked)
    else if (by === 1) goTo(isAtEnd ? list[0] : list.find(({ atMs }) => atMs > cursor.at))
    else goTo(list.findLast(({ atMs }) => atMs < cursor.at))
  }
  const onCommand = useEffectEvent(step)
  useEffect(() => {
    comparisonStore.setState({ goToDifference: (by) => onCommand(by) })
    return () => comparisonStore.setState({ goToDifference: null })
  }, [])
  const openChapter = (pair: ChapterPair): void => setChoice({ comparison, cursor, pair, difference: null })
  // `isChosen`: whether the user navigated to `marked`.
  return { comparison, openChapterIds, marked, isChosen: marked === choice?.difference, goTo, step, openChapter }
}
