/**
 * Steps through the differences of two compared runs, and decides which chapter (an episode, such as a deployment) each
 * diagram has open. A difference is a diagram row that differs between the `left` and the `right` run, or that one
 * lacks. A `pair` is the same chapter in both runs. The open pair is the first of these that applies:
 * 1. the pair that the user chose, directly or by going to a difference;
 * 2. at the end of the runs, the pair that differs most;
 * 3. the pair at the playback cursor, which is a position in the left run.
 */
import { type Both, forBothSides, type ChapterPair } from '#views/compare/chapters.ts'
import { type Difference, isInChapter } from '#views/compare/differences.ts'
import type { Cursor } from '#facts/settings/view.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import type { Session } from '#store/session/session.ts'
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

export function useNavigation(comparison: Comparison) {
  const { intents, store } = useApp()
  const differences = comparison.differences.list
  const cursor = useSession((session) => session.cursor)
  const [lastChoice, setChoice] = useState(() => choiceOfSelection(comparison, store.getState()))
  const choice = lastChoice?.cursor === cursor ? choiceIn(comparison, lastChoice) : null
  const { at: comparedUntilMs } = comparison.runs.left
  const isAtEnd = cursor.at >= comparedUntilMs
  const defaultView = isAtEnd ? viewAtEnd : viewAtCursor
  const { openChapterIds, marked } = choice ? chosenView(choice) : defaultView(comparison, cursor)
  const isChosen = Boolean(choice?.difference) // Whether the user navigated to `marked`.
  // A difference is marked in the aligned rows, which take the place of the incidents for as long as it is chosen.
  const incidents = isChosen ? null : comparison.incidents
  const goTo = (difference: Difference | undefined): void => {
    if (!difference) return
    const target = cursorShowing(comparison, difference)
    intents.setPlaying(false)
    intents.seek(target)
    // A phone shows only one run: the one that has the row.
    if (!difference.left || !difference.right) comparisonStore.setState({ side: difference.left ? 'left' : 'right' })
    setChoice({ comparison, cursor: target, pair: difference.pair, difference })
  }
  const adjacentDifference = (direction: 1 | -1): Difference | undefined => {
    // Under rules 1 and 2 the view does not follow the cursor, so a step starts from the marked difference instead.
    if (marked && isAtEnd && incidents) return marked
    if (marked && (choice || isAtEnd)) return differences[differences.indexOf(marked) + direction] ?? marked
    if (direction === -1) return differences.findLast(({ atMs }) => atMs < cursor.at)
    if (isAtEnd) return differences[0] // Wraps around.
    return differences.find(({ atMs }) => atMs > cursor.at)
  }
  const step = (direction: 1 | -1): void => goTo(adjacentDifference(direction))
  // The keyboard shortcuts reach `step` through the store.
  const stepFromShortcut = useEffectEvent(step)
  useEffect(() => {
    comparisonStore.setState({ goToDifference: (direction) => stepFromShortcut(direction) })
    return () => comparisonStore.setState({ goToDifference: null })
  }, [])
  const openChapter = (pair: ChapterPair): void => setChoice({ comparison, cursor, pair, difference: null })
  return { comparison, incidents, openChapterIds, marked, isChosen, goTo, step, openChapter }
}

/** An export computes the same comparison anew, so a choice is found again by its position. */
function choiceIn(comparison: Comparison, choice: Choice): Choice | null {
  const { key, pairs, differences } = choice.comparison
  const pair = comparison.pairs[pairs.indexOf(choice.pair)]
  if (key !== comparison.key || !pair) return null
  const difference = choice.difference && comparison.differences.list[differences.list.indexOf(choice.difference)]
  return { ...choice, comparison, pair, difference: difference ?? null }
}

/** A link has the row that its sender selected, but not the pair that they opened for it. */
function choiceOfSelection(comparison: Comparison, { selection, cursor }: Session): Choice | null {
  if (selection?.kind !== 'record' || selection.ordinal > cursor.ordinal) return null
  const chapterId = comparison.runs.left.diagram.chapterOf(selection.ordinal, cursor.ordinal)
  const pair = comparison.pairs.find(({ left }) => left?.id === chapterId)
  return pair ? { comparison, cursor, pair, difference: null } : null
}

/** Rule 1. */
function chosenView({ comparison, cursor, pair, difference }: Choice): View {
  return difference ? viewOfDifference(difference, pair) : viewOfPair(comparison, pair, cursor)
}

/**
 * Rule 2. A chapter that only one run has, such as a relaunch, may be compared as part of the pair before it. Its
 * differences then name that pair as their `pair`, and they count here too.
 */
function viewAtEnd(comparison: Comparison, cursor: Cursor): View {
  const { differences, mostDifferentPair: pair } = comparison
  const past = differences.list.filter(({ atMs }) => atMs <= cursor.at)
  const first = pair && past.find((difference) => isInChapter(difference, pair) || difference.pair === pair)
  return first ? viewOfDifference(first, pair) : viewOfPair(comparison, pair, cursor)
}

/** Rule 3. */
function viewAtCursor(comparison: Comparison, cursor: Cursor): View {
  const leftChapterId = comparison.runs.left.diagram.defaultChapterAt(cursor.ordinal)
  const pair = comparison.pairs.find(({ left }) => left?.id === leftChapterId) ?? null
  return viewOfPair(comparison, pair, cursor)
}

/** The earliest cursor at which both rows of a difference have appeared. */
function cursorShowing({ runs }: Comparison, { left, right }: Difference): Cursor {
  const at = Math.max(left?.completeMs ?? 0, right?.completeMs ?? 0)
  // The cursor's `ordinal` is an index into the left run's trace, so a right row can only be reached by its time.
  const isLeftRowLast = left !== null && left.completeMs === at
  return { ordinal: isLeftRowLast ? left.completeOrdinal : runs.left.trace.ordinalAt(at), at }
}

/** Opens a pair, and marks its first difference before the cursor. */
function viewOfPair({ differences }: Comparison, pair: ChapterPair | null, cursor: Cursor): View {
  const marked = pair && differences.list.find((diff) => diff.atMs <= cursor.at && isInChapter(diff, pair))
  return { marked: marked ?? null, openChapterIds: forBothSides((side) => pair?.[side]?.id ?? null) }
}

/** Marks a difference, and opens in each run the chapter with its row (or the nearest row), else that of `pair`. */
function viewOfDifference(marked: Difference, pair: ChapterPair): View {
  const openChapterIds = forBothSides((side) => marked.scrollTargets[side]?.chapter ?? pair[side]?.id ?? null)
  return { marked, openChapterIds }
}
