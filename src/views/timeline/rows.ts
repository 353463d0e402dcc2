/**
 * Chooses and orders the timeline's rows, from the part of the run that the user has seen. From top to bottom:
 *
 *     component    the outages of the master, an agent or a scheduler (on request)
 *     workload     an app or job, which unfolds into…
 *       details    …its whole state and its size, and
 *       instance   …rows of tasks that follow each other on one agent
 *     rest         the sum of all further workloads, which unfolds into their rows
 *     framework    a framework without workloads (on request)
 *     shares       the frameworks' DRF shares (on request)
 *
 * The row `actions`, with what the user did, is drawn on the ruler below them.
 *
 * A row's `key` identifies it for folding, and its `track` is the shorter id by which a lesson points at it.
 * `run.ordinal` is the index of the last trace record seen. `stepAt` and the `…Until` functions look no further.
 */
import { once } from '#base/once.ts'
import { sort } from 'd3'
import { appName } from '#facts/trace/appName.ts'
import { firstOutageOrdinal, isDownAt, lacksInstances } from '#facts/history/service.ts'
import {
  hasDied,
  troubledComponentsUntil,
  workloadOwner,
  stepAt,
  tasksUntil,
  workloadsUntil,
} from '#facts/history/steps.ts'
import type { Component, Workload } from '#facts/history/types.ts'
import { actionMarks } from './actionMarks.ts'
import { componentBars } from './componentBars.ts'
import { timelineIndexOf } from './timelineIndex.ts'
import { sumContent, workloadContent } from './servingBars.ts'
import { shareLines } from './shareLines.ts'
import { endMark, taskBars } from './taskBars.ts'
import type { TrackRow, RowContent, SeenRun, TimelineTarget } from './types.ts'

const rowKey = (kind: TrackRow['kind'], id: string): string => `${kind} ${id}`
const workloadKey = ({ framework, id }: Workload): string => rowKey('workload', `${framework} ${id}`)
const REST_KEY = rowKey('rest', 'rest')
/** A workload that lacks instances for so long counts as in trouble. */
const LASTING_SHORTFALL_MS = 10_000

/** Further outages stand below the workloads, which they would push out of view. */
const MAX_OUTAGES_ABOVE = 3

/** What decides which rows there are, and which are unfolded. */
export interface Unfolding {
  /** Whether the user has unfolded or folded a row, by its key. This wins over everything else. */
  readonly chosen: Readonly<Record<string, boolean>>
  /** Whether a workload is selected, or a lesson points at its track. It gets a row, and unfolds. */
  readonly isSelected: (workload: Workload) => boolean
  /** Whether a lesson points at an app or framework, by its id. It gets a row, with its details. */
  readonly isPointedAt: (id: string) => boolean
  /** Whether the track of a component, of a framework or of the shares was asked for. */
  readonly isRequested: (track: string) => boolean
  /** Whether the caption is about a workload. It is the first choice for a row. */
  readonly isSubject: (workload: Workload) => boolean
  /** Number of workloads that get their own row. */
  readonly maxWorkloads: number
  /** Only a few rows fit, as in a lesson on a phone. The newest version's instances then follow the workload's row. */
  readonly isCompact?: boolean
}

export const FOLDED: Unfolding = {
  chosen: {},
  isSelected: () => false,
  isPointedAt: () => false,
  isRequested: () => false,
  isSubject: () => false,
  maxWorkloads: 3,
}

export function actionsRow(run: SeenRun): TrackRow {
  return baseRow('actions', 'actions', run.words.t('track.actions'), () => ({ marks: actionMarks(run) }))
}

