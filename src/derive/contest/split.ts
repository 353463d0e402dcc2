/** Measures how the teams split the cluster in a phase, and puts that into words. */
import { cumsum, sum } from 'd3'
import { agentViews, reachableAgents, sumUsage } from '../cluster/agents.ts'
import { quotaAt } from '../drf/quota.ts'
import { stepAt } from '../history/steps.ts'
import type { InstanceCounts, Task } from '../history/types.ts'
import type { Caption } from '../overview/chapter.ts'
import { ownerOfWorkload } from '../overview/context.ts'
import type { Phrases } from '../overview/phrases.ts'
import type { Scan } from '../overview/scan/scan.ts'
import type { SplitBar } from '../result/types.ts'
import { type Phase, queuedAt, type Team } from './contest.ts'

interface Split {
  /** Running tasks, by team: their usual number, which is the median over time. */
  readonly tasks: readonly number[]
  /** Null if the numbers are those of one moment. */
  readonly period: readonly [fromMs: number, toMs: number] | null
}

const countsOf = ({ workload }: Team) => workload.jobParts.map(({ received }) => received?.history.counts ?? [])

function usualCount(counts: readonly InstanceCounts[], fromMs: number, toMs: number): number {
  const spans = counts
    .map(({ running, atMs }, n) => ({
      running,
      ms: Math.min(toMs, counts[n + 1]?.atMs ?? toMs) - Math.max(fromMs, atMs),
    }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => a.running - b.running)
  const middle = cumsum(spans, ({ ms }) => ms).findIndex((ms) => ms >= (toMs - fromMs) / 2)
  return spans[middle]?.running ?? 0
}

/** Short tasks make the split wobble, so it is averaged once the phase has its result, for as long as all teams wait. */
function splitAt(scan: Scan, { teams, plan }: Phase, ordinal: number): Split {
  const { steadyFromMs: fromMs, resultOrdinal } = plan()
  const toMs = scan.timeOf(ordinal)
  const isSteady = ordinal >= (resultOrdinal ?? Infinity) && teams.every((team) => queuedAt(team, ordinal) > 0)
  const period = isSteady && fromMs !== null && fromMs < toMs ? ([fromMs, toMs] as const) : null
  const tasks = teams.map((team) =>
    sum(countsOf(team), (counts) => (period ? usualCount(counts, ...period) : stepAt(counts, ordinal)?.running)),
  )
  return { tasks, period }
}

function ratioText(phrases: Phrases, { tasks }: Split): string {
  const [count = 0, ...others] = tasks
  return others.reduce((a: string, b) => phrases.t('split.to', { a, b }), phrases.t('tasks', { count }))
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

/** Says so if the quota limit of the changed role leaves no room for one more task of its team. */
function limitText(scan: Scan, phrases: Phrases, phase: Phase, { tasks }: Split, ordinal: number): string | null {
  const limits = quotaAt(scan.trace, ordinal, roleOf(phase))?.limits ?? {}
  for (const [k, team] of phase.teams.entries()) {
    const spec = team.workload.jobParts[0]?.spec
    if (!spec || !isInChangedRole(scan, phase, team)) continue
    const limitOf = (name: string): number => (limits[name] ?? Infinity) / 1000
    const isReached = (name: 'cpus' | 'mem'): boolean => ((tasks[k] ?? 0) + 1) * (spec[name] ?? 0) > limitOf(name)
    const resource = (['cpus', 'mem'] as const).find(isReached)
    if (resource)
      return phrases.t('split.limit', {
        name: phrases.nameOf(team.workload),
        limit: phrases.amount(resource, limitOf(resource)),
      })
  }
  return null
}

/** Why a new weight or quota has left the split as it was. */
function unmovedReason(scan: Scan, phrases: Phrases, phase: Phase, ordinal: number): string {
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
  return members.length === teams.length ? phrases.t('unmoved.sameRole', { role }) : phrases.t('unmoved.small')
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
  return before ? [barOf(phrases.t('split.before'), before), barOf(phrases.t('split.now'), split)] : [barOf('', split)]
}

/** The short result and the caption of a phase at the cursor. */
export function describeSplit(
  scan: Scan,
  phrases: Phrases,
  phase: Phase,
  cursor: number,
): { result: string; caption: Caption } {
  const { t, words } = phrases
  const ordinal = Math.min(cursor, phase.end - 1)
  const split = splitAt(scan, phase, ordinal)
  const now = ratioText(phrases, split)
  if (split.tasks.every((n) => n === 0) && phase.teams.every((team) => queuedAt(team, ordinal) === 0))
    return { result: t('split.over'), caption: phrases.caption(t('split.over')) }
  const names = words.list(phase.teams.map(({ workload }) => phrases.nameOf(workload)))
  const headline = t(split.period ? 'split.headline.usual' : 'split.headline', { names, split: now })
  if (ordinal < (phase.plan().resultOrdinal ?? Infinity)) {
    const caption = { ...phrases.caption(headline), rule: t(phase.roleChange ? 'split.noKill' : 'tell.drf') }
    return { result: cursor < phase.end ? t('split.soFar', { split: now }) : now, caption }
  }
  const earlier = splitBefore(scan, phase)
  if (!earlier) {
    const shares = split.period ? t('split.wobbles') : sharesText(scan, phrases, phase, ordinal)
    return { result: now, caption: { ...phrases.caption(headline, shares), rule: t('split.fair') } }
  }
  const before = ratioText(phrases, earlier)
  const limit = limitText(scan, phrases, phase, split, ordinal)
  // The other teams' numbers wobble by a task anyway, so only the role that was changed shows an effect.
  const members = phase.teams.map((team) => isInChangedRole(scan, phase, team))
  const hasMoved = members.some((isMember, k) => isMember && split.tasks[k] !== earlier.tasks[k])
  if (hasMoved)
    return {
      result: t('split.moved', { before, split: now }),
      caption: { ...phrases.caption(headline, limit), rule: t('split.noKill') },
    }
  const isWeight = phase.roleChange?.action?.do === 'setWeight'
  const caption = limit
    ? { ...phrases.caption(headline, limit), ...(isWeight && { rule: t('unmoved.limit') }) }
    : phrases.caption(headline, unmovedReason(scan, phrases, phase, ordinal))
  return { result: before === now ? t('split.same', { split: now }) : t('split.noEffect', { split: now }), caption }
}

/** The dominant shares of what the teams' tasks use, without open offers. */
function sharesText(scan: Scan, phrases: Phrases, { teams }: Phase, ordinal: number): string {
  const { usedBy, total } = sumUsage(reachableAgents(agentViews(scan.traceMomentAt(ordinal))))
  const parts = teams.map(({ workload }) => {
    const used = new Map(usedBy).get(workload.framework)
    const shares = (['cpus', 'mem', 'disk', 'gpus'] as const).map((name) => (used?.[name] ?? 0) / (total[name] || 1))
    return phrases.t('split.part', { name: phrases.nameOf(workload), n: phrases.percent(Math.max(...shares)) })
  })
  return phrases.t('split.shares', { parts: phrases.words.list(parts) })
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
