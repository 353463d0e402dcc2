/** The teams' dominant shares in a split. */
import { greatest } from 'd3'
import { agentViews, reachableAgents, sumUsage } from '../cluster/agents.ts'
import { type Amounts, mapAmounts, NO_AMOUNTS } from '../cluster/amounts.ts'
import { drfOrderAfter } from '#facts/drf/order.ts'
import type { Phrases } from '../text/phrases.ts'
import { demandAt } from '../chapters/scan/offers.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import { SCALARS, type ScalarName } from '#model/shortages.ts'
import type { Team } from './contest.ts'

export interface Split {
  /** The tasks that really run, by team. */
  readonly tasks: readonly number[]
  /** Whether these are the medians over a period, and not the numbers of one moment. */
  readonly isMedian: boolean
  /** Whether that period is long enough to show what is usual. */
  readonly isUsual: boolean
}

export interface Standing {
  readonly team: Team
  readonly tasks: number
  /** What its next task needs. */
  readonly size: Amounts
  readonly role: string
  readonly weight: number
  /** Of its tasks, without open offers, and not divided by the weight. */
  readonly share: number
  readonly dominant: ScalarName
}

export function standingsOf(scan: Scan, teams: readonly Team[], split: Split, ordinal: number): readonly Standing[] {
  const { usedBy, total } = sumUsage(reachableAgents(agentViews(scan.traceMomentAt(ordinal))))
  const entries = drfOrderAfter(scan.trace, ordinal)?.entries ?? []
  return teams.map((team, k) => {
    const { framework } = team.workload
    const tasks = split.tasks[k] ?? 0
    const scalars = demandAt(scan, team.workload, ordinal)?.scalars
    const size = mapAmounts((name) => (name === 'ports' ? 0 : (scalars?.[name] ?? 0) / 1000))
    const used = split.isMedian
      ? mapAmounts((name) => tasks * size[name])
      : (new Map(usedBy).get(framework) ?? NO_AMOUNTS)
    const shareOf = (name: ScalarName): number => (total[name] > 0 ? used[name] / total[name] : 0)
    const dominant = greatest(SCALARS, shareOf) ?? 'cpus'
    const { role = '', weight = 1 } = entries.find((entry) => entry.framework === framework) ?? {}
    return { team, tasks, size, role, weight, dominant, share: shareOf(dominant) }
  })
}

export const weightedShare = ({ share, weight }: Standing): number => share / weight

/** Empty if all weights are equal. */
export function weightsText({ words }: Phrases, standings: readonly Standing[]): string {
  const weights = standings.map(({ weight }) => weight)
  return new Set(weights).size === 1 ? '' : words.list(weights.map((weight) => words.number(weight)))
}

/** Names each dominant resource, and divides by the weights if they differ. */
export function sharesText(phrases: Phrases, standings: readonly Standing[]): string {
  const { t, words } = phrases
  const parts = standings.map(({ team, share, dominant }) =>
    t(share > 0 ? `split.part.${dominant}` : 'split.part', {
      name: phrases.nameOf(team.workload),
      n: phrases.percent(share),
    }),
  )
  const shares = t('split.shares', { parts: words.list(parts) })
  const weights = weightsText(phrases, standings)
  if (!weights) return shares
  const divided = words.list(standings.map((one) => phrases.percent(weightedShare(one))))
  return shares + words.gap + t('split.weighted', { weights, divided })
}
