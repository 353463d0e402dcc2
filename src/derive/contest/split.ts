/** Measures how the teams split the cluster in a phase, and puts that into words. */
import { serviceIn } from '../history/service.ts'
import { stepAt } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import type { Caption } from '../overview/chapter.ts'
import { ownerOfWorkload } from '../overview/context.ts'
import type { Phrases } from '../overview/phrases.ts'
import type { Scan } from '../overview/scan/scan.ts'
import type { Owner } from '../trace/owners.ts'
import type { Phase, Team } from './contest.ts'
import { sharesText, type Split, standingsOf, weightsText } from './standings.ts'
import { limitText, unevenSplit } from './unevenSplit.ts'
import { jobsOfTeam, queuedAt, usualCount } from './taskCounts.ts'

/** How many tasks each team of a contest runs. */
export interface SplitBar {
  /** `Before` or `After`; empty if it is the only bar. */
  readonly label: string
  readonly parts: readonly { readonly name: string; readonly owner: Owner; readonly tasks: number }[]
}

/** More than twice the usual gap between two tasks, which is one allocation interval. */
const MIN_MEDIAN_MS = 2500
/** The median of a shorter period still bridges a gap, but does not show what is usual. */
const MIN_USUAL_MS = 5000

/**
 * Short tasks make the split wobble, and any one moment may fall into a gap between two of them. So a phase that has its
 * result, or is over, states its usual split, for as long as all teams wait.
 */
function splitAt(scan: Scan, { teams, plan, firstOrdinal, end }: Phase, ordinal: number): Split {
  const { steadyFromMs, resultOrdinal } = plan()
  const toMs = scan.timeOf(ordinal)
  const isFinal = ordinal >= Math.min(resultOrdinal ?? Infinity, end - 1)
  const isSteady = isFinal && teams.every((team) => queuedAt(team, ordinal) > 0)
  const latestFromMs = Math.min(toMs, Math.max(scan.timeOf(firstOrdinal), toMs - MIN_MEDIAN_MS))
  const fromMs = isSteady && steadyFromMs !== null ? Math.min(steadyFromMs, latestFromMs) : toMs
  const tasks = teams.map((team) => usualCount(serviceIn(jobsOfTeam(team), fromMs, toMs, ordinal)))
  return { tasks, isMedian: fromMs < toMs, isUsual: toMs - fromMs >= MIN_USUAL_MS }
}

/** "builds 5, reports 4", or "builds 5 → 7, reports 4 → 2" */
function countsText(phrases: Phrases, { teams }: Phase, { tasks }: Split, earlier?: Split): string {
  const parts = teams.map(({ workload }, k) => {
    const params = { name: phrases.nameOf(workload), count: tasks[k] ?? 0 }
    const before = earlier?.tasks[k] ?? params.count
    return before === params.count ? phrases.t('split.count', params) : phrases.t('split.moved', { ...params, before })
  })
  return phrases.words.series(parts)
}

/** "7 tasks for builds", "2 for reports" */
export function tasksByTeam(phrases: Phrases, teams: readonly Team[], tasks: readonly number[]): readonly string[] {
  return teams.map(({ workload }, k) =>
    phrases.t(k === 0 ? 'split.first' : 'split.next', { name: phrases.nameOf(workload), count: tasks[k] ?? 0 }),
  )
}

/** In Chinese the parts are clauses, which do not take the enumeration comma of `words.series`. */
export function joinClauses({ t }: Phrases, parts: readonly string[]): string {
  return parts.reduce((one, other) => t('split.clauses', { one, other }))
}

function splitHeadline(phrases: Phrases, parts: readonly string[], { isUsual }: Split): string {
  const split = joinClauses(phrases, parts)
  return isUsual ? phrases.t('split.typical', { split }) : split
}

/** "Typically 5 tasks for builds (42% of CPUs), 4 for reports (50% of memory)" */
export function splitWithShares(scan: Scan, phrases: Phrases, phase: Phase, cursor: number): string {
  const ordinal = Math.min(cursor, phase.end - 1)
  const split = splitAt(scan, phase, ordinal)
  if (split.tasks.every((n) => n === 0)) return describeSplit(scan, phrases, phase, cursor).result
  const counts = tasksByTeam(phrases, phase.teams, split.tasks)
  const parts = standingsOf(scan, phase.teams, split, ordinal).map(({ share, dominant }, k) => {
    const tasks = counts[k] ?? ''
    return share > 0 ? phrases.t(`split.holding.${dominant}`, { tasks, n: phrases.percent(share) }) : tasks
  })
  return splitHeadline(phrases, parts, split)
}

/** The split before a new weight or quota: the one that the phase before has stated, or else the last it had. */
function splitBefore(scan: Scan, { previous, roleChange, firstOrdinal }: Phase): Split | null {
  if (!roleChange || !previous) return null
  return splitAt(scan, previous, Math.min(previous.plan().resultOrdinal ?? Infinity, firstOrdinal - 1))
}

const roleOf = ({ roleChange }: Phase): string => String(roleChange?.action?.['role'])

function isInChangedRole(scan: Scan, phase: Phase, { workload }: Team): boolean {
  return (
    scan.frameworks.get(workload.framework)?.roles.some((own) => `${own}/`.startsWith(`${roleOf(phase)}/`)) ?? false
  )
}

