/**
 * Steps through the differences of two compared runs, and decides which chapter (an episode, such as a deployment) each
 * diagram has open. A difference is a diagram row that differs between the `left` and the `right` run, or that one
 * lacks. A `pair` is the same chapter in both runs. The open pair is the first of these that applies:
 * 1. the pair that the user chose, directly or by going to a difference;
 * 2. at the end of the runs, the pair that differs most;
 * 3. the pair at the playback cursor, which is a position in the left run.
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

/** The first moment that shows both rows of a difference. A row appears at record `stop`, at time `stopMs`. */
function cursorShowing({ runs }: Comparison, { left, right }: Difference): Cursor {
  const at = Math.max(left?.stopMs ?? 0, right?.stopMs ?? 0)
  return { ordinal: left?.stopMs === at ? left.stop : runs.left.trace.ordinalAt(at), at }
}

/** Opens a pair, and marks its first difference before the cursor. */
function viewOfPair({ differences }: Comparison, pair: ChapterPair | undefined, cursor: Cursor): View {
  const marked = pair && differences.list.find((diff) => diff.atMs <= cursor.at && isInChapter(diff, pair))
  return { marked: marked ?? null, openChapterIds: forBothSides((side) => pair?.[side]?.id ?? null) }
}

/** Marks a difference, and opens in each run the chapter with its row (or the nearest row), else that of `pair`. */
function viewOfDifference(marked: Difference | null, pair: ChapterPair | null): View {
  const openChapterIds = forBothSides((side) => marked?.scrollTargets[side]?.chapter ?? pair?.[side]?.id ?? null)
  return { marked, openChapterIds }
}

/** The view while the user has chosen nothing: rules 2 and 3 above. */
function defaultView(comparison: Comparison, cursor: Cursor, isAtEnd: boolean): View {
  const { runs, pairs, differences, mostDifferentPair: pair } = comparison
  if (isAtEnd) {
    const past = differences.list.filter(({ atMs }) => atMs <= cursor.at)
    // A difference can be listed under a pair although its rows lie in a later chapter, such as a relaunch in one run.
    const marked = pair && past.find((difference) => isInChapter(difference, pair) || difference.pair === pair)
    return viewOfDifference(marked ?? null, pair)
  }
  const chapterAtCursor = runs.left.diagram.openAt(cursor.ordinal)
  const pairAtCursor = pairs.find(({ left }) => left?.id === chapterAtCursor)
  return viewOfPair(comparison, pairAtCursor, cursor)
}

function chosenView({ comparison, cursor, pair, difference }: Choice): View {
  return difference ? viewOfDifference(difference, pair) : viewOfPair(comparison, pair, cursor)
}

export function useNavigation(comparison: Comparison) {
  const { intents } = useApp()
  const differences = comparison.differences.list
  const cursor = useSession((session) => session.cursor)
  const [lastChoice, setChoice] = useState<Choice | null>(null)
  const choice = lastChoice?.comparison === comparison && lastChoice.cursor === cursor ? lastChoice : null
  const endMs = comparison.runs.left.at
  const isAtEnd = cursor.at >= endMs
  const { openChapterIds, marked } = choice ? chosenView(choice) : defaultView(comparison, cursor, isAtEnd)
  const goTo = (difference: Difference | undefined): void => {
    if (!difference) return
    const target = cursorShowing(comparison, difference)
    intents.setPlaying(false)
    intents.seek(target)
    // A phone shows only one run: the one that has the row.
    if (!difference.left || !difference.right) comparisonStore.setState({ side: difference.left ? 'left' : 'right' })
    setChoice({ comparison, cursor: target, pair: difference.pair, difference })
  }
  const step = (direction: 1 | -1): void => {
    // A step starts from the marked difference after a choice or at the end, and otherwise from the cursor.
    if (marked && (choice || isAtEnd)) goTo(differences[differences.indexOf(marked) + direction] ?? marked)
    else if (direction === 1) goTo(isAtEnd ? differences[0] : differences.find(({ atMs }) => atMs > cursor.at))
    else goTo(differences.findLast(({ atMs }) => atMs < cursor.at))
  }
  // The keyboard shortcuts reach `step` through the store.
  const stepFromShortcut = useEffectEvent(step)
  useEffect(() => {
    comparisonStore.setState({ goToDifference: (direction) => stepFromShortcut(direction) })
    return () => comparisonStore.setState({ goToDifference: null })
  }, [])
  const openChapter = (pair: ChapterPair): void => setChoice({ comparison, cursor, pair, difference: null })
  // `isChosen`: whether the user navigated to `marked`.
  return { comparison, openChapterIds, marked, isChosen: marked === choice?.difference, goTo, step, openChapter }
}
