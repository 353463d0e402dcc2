/** Measures how the teams split the cluster in a phase, and puts that into words. */
import { cumsum, sum } from 'd3'
import { agentViews, reachableAgents, sumUsage } from '../cluster/agents.ts'
import { quotaAt } from '../drf/quota.ts'
import { stepAt } from '../history/steps.ts'
import type { InstanceCounts, Task } from '../history/types.ts'
import type { Caption } from '../overview/chapter.ts'
import type { Phrases } from '../overview/phrases.ts'
import type { Scan } from '../overview/scan/scan.ts'
import { type Phase, queuedAt, type Team } from './contest.ts'

interface Split {
  /** Running tasks, by team: their usual number (the median over time), and their average. */
  readonly tasks: readonly number[]
  readonly means: readonly number[]
  /** Null if the numbers are those of one moment. */
  readonly period: readonly [fromMs: number, toMs: number] | null
}

const countsOf = ({ workload }: Team) => workload.jobParts.map(({ received }) => received?.history.counts ?? [])

function runningOver(counts: readonly InstanceCounts[], fromMs: number, toMs: number) {
  const spans = counts
    .map(({ running, atMs }, n) => ({
      running,
      ms: Math.min(toMs, counts[n + 1]?.atMs ?? toMs) - Math.max(fromMs, atMs),
    }))
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => a.running - b.running)
  const middle = cumsum(spans, ({ ms }) => ms).findIndex((ms) => ms >= (toMs - fromMs) / 2)
  return { usual: spans[middle]?.running ?? 0, mean: sum(spans, ({ running, ms }) => running * ms) / (toMs - fromMs) }
}

/** Short tasks make the split wobble, so it is averaged once the phase has its result, for as long as all teams wait. */
function splitAt(scan: Scan, { teams, plan }: Phase, ordinal: number): Split {
  const { steadyFromMs: fromMs, resultOrdinal } = plan()
  const toMs = scan.timeOf(ordinal)
  const isSteady = ordinal >= (resultOrdinal ?? Infinity) && teams.every((team) => queuedAt(team, ordinal) > 0)
  const period = isSteady && fromMs !== null && fromMs < toMs ? ([fromMs, toMs] as const) : null
  const byTeam = (measure: 'usual' | 'mean') =>
    teams.map((team) =>
      sum(countsOf(team), (counts) =>
        period ? runningOver(counts, ...period)[measure] : stepAt(counts, ordinal)?.running,
      ),
    )
  return { tasks: byTeam('usual'), means: byTeam('mean'), period }
}

function ratioText(phrases: Phrases, { tasks }: Split): string {
  const [count = 0, ...others] = tasks
  return others.reduce((a: string, b) => phrases.t('split.to', { a, b }), phrases.t('tasks', { count }))
}

/** Why a new weight or quota has left the split as it was. */
function unmovedReason(scan: Scan, phrases: Phrases, { teams, roleChange, firstOrdinal }: Phase, ordinal: number) {
  const role = String(roleChange?.action?.['role'])
  const isInRole = ({ workload }: Team) =>
    scan.frameworks.get(workload.framework)?.roles.some((own) => `${own}/`.startsWith(`${role}/`))
  const members = teams.filter(isInRole)
  if (members.length === 0) return phrases.t('unmoved.otherRole', { role })
  const hasEnded = ({ steps }: Task) =>
    steps.some(
      (step) => step.state === 'ended' && step.ordinal > firstOrdinal && step.ordinal <= ordinal && step !== steps[0],
    )
  if (teams.filter((team) => queuedAt(team, ordinal) > 0).length < 2) return phrases.t('unmoved.noRival')
  if (!teams.some(({ workload }) => workload.tasks.some(hasEnded))) return phrases.t('unmoved.noEnd')
  if (roleChange?.action?.do !== 'setWeight') return phrases.t('unmoved.quota', { role })
  if (members.length === teams.length) return phrases.t('unmoved.sameRole', { role })
  const roles = teams.flatMap(({ workload }) => scan.frameworks.get(workload.framework)?.roles ?? [])
  const limited = roles.find((one) => Object.keys(quotaAt(scan.trace, ordinal, one)?.limits ?? {}).length > 0)
  return limited === undefined ? phrases.t('unmoved.small') : phrases.t('unmoved.limit', { role: limited })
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
  const names = phase.teams.map(({ workload }) => phrases.nameOf(workload))
  const parts = ({ means }: Split) =>
    words.list(means.map((n, k) => t('split.part', { name: names[k] ?? '', n: words.number(n, 1) })))
  if (split.tasks.every((n) => n === 0) && phase.teams.every((team) => queuedAt(team, ordinal) === 0))
    return { result: t('split.over'), caption: phrases.caption(t('split.over')) }
  const headline = t('split.headline', { names: words.list(names), split: now })
  if (ordinal < (phase.plan().resultOrdinal ?? Infinity)) {
    const caption = phrases.caption(headline, t(phase.roleChange ? 'split.noKill' : 'tell.drf'))
    return { result: cursor < phase.end ? t('split.soFar', { split: now }) : now, caption }
  }
  const [from = '', to = ''] = split.period?.map((ms) => phrases.timestamp(ms)) ?? []
  const measured = split.period
    ? t('split.average', { from, to, parts: parts(split) })
    : sharesText(scan, phrases, phase, ordinal)
  if (!phase.roleChange || !phase.previous)
    return {
      result: now,
      caption: phrases.caption(headline, measured, t('split.fair'), split.period && t('split.wobbles')),
    }
  const before = ratioText(phrases, splitAt(scan, phase.previous, phase.firstOrdinal - 1))
  if (before === now)
    return {
      result: t('split.same', { split: now }),
      caption: phrases.caption(
        headline,
        measured,
        t('split.before', { before }),
        unmovedReason(scan, phrases, phase, ordinal),
      ),
    }
  return {
    result: t('split.moved', { before, split: now }),
    caption: phrases.caption(headline, measured, t('split.before', { before }), t('split.noKill')),
  }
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
