/**
 * Chooses and orders the timeline's rows, from the part of the run that the user has seen. From top to bottom:
 *
 *     actions      what the user did
 *     component    the outages of the master, an agent or a scheduler
 *     workload     an app or job, which unfolds into…
 *       instance   …rows of tasks that follow each other on one agent
 *     rest         the sum of all further workloads, which unfolds into their rows
 *     shares       the frameworks' DRF shares
 *
 * A row's `key` identifies it for folding, and its `track` is the shorter id by which a lesson points at it.
 * `run.ordinal` is the index of the last trace record seen. `stepAt` and the `…Until` functions look no further.
 */
import { once } from '#base/once.ts'
import { troubledComponentsUntil, workloadOwner, stepAt, tasksUntil, workloadsUntil } from '../history/steps.ts'
import type { Component, Workload } from '../history/types.ts'
import { actionMarks } from './actionMarks.ts'
import { componentBars } from './componentBars.ts'
import { timelineIndexOf } from './timelineIndex.ts'
import { sumContent, workloadContent } from './servingBars.ts'
import { shareLines } from './shareLines.ts'
import { endMark, taskBars } from './taskBars.ts'
import type { TrackRow, RowContent, SeenRun, TimelineTarget } from './types.ts'

/** This many workloads get their own row even if nothing has happened to them. */
const USUAL_WORKLOAD_ROWS = 3
const rowKey = (kind: TrackRow['kind'], id: string): string => `${kind} ${id}`
const workloadKey = ({ framework, id }: Workload): string => rowKey('workload', `${framework} ${id}`)
const REST_KEY = rowKey('rest', 'rest')
/** A workload that lacks instances for so long counts as in trouble. */
const LASTING_SHORTFALL_MS = 10_000

/** What decides which rows are unfolded. */
export interface Unfolding {
  /** Whether the user has unfolded or folded a row, by its key. This wins over everything else. */
  readonly chosen: Readonly<Record<string, boolean>>
  /** Whether a workload is selected, or a lesson points at it. */
  readonly isSelected: (workload: Workload) => boolean
  /** Number of instance rows that may unfold by themselves, for an upgrade or a fault. */
  readonly instanceRowBudget: number
  /** Number of outages that stand above the workloads; by default all. Later ones stand below. */
  readonly outagesAbove?: number
}

export const FOLDED: Unfolding = { chosen: {}, isSelected: () => false, instanceRowBudget: 0 }

export function buildTimelineRows(run: SeenRun, unfolding: Unfolding): readonly TrackRow[] {
  const { words } = run
  const { withOwnRow, rest } = splitOffRest(run, unfolding)
  const isRestOpen = unfolding.chosen[REST_KEY] ?? false
  // Both groups are built in one call, because they share the budget of instance rows.
  const rowsByWorkload = rowsPerWorkload(run, isRestOpen ? [...withOwnRow, ...rest] : withOwnRow, unfolding)
  const ownRows = rowsByWorkload.slice(0, withOwnRow.length).flat()
  const unfoldedRestRows = rowsByWorkload.slice(withOwnRow.length).flat()
  const restRow = baseRow('rest', 'rest', words.t('track.rest', { count: rest.length }), () => sumContent(run, rest))
  const shares = baseRow('shares', 'shares', words.t('track.shares'), () => ({ lines: shareLines(run) }))
  const { above, below } = componentRows(run, unfolding)
  return [
    baseRow('actions', 'actions', words.t('track.actions'), () => ({ marks: actionMarks(run) })),
    ...above,
    ...ownRows,
    ...(rest.length > 0 ? [{ ...restRow, isOpen: isRestOpen }] : []),
    ...unfoldedRestRows,
    ...below,
    ...(run.hasShares ? [shares] : []),
  ]
}

/** Splits workloads into those with their own row (troubled, updated, selected or among the first) and the rest. */
function splitOffRest(run: SeenRun, { isSelected, chosen }: Unfolding) {
  const all = workloadsUntil(run.history, run.ordinal)
  if (all.length <= USUAL_WORKLOAD_ROWS) return { withOwnRow: all, rest: [] }
  const index = timelineIndexOf(run.history)
  const withOwnRow = new Set(
    all.filter((workload) => isInTrouble(run, workload) || index.hadTroubleOrReplacement(workload, run.ordinal)),
  )
  // The oldest workloads fill up the usual number of rows.
  for (const workload of all) if (withOwnRow.size < USUAL_WORKLOAD_ROWS) withOwnRow.add(workload)
  // A selected workload needs a row, and has one already if the rest is unfolded.
  if (!chosen[REST_KEY]) for (const workload of all.filter(isSelected)) withOwnRow.add(workload)
  const rest = all.filter((workload) => !withOwnRow.has(workload))
  // A sum of one workload would save no row.
  return rest.length === 1
    ? { withOwnRow: all, rest: [] }
    : { withOwnRow: all.filter((workload) => withOwnRow.has(workload)), rest }
}