export function buildTimelineRows(run: SeenRun, unfolding: Unfolding): readonly TrackRow[] {
  const { words } = run
  const { withOwnRow, rest } = splitOffRest(run, unfolding)
  const isRestOpen = unfolding.chosen[REST_KEY] ?? false
  const rowsOf = (workload: Workload) => workloadRows(run, workload, unfolding)
  const restRow = baseRow('rest', 'rest', words.t('track.rest', { count: rest.length }), () => sumContent(run, rest))
  const shares = baseRow('shares', 'shares', words.t('track.shares'), () => ({ lines: shareLines(run) }))
  const outages = componentRows(run, unfolding)
  return [
    ...outages.slice(0, MAX_OUTAGES_ABOVE),
    ...withOwnRow.flatMap(rowsOf),
    ...(rest.length > 0 ? [{ ...restRow, isOpen: isRestOpen }] : []),
    ...(isRestOpen ? rest.flatMap(rowsOf) : []),
    ...idleFrameworkRows(run, unfolding),
    ...outages.slice(MAX_OUTAGES_ABOVE),
    ...(run.hasShares && unfolding.isRequested('shares') ? [shares] : []),
  ]
}

/** Which workloads get a row when not all fit, from the first choice to the last. */
const NEEDS = ['down', 'inTrouble', 'wasDown', 'short', 'hadTrouble', 'none', 'gone'] as const

function needOf(run: SeenRun, workload: Workload): (typeof NEEDS)[number] {
  const counts = stepAt(workload.counts, run.ordinal)
  if (!counts || counts.presence === 'gone') return 'gone'
  const hadTrouble = timelineIndexOf(run.history).hadTroubleOrReplacement(workload, run.ordinal)
  if (isDownAt(workload, run.ordinal)) return 'down'
  const isShort = lacksInstances(workload, run.ordinal)
  const isLasting = isShort && (hadTrouble || run.at - counts.atMs >= LASTING_SHORTFALL_MS)
  if (counts.unconfirmed > 0 || isLasting) return 'inTrouble'
  if (hadTrouble && firstOutageOrdinal(workload) <= run.ordinal) return 'wasDown'
  return isShort ? 'short' : hadTrouble ? 'hadTrouble' : 'none'
}

export function doAllWorkloadsFit(run: SeenRun, maxWorkloads: number): boolean {
  // A sum of one workload would save no row.
  return workloadsUntil(run.history, run.ordinal).length <= maxWorkloads + 1
}

/** Splits workloads into those with their own row and the rest. Of those with the same need, the newest gets the row. */
function splitOffRest(run: SeenRun, unfolding: Unfolding) {
  const { isSelected, isSubject, chosen, maxWorkloads } = unfolding
  const all = workloadsUntil(run.history, run.ordinal)
  if (doAllWorkloadsFit(run, maxWorkloads)) return { withOwnRow: all, rest: [] }
  const ranked = sort(all.toReversed(), (workload) => (isSubject(workload) ? -1 : NEEDS.indexOf(needOf(run, workload))))
  const picked = new Set(ranked.slice(0, maxWorkloads))
  // These need a row, and have one already if the rest is unfolded.
  const isWanted = (workload: Workload): boolean => isSelected(workload) || isHeadPointedAt(workload, unfolding)
  if (!chosen[REST_KEY]) for (const workload of all.filter(isWanted)) picked.add(workload)
  const own = all.filter((workload) => picked.has(workload))
  return {
    withOwnRow: sort(own, (workload) => needOf(run, workload) !== 'inTrouble'),
    rest: all.filter((workload) => !picked.has(workload)),
  }
}

/** A job is known by its framework. */
function isHeadPointedAt(workload: Workload, { isPointedAt }: Unfolding): boolean {
  return isPointedAt(workloadOwner(workload).app ?? workload.framework)
}

function workloadRow(run: SeenRun, workload: Workload): TrackRow {
  const row = baseRow('workload', workload.id, workloadName(run, workload), () => workloadContent(run, workload))
  return { ...row, key: workloadKey(workload), owner: workloadOwner(workload), workload }
}

/** A workload's row, followed by its details and its instances if it is unfolded. */
function workloadRows(run: SeenRun, workload: Workload, unfolding: Unfolding): readonly TrackRow[] {
  const row = workloadRow(run, workload)
  const isOpen = unfolding.chosen[row.key] ?? unfolding.isSelected(workload)
  const content = (): RowContent => ({ notes: row.content().notes ?? [] })
  const details: TrackRow = { ...row, kind: 'details', key: `${row.key} details`, content }
  const instances = isOpen ? instanceRows(run, workload) : []
  const versionOf = ({ tasks = [] }: TrackRow): number => tasksUntil({ tasks }, run.ordinal).at(-1)?.version ?? 0
  return [
    { ...row, isOpen },
    ...((isOpen && !unfolding.isCompact) || isHeadPointedAt(workload, unfolding) ? [details] : []),
    ...(unfolding.isCompact ? sort(instances, (one) => -versionOf(one)) : instances),
  ]
}

