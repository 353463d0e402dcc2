/** The rows of the page's timeline, and the height that they get. */
import { ownerOf } from '#derive/history/steps.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { isTarget, rowsOf, sideRows, type Unfolding } from '#derive/timeline/rows.ts'
import { heightOf, INSTANCE_PX, type PlacedRow, placeRows } from '#derive/timeline/scene.ts'
import type { TrackRow, SeenRun } from '#derive/timeline/types.ts'
import { comparing } from '#store/compare/comparing.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { useMemo, useSyncExternalStore } from 'react'
import { useStore } from 'zustand'
import { useOpenPanels, useSession } from '../widgets/context.ts'
import type { ScreenSize } from '../widgets/media.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import { RULER_PX } from './draw.ts'
import type { Side } from './useSeenRun.ts'

/** The actions and one app: the first app then moves nothing on the page. */
const MIN_PX = { wide: 46, narrow: 64 }
const EMBED_PX = 72

function onResize(heard: () => void): () => void {
  addEventListener('resize', heard)
  return () => removeEventListener('resize', heard)
}

function rowsOfSides(sides: readonly Side[], unfolding: (run: SeenRun) => Unfolding): readonly TrackRow[] {
  return sides.flatMap(({ id, name, run }) =>
    sides.length > 1 ? sideRows(run, unfolding(run), id, name) : rowsOf(run, unfolding(run)),
  )
}

/** `sides`: the current branch, and the compared one if there is one. */
export function useRows(
  sides: readonly Side[],
  screenSize: ScreenSize,
): { rows: readonly PlacedRow[]; height: number } {
  const isNarrow = screenSize === 'phone'
  const chosen = useStore(timelineView, (view) => view.chosen)
  const target = useStore(timelineView, (view) => view.target)
  const heightPx = useStore(timelineView, (view) => view.heightPx)
  const isFolded = useStore(timelineView, (view) => view.isFolded)
  // A phone shows one side of a comparison, whose tracks come first.
  const isReversed = useStore(comparing, ({ side }) => isNarrow && side === 'right')
  const { owner } = useHighlight()
  const embed = useSession((session) => session.embed)
  const hasLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const windowPx = useSyncExternalStore(onResize, () => innerHeight)
  // Where room is scarce, nothing unfolds until the user asks for it.
  const isAsked = Object.values(chosen).includes(true)
  const unfoldsItself = isAsked || !(screenSize !== 'desktop' || embed || hasLesson || sides.length > 1)
  const share = !isNarrow ? 1 / 3 : isAsked ? 1 / 2 : 1 / 4
  const maxPx = heightPx ?? (embed && !isAsked ? EMBED_PX : Math.floor(windowPx * share) - RULER_PX)
  const rows = useMemo(() => {
    const selectedKey = owner && !embed ? ownerKey(owner) : null
    const place = (spareRows: number): readonly PlacedRow[] => {
      const unfolding = (run: SeenRun): Unfolding => ({
        chosen,
        spareRows,
        isSelected: (workload) => ownerKey(ownerOf(workload)) === selectedKey || isTarget(target, run)(workload),
      })
      return placeRows(rowsOfSides(isReversed ? sides.toReversed() : sides, unfolding), isNarrow)
    }
    if (isFolded) return []
    const least = place(0)
    const opened = least.filter(({ row }) => row.kind === 'instance').length
    const spareRows = Math.floor(((maxPx - heightOf(least)) / INSTANCE_PX + opened) / sides.length)
    return unfoldsItself && spareRows > 0 ? place(spareRows) : least
  }, [sides, isReversed, chosen, target, owner, embed, isNarrow, isFolded, maxPx, unfoldsItself])
  const ownPx = Math.min(maxPx, Math.max(MIN_PX[isNarrow ? 'narrow' : 'wide'], heightOf(rows)))
  return { rows, height: isFolded ? 0 : (heightPx ?? ownPx) }
}