/** Why a new weight or quota has left the split as it was; null if it could have moved it. */
function unmovedReason(scan: Scan, phrases: Phrases, phase: Phase, ordinal: number): string | null {
  const { teams, roleChange, firstOrdinal } = phase
  const role = roleOf(phase)
  const members = teams.filter((team) => isInChangedRole(scan, phase, team))
  if (members.length === 0) return phrases.t('unmoved.otherRole', { role })
  const hasEnded = ({ steps }: Task) =>
    steps.some(
      (step) => step.state === 'ended' && step.ordinal > firstOrdinal && step.ordinal <= ordinal && step !== steps[0],
    )
  if (teams.filter((team) => queuedAt(team, ordinal) > 0).length < 2) return phrases.t('unmoved.noRival')
  if (!teams.some(({ workload }) => workload.tasks.some(hasEnded))) return phrases.t('unmoved.noEnd')
  if (roleChange?.action?.do !== 'setWeight') return phrases.t('unmoved.quota', { role })
  return members.length === teams.length ? phrases.t('unmoved.sameRole', { role }) : null
}

/** The bars of a result: the split, and above it the one before a new weight or quota. */
export function splitBarsOf(scan: Scan, phrases: Phrases, phase: Phase, cursor: number): readonly SplitBar[] {
  const barOf = (label: string, { tasks }: Split): SplitBar => ({
    label,
    parts: phase.teams.map(({ workload }, k) => ({
      name: phrases.nameOf(workload),
      owner: ownerOfWorkload(workload),
      tasks: tasks[k] ?? 0,
    })),
  })
  const split = splitAt(scan, phase, Math.min(cursor, phase.end - 1))
  const before = splitBefore(scan, phase)
  if (split.tasks.every((n) => n === 0)) return []
  return before
    ? [barOf(phrases.t('split.before'), before), barOf(phrases.t('split.after'), split)]
    : [barOf('', split)]
}

/** The short result and the caption of a phase at the cursor. */
export function describeSplit(
  scan: Scan,
  phrases: Phrases,
  phase: Phase,
  cursor: number,
): { result: string; caption: Caption; weights?: string } {
  const { t } = phrases
  const ordinal = Math.min(cursor, phase.end - 1)
  const split = splitAt(scan, phase, ordinal)
  const now = countsText(phrases, phase, split)
  if (split.tasks.every((n) => n === 0) && phase.teams.every((team) => queuedAt(team, ordinal) === 0))
    return { result: t('split.over'), caption: phrases.caption(t('split.over')) }
  const headline = splitHeadline(phrases, tasksByTeam(phrases, phase.teams, split.tasks), split)
  if (ordinal < (phase.plan().resultOrdinal ?? Infinity)) {
    const caption = { ...phrases.caption(headline), rule: t(phase.roleChange ? 'split.noKill' : 'tell.drf') }
    return { result: cursor < phase.end ? t('split.soFar', { split: now }) : now, caption }
  }
  const earlier = splitBefore(scan, phase)
  const context = { scan, phrases, phase, ordinal }
  const standings = standingsOf(scan, phase.teams, split, ordinal)
  const uneven = unevenSplit(context, standings)
  if (!earlier) {
    const caption = phrases.caption(headline, sharesText(phrases, standings), uneven?.reason)
    const weights = weightsText(phrases, standings)
    return { result: now, weights, caption: uneven ? caption : { ...caption, rule: t('split.fair') } }
  }
  const before = countsText(phrases, phase, earlier)
  const changed = standings.filter(({ team }) => isInChangedRole(scan, phase, team))
  const [limit] = changed.flatMap((standing) => limitText(context, standing) ?? [])
  // The other teams' numbers wobble by a task anyway, so only the role that was changed shows an effect.
  const members = phase.teams.map((team) => isInChangedRole(scan, phase, team))
  const hasMoved = members.some((isMember, k) => isMember && split.tasks[k] !== earlier.tasks[k])
  if (hasMoved)
    return {
      result: countsText(phrases, phase, split, earlier),
      caption: { ...phrases.caption(headline, limit ?? uneven?.reason), rule: t('split.noKill') },
    }
  const isWeight = phase.roleChange?.action?.do === 'setWeight'
  const caption = limit
    ? { ...phrases.caption(headline, limit), ...(isWeight && { rule: t('unmoved.limit') }) }
    : phrases.caption(headline, unmovedReason(scan, phrases, phase, ordinal) ?? uneven?.reason ?? t('unmoved.small'))
  return { result: before === now ? t('split.same', { split: now }) : t('split.noEffect', { split: now }), caption }
}

/** Outside a contest, says why a new weight moves no task; null if two frameworks do wait. */
export function noRivalSentence(scan: Scan, phrases: Phrases, chapterId: string, ordinal: number): string | null {
  const action = scan.chaptersById.get(chapterId)?.action
  if (action?.do !== 'setWeight' || action.impossible !== undefined) return null
  // A scheduler outside the simulator does not reveal what it waits for.
  if (scan.scenario.frameworks.some(({ kind }) => kind === 'external')) return null
  const waiting = scan.history.workloads.filter(({ counts }) => {
    const { wanted = 0, running = 0 } = stepAt(counts, ordinal) ?? {}
    return running < wanted
  })
  return new Set(waiting.map(({ framework }) => framework)).size < 2 ? phrases.t('unmoved.noRival') : null
}
