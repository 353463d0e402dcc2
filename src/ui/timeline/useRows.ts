/**
 * Chooses and positions the timeline's rows. A workload (an app or job) has one row, which can unfold into rows for its
 * instances: by a click (`chosen`), when it is selected or a lesson points at it (`targets`), or automatically.
 */
import { workloadOwner } from '#derive/history/steps.ts'
import { ownerKey } from '#derive/trace/owners.ts'
import { matchesTargets, buildTimelineRows, sideRows, type Unfolding } from '#derive/timeline/rows.ts'
import { INSTANCE_PX, type PlacedRow, placeRows } from '#derive/timeline/scene.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { sum } from 'd3'
import { useMemo } from 'react'
import { useStore } from 'zustand'
import { useOpenPanels, useSession } from '../widgets/context.ts'
import type { ScreenSize } from '../widgets/media.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import type { TimelineBranch } from './useSeenRun.ts'

/** `sides`: the run on screen and, in a comparison, the other run. `height`: px available for the rows. */
export function useRows(
  sides: readonly TimelineBranch[],
  screenSize: ScreenSize,
  height: number,
): readonly PlacedRow[] {
  const chosen = useStore(timelineView, (view) => view.chosen)
  const targets = useStore(timelineView, (view) => view.targets)
  // A phone shows one of two compared runs at a time, so put that run's rows first.
  const isReversed = useStore(comparisonStore, ({ side }) => screenSize === 'phone' && side === 'right')
  const { owner } = useHighlight()
  const embed = useSession((session) => session.embed)
  const hasLesson = useOpenPanels(({ lesson }) => lesson !== null)
  // Where room is scarce, nothing unfolds until the user asks for it.
  const canAutoUnfold = screenSize === 'desktop' && !embed && !hasLesson && sides.length === 1
  // More outages would push the first app out of view.
  const outagesAbove = screenSize === 'phone' || embed ? 1 : 3
  return useMemo(() => {
    // An embedded page has no room to unfold the selected workload.
    const selectedKey = owner && !embed ? ownerKey(owner) : null
    const layOut = (room: Pick<Unfolding, 'instanceRowBudget'>): readonly PlacedRow[] => {
      const rows = (isReversed ? sides.toReversed() : sides).flatMap(({ id, name, run }) => {
        const isSelected: Unfolding['isSelected'] = (workload) =>
          ownerKey(workloadOwner(workload)) === selectedKey || matchesTargets(targets, run)(workload)
        const unfolding = { chosen, ...room, isSelected, outagesAbove }
        return sides.length > 1 ? sideRows(run, unfolding, id, name) : buildTimelineRows(run, unfolding)
      })
      return placeRows(rows)
    }
    if (height === 0) return []
    // Lay out once without automatic unfolding, to see how many instance rows fit beside all other rows.
    const baseLayout = layOut({ instanceRowBudget: 0 })
    const otherRowsPx = sum(baseLayout, (placed) => (placed.row.kind === 'instance' ? 0 : placed.height))
    const instanceRowBudget = Math.floor((height - otherRowsPx) / INSTANCE_PX)
    return canAutoUnfold && instanceRowBudget > 0 ? layOut({ instanceRowBudget }) : baseLayout
  }, [sides, isReversed, chosen, targets, owner, embed, height, canAutoUnfold, outagesAbove])
}
