/**
 * Collapses the rounds of a contest around its featured offer, without losing a record:
 *
 *     ( the first offers launch 4 tasks for builds, 5 for reports )
 *     2 tasks of builds finish
 *     offers agent-2 to builds                     with the card of its shares
 *     builds launches 2 tasks
 *     ( 22 more tasks finish, and their resources are offered again )
 */
import { max, min, sum } from 'd3'
import { contestOf, type Phase } from '#narration/contest/contest.ts'
import { type FeaturedOffer, featuredOffer } from './featuredOffer.ts'
import { joinClauses, tasksByTeam } from '#narration/contest/split.ts'
import { labelledPause } from '../diagram/rows.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { unique } from '#base/collections.ts'
import type { FoldOptions } from './fold.ts'
import type { PastWait } from './pastWait.ts'
import { hasKind, isRoutine, withSlopesKept } from './rowFacts.ts'
import type { IncidentContext, OpenChapter } from './types.ts'

/** The most rows of finished tasks above the offer. */
const MAX_FINISH_ROWS = 3

export interface Featured extends FeaturedOffer {
  /** How many rows of the tasks that finished before the offer are shown. */
  readonly finishRows: number
  /** Whether the offer's launch collapses into the later rounds. */
  readonly hidesLaunch?: true
}

type Options = IncidentContext & Pick<FoldOptions, 'expanded' | 'isRevealed'>

const stepsOf = (row: DiagramRow): readonly DiagramRow[] => row.members ?? [row]
const isFinish = ({ taskState }: DiagramRow): boolean => taskState === 'TASK_FINISHED'
const taskCount = (rows: readonly DiagramRow[]): number => sum(rows, ({ tasks = [] }) => tasks.length)

export const isCollapsedRounds = ({ fold }: DiagramRow): boolean => fold?.isRounds === true && !fold.isOpen

/** The ways to show the last contest among the open chapters by one offer, the more detailed first. */
export function featuredChoices({ scan, now }: IncidentContext, open: readonly OpenChapter[]): Featured[] {
  const ownOf = ({ id }: Phase) => open.find(({ chapter }) => chapter.id === id)
  const phase = contestOf(scan)?.phases.findLast(ownOf)
  const offer = phase && featuredOffer(scan, now, phase, ownOf(phase)?.rows ?? [])
  if (!offer) return []
  return [MAX_FINISH_ROWS, 0].map((finishRows) => ({ ...offer, finishRows }))
}

/** The card hangs below its offer like that of a past wait, but covers no time. */
export const sharesCardOf = ({ rowId, contents }: Featured): PastWait => ({
  rowId,
  contents: { ...contents, statesRule: true },
  fromMs: 0,
  atMs: 0,
})

/** The rows of the launch that follows an offer: its accept, its collapsed row, or that row and its steps. */
function launchAfter(rows: readonly DiagramRow[], index: number): readonly DiagramRow[] {
  const framework = rows[index]?.owner?.framework
  const isOwn = ({ owner }: DiagramRow): boolean => owner?.framework === framework
  const below = rows.slice(index + 1).filter(isOwn)
  const head = below.find((row) => row.fold ?? hasKind(row, 'accept'))
  if (!head?.fold?.isOpen) return head ? [head] : []
  const tasks = below.find((row) => hasKind(row, 'accept'))?.tasks ?? []
  return [head, ...below.filter((row) => !isFinish(row) && !row.reason && row.tasks?.some((id) => tasks.includes(id)))]
}

/** The rows that are shown in full, and the index of the first. Other offers of the same allocation are passed over. */
function featuredRows({ phrases }: Options, rows: readonly DiagramRow[], featured: Featured) {
  const { rowId, finishRows, hidesLaunch } = featured
  const index = rows.findIndex(({ id }) => id === rowId)
  const offer = rows[index] as DiagramRow
  const isSameAllocation = (row: DiagramRow): boolean => row.decision?.allocation === offer.decision?.allocation
  const end = rows.findLastIndex((row, k) => k < index && !isSameAllocation(row)) + 1
  const start = Math.max(end - finishRows, rows.findLastIndex((row, k) => k < end && !isFinish(row)) + 1)
  const launch = hidesLaunch ? [] : launchAfter(rows, index)
  const { reason: _inCard, ...bareOffer } = offer
  const named = (row: DiagramRow): DiagramRow => {
    if (launch.length > 1 || !hasKind(row, 'accept') || !isRoutine(row)) return row
    const who = phrases.framework(row.owner?.framework ?? '')
    return { ...row, drawnLabel: phrases.t('contest.launch', { who, count: taskCount([row]) }) }
  }
  return { start, shown: [...rows.slice(start, end), bareOffer, ...launch.map(named)] }
}