function idleFrameworkRows(run: SeenRun, { isPointedAt, isRequested }: Unfolding): readonly TrackRow[] {
  const busy = new Set(workloadsUntil(run.history, run.ordinal).map(({ framework }) => framework))
  return run.scenario.frameworks
    .filter(({ id }) => !busy.has(id) && (isPointedAt(id) || (run.hasShares && isRequested(id))))
    .map(({ id }) => ({
      ...baseRow('framework', id, run.names.component(id), () => ({})),
      owner: { framework: id, app: null },
    }))
}

/** Rows that had ended before the newest version go last, where they do not push that version out of view. */
function instanceRows(run: SeenRun, workload: Workload): readonly TrackRow[] {
  const owner = workloadOwner(workload)
  const versionOrdinal = stepAt(workload.versions, run.ordinal)?.ordinal ?? 0
  const rows = timelineIndexOf(run.history)
    .taskRowsUntil(workload, run.ordinal)
    .map((tasks, index): TrackRow => {
      const content = once(() => {
        const seen = tasksUntil({ tasks }, run.ordinal)
        return { bars: seen.flatMap((task) => taskBars(run, task)), marks: seen.flatMap((task) => endMark(run, task)) }
      })
      const name = run.names.component(tasks[0].agent)
      const key = `${workloadKey(workload)} ${index}`
      return { key, kind: 'instance', track: workload.id, name, owner, workload, tasks, content }
    })
  return sort(rows, ({ tasks = [] }) =>
    hasDied(stepAt(tasksUntil({ tasks }, run.ordinal).at(-1)?.steps ?? [], versionOrdinal)),
  )
}

/** The `content` is computed only when it is needed. */
function baseRow(kind: TrackRow['kind'], track: string, name: string, content: () => RowContent): TrackRow {
  return { key: rowKey(kind, track), kind, track, name, owner: null, content: once(content) }
}

/** An app is named by its id. A job is named "framework: job", or just "framework" if that has no other job. */
function workloadName(run: SeenRun, workload: Workload): string {
  const { history, ordinal, names, words } = run
  const isApp = workloadOwner(workload).app !== null
  if (isApp) return appName(run.scenario, workload.framework, workload.id)
  const framework = names.component(workload.framework)
  const isSibling = (other: Workload): boolean => other !== workload && other.framework === workload.framework
  const isAlone = !workloadsUntil(history, ordinal).some(isSibling)
  return isAlone ? framework : framework + words.colon + workload.id
}

/** In the order of their first outages, so that no row ever passes another. */
function componentRows(run: SeenRun, { isRequested }: Unfolding): readonly TrackRow[] {
  const all = troubledComponentsUntil(run.history, run.ordinal)
  const rowOf = (component: Component): TrackRow =>
    baseRow('component', component.id, run.names.component(component.id), () => ({
      bars: componentBars(run, component),
    }))
  return all.filter(({ id }) => isRequested(id)).map(rowOf)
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
  const heading: TrackRow = { ...actionsRow(run), kind: 'side', name }
  return [heading, ...buildTimelineRows(run, unfolding)].map((row) => ({ ...row, branchId }))
}

/** Every row, unfolded, for the timeline's table view. */
export function* allRows(run: SeenRun): Generator<TrackRow> {
  const unfolding = { ...FOLDED, isRequested: () => true }
  yield actionsRow(run)
  yield* buildTimelineRows(run, unfolding).filter(({ kind }) => kind === 'component' || kind === 'shares')
  const { withOwnRow, rest } = splitOffRest(run, unfolding)
  for (const workload of [...withOwnRow, ...rest]) {
    // The marks of failures are left out, because the instance rows list them.
    const withoutMarks = () => ({ ...workloadContent(run, workload), marks: [] })
    yield baseRow('workload', workload.id, workloadName(run, workload), withoutMarks)
    yield* instanceRows(run, workload)
  }
}
