/**
 * Chooses and positions the timeline's rows. A workload (an app or job) has one row, which can unfold into rows for its
 * instances: by a click (`chosen`), when it is selected, or when a lesson points at it (`targets`).
 */
import { workloadOwner } from '#facts/history/steps.ts'
import { matchesValue } from '#views/subjects/recordPattern.ts'
import { ownerKey } from '#facts/trace/owners.ts'
import { matchesTargets, buildTimelineRows, doAllWorkloadsFit, sideRows, type Unfolding } from '#views/timeline/rows.ts'
import { type PlacedRow, placeRows } from '#views/timeline/scene.ts'
import type { TrackRow } from '#views/timeline/types.ts'
import { comparisonStore } from '#store/compare/comparing.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { useMemo } from 'react'
import { useStore } from 'zustand'
import { useShallow } from 'zustand/shallow'
import type { ScreenSize } from '../widgets/media.ts'
import { useHighlight } from '../widgets/useHighlight.ts'
import type { TracksRoom } from './height.ts'
import { holdsTarget } from './Picture.tsx'
import { usePointedHeads } from './usePointedHeads.ts'
import type { TimelineBranch } from './useSeenRun.ts'

/** `sides`: the run on screen and, in a comparison, the other run. `subjectKey` is an `ownerKey`. */
export function useRows(
  sides: readonly TimelineBranch[],
  screenSize: ScreenSize,
  { isShown, hasOnlySubjects, maxWorkloads }: TracksRoom,
  subjectKey: string | null,
): readonly PlacedRow[] {
  const view = useStore(
    timelineView,
    useShallow(({ chosen, targets, showsAllTracks }) => ({ chosen, targets, showsAllTracks })),
  )
  const heads = usePointedHeads()
  const isPhone = screenSize === 'phone'
  // A phone shows one of two compared runs at a time, so put that run's rows first.
  const isReversed = useStore(comparisonStore, ({ side }) => isPhone && side === 'right')
  const { owner } = useHighlight()
  const selectedKey = owner && ownerKey(owner)
  // If every workload has a row, a new subject need not rebuild the rows.
  const preferredKey = sides.every(({ run }) => doAllWorkloadsFit(run, maxWorkloads)) ? null : subjectKey
  return useMemo(() => {
    if (!isShown) return []
    const { chosen, targets, showsAllTracks } = view
    const isPointedAt = (id: string): boolean => heads.some((pattern) => matchesValue(pattern, id))
    const rows = (isReversed ? sides.toReversed() : sides).flatMap(({ id, name, run }) => {
      const unfolding: Unfolding = {
        chosen,
        maxWorkloads,
        isSelected: (workload) =>
          ownerKey(workloadOwner(workload)) === selectedKey || matchesTargets(targets, run)(workload),
        isSubject: (workload) => ownerKey(workloadOwner(workload)) === preferredKey,
        isPointedAt,
        isCompact: isPhone && targets.length > 0,
        isRequested: (track) => showsAllTracks || targets.some((one) => 'track' in one && one.track === track),
      }
      return sides.length > 1 ? sideRows(run, unfolding, id, name) : buildTimelineRows(run, unfolding)
    })
    const isOfHead = ({ owner: of }: TrackRow): boolean => of !== null && isPointedAt(of.app ?? of.framework)
    const isSubject = (row: TrackRow): boolean => isOfHead(row) || targets.some((one) => holdsTarget({ row }, one))
    // On a phone, all instances of a lesson's track fit only without their heads.
    const hasNoHead = (row: TrackRow): boolean =>
      isPhone && targets.length > 0 && row.kind === 'instance' && targets.every((one) => 'track' in one)
    return placeRows(hasOnlySubjects ? rows.filter(isSubject) : rows, { isStacked: isPhone, hasNoHead })
  }, [sides, isShown, hasOnlySubjects, heads, maxWorkloads, isPhone, isReversed, view, selectedKey, preferredKey])
}
