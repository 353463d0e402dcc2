/**
 * Finds a run's contest among the Overview's chapters, and cuts it into phases at the actions:
 *
 *     Overview   builds has tasks, reports has tasks, turn, turn, …   Set the weight   turn, …   Add agent   turn, …
 *     page       builds and reports compete                           Set the weight             Add agent   … compete
 */
import { lastValueCache } from '#base/once.ts'
import { once } from '#base/once.ts'
import { TRAITS } from '#model/actions/traits.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import type { Task } from '#facts/history/types.ts'
import { hasWorkload } from '../chapters/scan/chapters.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { ChapterLog, WorkloadChapter } from '../chapters/scan/types.ts'
import { settledAt } from '../chapters/settled.ts'
import { type PhasePlan, planPhase } from './plan.ts'
import { queuedAt } from './taskCounts.ts'

const MIN_QUEUE_LENGTH = 4
const LONG_QUEUE_LENGTH = 100
/** Among more batch frameworks, a split says less than their own chapters do. */
const MAX_TEAMS = 4
/** What begins within this time of the contest is a part of its beginning. */
const SAME_TIME_MS = 500

/** The chapter in which the team's job began. */
export type Team = WorkloadChapter

export interface Phase {
  readonly id: string
  readonly teams: readonly Team[]
  readonly firstOrdinal: number
  /** After an action with a chapter of its own, the contest steps back until that chapter has its outcome. */
  readonly visibleFromOrdinal: number
  /** The first record of the next action, or Infinity. */
  readonly end: number
  /** The change of a weight or quota that begins it. The phase takes that chapter's place. */
  readonly roleChange: ChapterLog | null
  /** The chapters whose rows come first: that change, or the teams' subscription. */
  readonly opening: readonly ChapterLog[]
  readonly previous: Phase | undefined
  readonly plan: () => PhasePlan
}

export interface Contest {
  readonly firstOrdinal: number
  readonly phases: readonly Phase[]
  /** The chapters that the phases do not replace. */
  readonly kept: readonly ChapterLog[]
  /** Whether a kept chapter began before the contest, which then tells the rest of it. */
  readonly isTakenOver: (chapter: ChapterLog) => boolean
}

/** Whether the chapter is that of a team with so many tasks waiting that the start of its last one is of no interest. */
export function hasLongQueue(scan: Scan, { workload }: ChapterLog, ordinal: number): boolean {
  const teams = contestOf(scan)?.phases.at(-1)?.teams ?? []
  return teams.some((team) => team.workload === workload && queuedAt(team, ordinal) >= LONG_QUEUE_LENGTH)
}

/** Each framework's first job with a queue, from the first that still waits when another begins. */
function findTeams({ chapters }: Scan): readonly Team[] {
  const jobs = chapters
    .filter(hasWorkload)
    .filter((job) => job.origin === 'demand' && job.workload.kind === 'job' && queuedAt(job, -1) >= MIN_QUEUE_LENGTH)
    .filter((job, _, all) => job === all.find(({ subject }) => subject === job.subject))
  const first = jobs.findIndex((job, n) => n + 1 < jobs.length && queuedAt(job, (jobs[n + 1] as Team).firstOrdinal) > 0)
  return first < 0 ? [] : jobs.slice(first)
}

function isRoleChange(scan: Scan, { action, events, firstOrdinal }: ChapterLog): boolean {
  if (!action || action.impossible !== undefined || TRAITS[action.do].subject !== 'role') return false
  return !events.some(
    ({ kind, ordinal }) =>
      kind === 'refusal' || (kind === 'action' && ordinal > firstOrdinal && scan.deliveryAt(ordinal) === 'lost'),
  )
}

function findContest(scan: Scan): Contest | null {
  const teams = findTeams(scan)
  if (!teams[1]) return null
  const { firstOrdinal } = teams[1]
  const startMs = scan.timeOf(firstOrdinal)
  const isOfTeam = (framework: string | null | undefined) => teams.some(({ subject }) => subject === framework)
  const isAtStart = (chapter: ChapterLog) => Math.abs(scan.timeOf(chapter.firstOrdinal) - startMs) < SAME_TIME_MS
  const joins = scan.chapters.filter(
    (chapter) =>
      chapter.origin === 'join' && isAtStart(chapter) && chapter.events.every(({ subject }) => isOfTeam(subject)),
  )
  // A later team begins a phase too.
  const cuts = scan.chapters.filter(
    (chapter) =>
      chapter.firstOrdinal > firstOrdinal &&
      (chapter.origin === 'action' || (teams.some((team) => team === chapter) && !isAtStart(chapter))),
  )

  const phases: Phase[] = []
  for (const [n, cut] of [null, ...cuts].entries()) {
    const roleChange = cut && isRoleChange(scan, cut) ? cut : null
    const first = cut?.firstOrdinal ?? firstOrdinal
    const end = cuts[n]?.firstOrdinal ?? Infinity
    const stepsBack = cut?.origin === 'action' && !roleChange
    const outcome = stepsBack ? (settledAt(scan, cut) ?? Infinity) : null
    const phase = {
      id: roleChange?.id ?? `teams-${first}`,
      teams: teams.filter((team) => team.firstOrdinal < end),
      firstOrdinal: first,
      visibleFromOrdinal: outcome === null ? first : outcome + 1,
      end,
      roleChange,
      opening: cut ? [roleChange ?? []].flat() : joins,
      previous: phases.at(-1),
    }
    const plan = once(() => planPhase(scan, phase))
    // A phase that has stepped back appears with its next row.
    const visibleFromOrdinal = stepsBack ? plan().stops[0]?.ordinal : first
    if (visibleFromOrdinal !== undefined) phases.push({ ...phase, visibleFromOrdinal, plan })
  }

  const isTeamTask = (task: Task): boolean => teams.some(({ workload }) => workload === scan.taskLog(task).workload)
  const isTakenOver = ({ origin, workload, events }: ChapterLog): boolean => {
    // An app's launch has its rows in the app's chapter.
    if (origin === 'contest') return events.every(({ task }) => !task || task.app !== '' || isTeamTask(task))
    return origin === 'idle' || (origin !== 'action' && teams.some((team) => team.workload === workload))
  }
  const opening = new Set(phases.flatMap((phase) => phase.opening))
  const isReplaced = (chapter: ChapterLog): boolean =>
    opening.has(chapter) || (isTakenOver(chapter) && (chapter.firstOrdinal >= firstOrdinal || isAtStart(chapter)))
  return { firstOrdinal, phases, kept: scan.chapters.filter((chapter) => !isReplaced(chapter)), isTakenOver }
}

const cacheOf = memoizePerTrace(() => ({ memoize: lastValueCache<Contest | null>() }))

/** The contest in the trace so far. The result is the same object until the trace grows. */
export function contestOf(scan: Scan): Contest | null {
  return cacheOf(scan.trace).memoize([scan, scan.trace.count], () => {
    const batchCount = [...scan.frameworks.values()].filter(({ kind }) => kind === 'batch').length
    return batchCount >= 2 && batchCount <= MAX_TEAMS ? findContest(scan) : null
  })
}
