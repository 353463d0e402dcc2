/**
 * Chooses and orders the timeline's rows, from the part of the run that the user has seen: actions, component outages,
 * workloads (apps or jobs, which unfold into instance rows), one `rest` row that sums further workloads, and shares.
 */
import { once } from '#base/once.ts'
import { componentsUntil, workloadOwner, stepAt, tasksUntil, workloadsUntil } from '../history/steps.ts'
import type { Component, Workload } from '../history/types.ts'
import { actionMarks } from './actionMarks.ts'
import { componentBars } from './componentBars.ts'
import { timelineIndexOf } from './timelineIndex.ts'
import { sumContent, workloadContent } from './servingBars.ts'
import { shareLines } from './shareLines.ts'
import { endMark, taskBars } from './taskBars.ts'
import type { TrackRow, RowContent, SeenRun, TimelineTarget } from './types.ts'

const USUAL_WORKLOAD_ROWS = 3
const REST_KEY = 'rest rest'
/** A workload that lacks instances for so long counts as in trouble. */
const LASTING_MS = 10_000

export interface Unfolding {
  /** The user's choices, by `Row.key`. They win over everything else. */
  readonly chosen: Readonly<Record<string, boolean>>
  /** Whether a workload is selected, or a lesson points at it. */
  readonly isSelected: (workload: Workload) => boolean
  /** Number of instance rows that may unfold by themselves, for an upgrade or a fault. Negative if the tracks overflow. */
  readonly spareRows: number
}

export const FOLDED: Unfolding = { chosen: {}, isSelected: () => false, spareRows: 0 }

/** Returns whether a workload is one of the targets, or has its task. */
export function matchesTargets(
  targets: readonly TimelineTarget[],
  { history }: SeenRun,
): (workload: Workload) => boolean {
  return (workload) =>
    targets.some((target) =>
      'track' in target ? target.track === workload.id : history.task(target.task)?.workload === workload,
    )
}

function plainRow(kind: TrackRow['kind'], track: string, name: string, content: () => RowContent): TrackRow {
  return { key: `${kind} ${track}`, kind, track, name, owner: null, content: once(content) }
}

/** A framework's only job has the framework's name, as in the diagram and the cluster. */
function nameOf({ history, ordinal, names, words }: SeenRun, workload: Workload): string {
  if (workloadOwner(workload).app !== null) return workload.id
  const framework = names.component(workload.framework)
  const isAlone = workloadsUntil(history, ordinal).every(
    (one) => one === workload || one.framework !== workload.framework,
  )
  return isAlone ? framework : framework + words.colon + workload.id
}

function keyOf({ framework, id }: Workload): string {
  return `workload ${framework} ${id}`
}

function instanceRows(run: SeenRun, workload: Workload): readonly TrackRow[] {
  const [key, owner] = [keyOf(workload), workloadOwner(workload)]
  return timelineIndexOf(run.history)
    .lanesUntil(workload, run.ordinal)
    .map((tasks, k) => {
      const content = once(() => {
        const seen = tasksUntil({ ...workload, tasks }, run.ordinal)
        return { bars: seen.flatMap((task) => taskBars(run, task)), marks: seen.flatMap((task) => endMark(run, task)) }
      })
      const name = run.names.component(tasks[0].agent)
      return { key: `${key} ${k}`, kind: 'instance', track: workload.id, name, owner, tasks, content }
    })
}

function isInTrouble(run: SeenRun, workload: Workload): boolean {
  const counts = stepAt(workload.counts, run.ordinal)
  const isShort = counts !== undefined && counts.serving < counts.wanted && run.at - counts.atMs >= LASTING_MS
  return isShort || timelineIndexOf(run.history).hadTrouble(workload, run.ordinal)
}