/** Whether the workload has lacked instances for a while, or has had a failed, unhealthy or unreachable task. */
function isInTrouble(run: SeenRun, workload: Workload): boolean {
  const counts = stepAt(workload.counts, run.ordinal)
  const lacksInstances =
    counts !== undefined && counts.serving < counts.wanted && run.at - counts.atMs >= LASTING_SHORTFALL_MS
  return lacksInstances || timelineIndexOf(run.history).hadTrouble(workload, run.ordinal)
}

/** For each workload: its row, followed by its instance rows if it is unfolded. Earlier ones use the budget first. */
function rowsPerWorkload(run: SeenRun, workloads: readonly Workload[], unfolding: Unfolding): readonly TrackRow[][] {
  const index = timelineIndexOf(run.history)
  const groups: TrackRow[][] = []
  let budget = unfolding.instanceRowBudget
  for (const workload of workloads) {
    const key = workloadKey(workload)
    const unfoldsByItself =
      index.hadTroubleOrReplacement(workload, run.ordinal) &&
      index.taskRowsUntil(workload, run.ordinal).length <= budget
    const isOpen = unfolding.chosen[key] ?? (unfolding.isSelected(workload) || unfoldsByItself)
    const subRows = isOpen ? instanceRows(run, workload) : []
    budget -= subRows.length
    const row = baseRow('workload', workload.id, workloadName(run, workload), () => workloadContent(run, workload))
    groups.push([{ ...row, key, owner: workloadOwner(workload), isOpen }, ...subRows])
  }
  return groups
}

function instanceRows(run: SeenRun, workload: Workload): readonly TrackRow[] {
  const owner = workloadOwner(workload)
  return timelineIndexOf(run.history)
    .taskRowsUntil(workload, run.ordinal)
    .map((tasks, index) => {
      const content = once(() => {
        const seen = tasksUntil({ tasks }, run.ordinal)
        return { bars: seen.flatMap((task) => taskBars(run, task)), marks: seen.flatMap((task) => endMark(run, task)) }
      })
      const name = run.names.component(tasks[0].agent)
      const key = `${workloadKey(workload)} ${index}`
      return { key, kind: 'instance', track: workload.id, name, owner, tasks, content }
    })
}

/** The `content` is computed only when it is needed. */
function baseRow(kind: TrackRow['kind'], track: string, name: string, content: () => RowContent): TrackRow {
  return { key: rowKey(kind, track), kind, track, name, owner: null, content: once(content) }
}

/** An app is named by its id. A job is named "framework: job", or just "framework" if that has no other job. */
function workloadName({ history, ordinal, names, words }: SeenRun, workload: Workload): string {
  const isApp = workloadOwner(workload).app !== null
  if (isApp) return workload.id
  const framework = names.component(workload.framework)
  const isSibling = (other: Workload): boolean => other !== workload && other.framework === workload.framework
  const isAlone = !workloadsUntil(history, ordinal).some(isSibling)
  return isAlone ? framework : framework + words.colon + workload.id
}

/** In the order of their first outages, so that no row ever passes another. */
function componentRows(run: SeenRun, { outagesAbove = Infinity }: Unfolding) {
  const all = troubledComponentsUntil(run.history, run.ordinal)
  const rowOf = (component: Component): TrackRow =>
    baseRow('component', component.id, run.names.component(component.id), () => ({
      bars: componentBars(run, component),
    }))
  return { above: all.slice(0, outagesAbove).map(rowOf), below: all.slice(outagesAbove).map(rowOf) }
}

/** Returns a test of whether a workload is pointed at by a lesson's targets, itself or through one of its tasks. */
export function matchesTargets(targets: readonly TimelineTarget[], { history }: SeenRun): Unfolding['isSelected'] {
  return (workload) =>
    targets.some((target) =>
      'track' in target ? target.track === workload.id : history.task(target.task)?.workload === workload,
    )
}

/**
 * The rows for one side of a comparison of two runs. The row of actions doubles as the side's heading, with its `name`.
 * Rows have the same keys on both sides, so they unfold together.
 */
export function sideRows(run: SeenRun, unfolding: Unfolding, branchId: string, name: string): readonly TrackRow[] {
  const [actions, ...others] = buildTimelineRows(run, unfolding) as readonly [TrackRow, ...TrackRow[]]
  return [{ ...actions, kind: 'side' as const, name }, ...others].map((row) => ({ ...row, branchId }))
}

/** Every row, unfolded, for the timeline's table view. */
export function* allRows(run: SeenRun): Generator<TrackRow> {
  yield* buildTimelineRows(run, FOLDED).filter(({ kind }) => kind !== 'workload' && kind !== 'rest')
  const { withOwnRow, rest } = splitOffRest(run, FOLDED)
  for (const workload of [...withOwnRow, ...rest]) {
    // The marks of failures are left out, because the instance rows list them.
    const withoutMarks = () => ({ ...workloadContent(run, workload), marks: [] })
    yield baseRow('workload', workload.id, workloadName(run, workload), withoutMarks)
    yield* instanceRows(run, workload)
  }
}
