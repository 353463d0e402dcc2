/** Measures how the teams split the cluster in a phase, and puts that into words. */
import { SCALARS } from '#model/shortages.ts'
import { serviceIn } from '#facts/history/service.ts'
import { hasTooFewTasks } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { Task } from '#facts/history/types.ts'
import type { Caption, Phrases } from '../text/phrases.ts'
import { ownerOfWorkload } from '../chapters/context.ts'
import { historiesOf } from '../chapters/facts.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Phase, Team } from './contest.ts'
import { decidingOfferText } from './decidingOffer.ts'
import { sharesText, type Split, type Standing, standingsOf, weightedShare, weightsText } from './standings.ts'
import { starvedByWeight } from './starved.ts'
import { limitText, type SplitContext, unevenSplit } from './unevenSplit.ts'
import { queuedAt, usualCount } from './taskCounts.ts'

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
/** Nor does a smaller part of a phase show what is usual in all of it. */
const MIN_USUAL_SHARE = 1 / 3

/**
 * Short tasks make the split wobble, and any one moment may fall into a gap between two of them. So a phase that has its
 * result, or is over, states its usual split, for as long as all teams wait.
 */
export function splitAt(
  scan: Scan,
  { teams, plan, firstOrdinal, visibleFromOrdinal, end, previous }: Phase,
  ordinal: number,
): Split {
  const { steadyFromMs, resultOrdinal } = plan()
  const toMs = scan.timeOf(ordinal)
  const isFinal = ordinal >= Math.min(resultOrdinal ?? Infinity, end - 1)
  const isSteady = isFinal && teams.every((team) => queuedAt(team, ordinal) > 0)
  const startMs = scan.timeOf(firstOrdinal)
  const latestFromMs = Math.min(toMs, Math.max(startMs, toMs - MIN_MEDIAN_MS))
  const fromMs = isSteady && steadyFromMs !== null ? Math.min(steadyFromMs, latestFromMs) : toMs
  const isLongEnough = toMs - fromMs >= MIN_USUAL_MS
  const isCutShort = isLongEnough && toMs - fromMs < (toMs - scan.timeOf(visibleFromOrdinal)) * MIN_USUAL_SHARE
  // Only the first phase can be measured as a whole: a later one begins with the split from before its action.
  const isWhole = isCutShort && !previous
  const tasks = teams.map((team) =>
    usualCount(serviceIn(historiesOf(team.workload), isWhole ? startMs : fromMs, toMs, ordinal)),
  )
  return { tasks, isMedian: fromMs < toMs, isUsual: isWhole || (isLongEnough && !isCutShort) }
}