/** Splits workloads into those with their own row (troubled, updated, selected or among the first) and the rest. */
function namedAndRest(run: SeenRun, { isSelected, chosen }: Unfolding): readonly [Workload[], Workload[]] {
  const all = workloadsUntil(run.history, run.ordinal)
  if (all.length <= USUAL_WORKLOAD_ROWS) return [[...all], []]
  const index = timelineIndexOf(run.history)
  const named = new Set(all.filter((workload) => isInTrouble(run, workload)))
  for (const workload of all) if (index.isEventful(workload, run.ordinal)) named.add(workload)
  for (const workload of all) if (named.size < USUAL_WORKLOAD_ROWS) named.add(workload)
  if (!chosen[REST_KEY]) for (const workload of all) if (isSelected(workload)) named.add(workload)
  if (all.length - named.size === 1) for (const workload of all) named.add(workload)
  return [[...named], all.filter((workload) => !named.has(workload))]
}

/** Splits components into rows above and below the workloads. On overflow only the last current outage is above. */
function splitComponents({ history, ordinal }: SeenRun, { spareRows }: Unfolding): readonly (readonly Component[])[] {
  const all = componentsUntil(history, ordinal)
  if (spareRows >= 0) return [all, []]
  const above = all.filter(({ steps }) => stepAt(steps, ordinal)?.states.length).slice(-1)
  return [above, all.filter((component) => !above.includes(component))]
}

export function buildTimelineRows(run: SeenRun, unfolding: Unfolding): readonly TrackRow[] {
  const { history, ordinal, words, names } = run
  const index = timelineIndexOf(history)
  const [named, rest] = namedAndRest(run, unfolding)
  let { spareRows } = unfolding
  const workloadRows = (workload: Workload): readonly TrackRow[] => {
    const key = keyOf(workload)
    const fits = (): boolean => index.lanesUntil(workload, ordinal).length <= spareRows
    const isOpen =
      unfolding.chosen[key] ?? (unfolding.isSelected(workload) || (index.isEventful(workload, ordinal) && fits()))
    const instances = isOpen ? instanceRows(run, workload) : []
    spareRows -= instances.length
    const row = plainRow('workload', workload.id, nameOf(run, workload), () => workloadContent(run, workload))
    return [{ ...row, key, owner: workloadOwner(workload), isOpen }, ...instances]
  }
  const sum = plainRow('rest', 'rest', words.t('track.rest', { count: rest.length }), () => sumContent(run, rest))
  const isRestOpen = unfolding.chosen[REST_KEY] ?? false
  const shares = plainRow('shares', 'shares', words.t('track.shares'), () => ({ lines: shareLines(run) }))
  const [above = [], below = []] = splitComponents(run, unfolding).map((components) =>
    components.map((one) =>
      plainRow('component', one.id, names.component(one.id), () => ({ bars: componentBars(run, one) })),
    ),
  )
  return [
    plainRow('actions', 'actions', words.t('track.actions'), () => ({ marks: actionMarks(run) })),
    ...above,
    ...named.flatMap(workloadRows),
    ...(rest.length > 0 ? [{ ...sum, isOpen: isRestOpen }] : []),
    ...(isRestOpen ? rest.flatMap(workloadRows) : []),
    ...below,
    ...(run.hasShares ? [shares] : []),
  ]
}

/** The rows of one side of a comparison, under its name. Both sides unfold together: they have the same choices. */
export function sideRows(run: SeenRun, unfolding: Unfolding, side: string, name: string): readonly TrackRow[] {
  const [actions, ...others] = buildTimelineRows(run, unfolding) as readonly [TrackRow, ...TrackRow[]]
  return [{ ...actions, kind: 'side' as const, name }, ...others].map((row) => ({ ...row, side }))
}

/** Every row, unfolded, for the table. */
export function* allRows(run: SeenRun): Generator<TrackRow> {
  yield* buildTimelineRows(run, FOLDED).filter(({ kind }) => kind !== 'workload' && kind !== 'rest')
  for (const workload of namedAndRest(run, FOLDED).flat()) {
    yield plainRow('workload', workload.id, nameOf(run, workload), () => ({
      bars: workloadContent(run, workload).bars ?? [],
    }))
    yield* instanceRows(run, workload)
  }
}