function roundsLabel({ phrases }: Options, phase: Phase, steps: readonly DiagramRow[], above: readonly DiagramRow[]) {
  const { t } = phrases
  const accepts = steps.filter((row) => hasKind(row, 'accept'))
  const [launched, count] = [taskCount(accepts), taskCount(steps.filter(isFinish))]
  const isStart = !phase.previous && above.every((row) => hasKind(row, 'action'))
  if (launched === 0) return count > 0 ? t('rounds.onlyFinish', { count }) : t('rounds.other', { count: steps.length })
  if (count > 0 && isStart) return t('rounds.start', { tasks: t('tasks', { count: launched }), count })
  if (count > 0) return t(above.flatMap(stepsOf).some(isFinish) ? 'rounds.finishMore' : 'rounds.finish', { count })
  const counts = phase.teams.map(({ workload }) =>
    taskCount(accepts.filter(({ owner }) => owner?.framework === workload.framework)),
  )
  return t(isStart ? 'rounds.first' : 'rounds.launch', {
    split: joinClauses(phrases, tasksByTeam(phrases, phase.teams, counts)),
  })
}

/** One row for consecutive routine rows. If it is expanded, they follow it. */
function collapsed(options: Options, phase: Phase, rows: readonly DiagramRow[], above: readonly DiagramRow[]) {
  if (rows.filter(({ shape }) => shape !== 'pause').length < 2) return rows
  const members = rows.flatMap(stepsOf)
  const records = unique(members.flatMap((row) => row.records))
  const ordinal = min(records) ?? 0
  const isOpen = options.expanded.includes(ordinal) || members.some(options.isRevealed)
  const label = roundsLabel(options, phase, members, above)
  const completeOrdinal = Math.max(rows[0]?.completeOrdinal ?? 0, above.at(-1)?.completeOrdinal ?? 0)
  const fromMs = options.scan.timeOf(completeOrdinal)
  const action = options.words.t(isOpen ? 'launch.collapse' : 'launch.expand')
  const from = `framework:${phase.teams[0]?.workload.framework}`
  const heading: DiagramRow = {
    ...labelledPause(`rounds-${ordinal}`, label, completeOrdinal),
    shape: 'fold',
    phase: 'other',
    fold: { ordinal, isOpen, isRounds: true, launch: { from, to: 'executors', action } },
    span: { fromMs, toMs: fromMs },
  }
  return isOpen
    ? [heading, ...rows]
    : [{ ...heading, members, records, atMs: max(members, (row) => row.atMs) ?? fromMs }]
}

/** `rows`: those of the phase, with each launch but the featured one collapsed into its offer. */
export function collapseRounds(
  rows: readonly DiagramRow[],
  featured: Featured,
  options: Options,
): readonly DiagramRow[] {
  const { phase, rowId } = featured
  if (!rows.some(({ id }) => id === rowId)) return rows
  const { start, shown } = featuredRows(options, rows, featured)
  const shownIds = new Set(shown.map(({ id }) => id))
  const after = rows.slice(start).filter(({ id }) => !shownIds.has(id))
  const staysVisible = (row: DiagramRow): boolean =>
    shownIds.has(row.id) ||
    row.id === `${phase.id}/earlier` ||
    stepsOf(row).some((step) => !isRoutine(step) || hasKind(step, 'action', 'kill'))
  const result: DiagramRow[] = []
  let routine: DiagramRow[] = []
  for (const row of [...rows.slice(0, start), ...shown, ...after, null]) {
    if (row && !staysVisible(row)) routine.push(row)
    else {
      result.push(...collapsed(options, phase, routine, result), ...(row ? [row] : []))
      routine = []
    }
  }
  return withSlopesKept(rows, result)
}