/** "from 129.1 s on", if the split is that of one moment, and arose well after the time at which its line stands. */
export function splitDate(scan: Scan, phrases: Phrases, phase: Phase, cursor: number, lineMs: number): string {
  const ordinal = Math.min(cursor, phase.end - 1)
  if (splitAt(scan, phase, ordinal).isMedian) return ''
  const lastLevels = phase.teams.map((team) =>
    serviceIn(historiesOf(team.workload), lineMs, scan.timeOf(ordinal), ordinal).at(-1),
  )
  const sinceMs = Math.max(...lastLevels.map((level) => level?.fromMs ?? 0))
  return sinceMs - lineMs > LASTING_MS ? phrases.t('remark.from', { at: phrases.timestamp(sinceMs) }) : ''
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

/**
 * The split before a new weight or quota: the one that the phase before has stated, or else the last it had. Null if no
 * task was running yet, so that there is nothing to rebalance.
 */
export function splitBefore(scan: Scan, { previous, roleChange, firstOrdinal }: Phase): Split | null {
  if (!roleChange || !previous) return null
  const split = splitAt(scan, previous, Math.min(previous.plan().resultOrdinal ?? Infinity, firstOrdinal - 1))
  return split.tasks.some((n) => n > 0) ? split : null
}

const roleOf = ({ roleChange }: Phase): string => String(roleChange?.action?.['role'])

function isInChangedRole(scan: Scan, phase: Phase, { workload }: Team): boolean {
  return (
    scan.frameworks.get(workload.framework)?.roles.some((own) => `${own}/`.startsWith(`${roleOf(phase)}/`)) ?? false
  )
}

/** The key of the reason why a new weight or quota has left the split as it was; null if it could have moved it. */
function unmovedReason(scan: Scan, phase: Phase, ordinal: number) {
  const { teams, roleChange, firstOrdinal } = phase
  const members = teams.filter((team) => isInChangedRole(scan, phase, team))
  if (members.length === 0) return 'unmoved.otherRole'
  const hasEnded = ({ steps }: Task) =>
    steps.some(
      (step) => step.state === 'ended' && step.ordinal > firstOrdinal && step.ordinal <= ordinal && step !== steps[0],
    )
  if (teams.filter((team) => queuedAt(team, ordinal) > 0).length < 2) return 'unmoved.noRival'
  const hasTaskEnded = teams.some(({ workload }) => workload.tasks.some(hasEnded))
  if (roleChange?.action?.do !== 'setWeight') return hasTaskEnded ? 'unmoved.quota' : 'unmoved.noEnd'
  if (members.length === teams.length) return 'unmoved.sameRole'
  return hasTaskEnded ? null : 'unmoved.tooLate'
}

/** The other teams' numbers wobble by a task anyway, so only the role that was changed shows an effect. */
function hasMoved(scan: Scan, phase: Phase, split: Split, earlier: Split): boolean {
  return phase.teams.some((team, k) => isInChangedRole(scan, phase, team) && split.tasks[k] !== earlier.tasks[k])
}

/** Whether the phase begins with a weight that has moved nothing, because no task has ended since. */
export function isWeightTooLate(scan: Scan, phase: Phase, ordinal: number): boolean {
  const earlier = splitBefore(scan, phase)
  if (!earlier || unmovedReason(scan, phase, ordinal) !== 'unmoved.tooLate') return false
  return !hasMoved(scan, phase, splitAt(scan, phase, ordinal), earlier)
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

function starvedText({ scan, phrases, phase, ordinal }: SplitContext, standings: readonly Standing[]): string | null {
  const starved = starvedByWeight(scan.traceMomentAt(ordinal), phase, standings)
  if (!starved) return null
  const { team, rival } = starved
  const needed = SCALARS.filter((name) => rival.size[name] > 0).map((name) => phrases.amount(name, rival.size[name]))
  return phrases.t('split.starved', {
    team: phrases.nameOf(team.team.workload),
    rival: phrases.nameOf(rival.team.workload),
    needed: phrases.words.list(needed),
  })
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
  const earlier = splitBefore(scan, phase)
  if (ordinal < (phase.plan().resultOrdinal ?? Infinity)) {
    const caption = { ...phrases.caption(headline), rule: t(earlier ? 'split.noKill' : 'tell.drf') }
    return { result: cursor < phase.end ? t('split.soFar', { split: now }) : now, caption }
  }
  const context = { scan, phrases, phase, ordinal }
  const standings = standingsOf(scan, phase.teams, split, ordinal)
  const uneven = unevenSplit(context, standings)
  if (!earlier) {
    const weights = weightsText(phrases, standings)
    // If the weighted shares have come out equal, they explain the split best.
    const isLevel = new Set(standings.map((one) => phrases.percent(weightedShare(one)))).size === 1
    const decided = weights && !isLevel && !uneven?.reason && decidingOfferText(context, standings)
    const starved = weights && starvedText(context, standings)
    if (decided || starved)
      return { result: now, weights, caption: phrases.caption(headline, uneven?.reason, starved || decided) }
    const caption = phrases.caption(headline, sharesText(phrases, standings), uneven?.reason)
    return { result: now, weights, caption: uneven ? caption : { ...caption, rule: t('split.fair') } }
  }
  const before = countsText(phrases, phase, earlier)
  const changed = standings.filter(({ team }) => isInChangedRole(scan, phase, team))
  const [limit] = changed.flatMap((standing) => limitText(context, standing) ?? [])
  if (hasMoved(scan, phase, split, earlier))
    return {
      result: countsText(phrases, phase, split, earlier),
      caption: { ...phrases.caption(headline, limit ?? uneven?.reason), rule: t('split.noKill') },
    }
  const isWeight = phase.roleChange?.action?.do === 'setWeight'
  const unmoved = unmovedReason(scan, phase, ordinal)
  const reason = unmoved ? t(unmoved, { role: roleOf(phase) }) : (uneven?.reason ?? t('unmoved.small'))
  const caption = limit
    ? { ...phrases.caption(headline, limit), ...(isWeight && { rule: t('unmoved.limit') }) }
    : phrases.caption(headline, reason)
  return { result: before === now ? t('split.same', { split: now }) : t('split.noEffect', { split: now }), caption }
}

/** Outside a contest, says why a new weight moves no task; null if two frameworks do wait. */
export function noRivalSentence(scan: Scan, phrases: Phrases, chapterId: string, ordinal: number): string | null {
  const action = scan.chaptersById.get(chapterId)?.action
  if (action?.do !== 'setWeight' || action.impossible !== undefined) return null
  // A scheduler outside the simulator does not reveal what it waits for.
  if (scan.scenario.frameworks.some(({ kind }) => kind === 'external')) return null
  const waiting = scan.history.workloads.filter((workload) => hasTooFewTasks(workload, ordinal))
  return new Set(waiting.map(({ framework }) => framework)).size < 2 ? phrases.t('unmoved.noRival') : null
}
