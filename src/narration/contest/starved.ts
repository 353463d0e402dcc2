/** Finds resources that stay idle because they are offered to a framework that cannot use them. */
import { max } from 'd3'
import { agentViews } from '../cluster/agents.ts'
import { MEASURES, parseAmounts } from '../cluster/amounts.ts'
import { declinedBy } from '../cluster/declines.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt, tasksUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Phase } from './contest.ts'
import { type Standing, weightedShare } from './standings.ts'
import { queuedAt } from './taskCounts.ts'

/** A framework whose next task would fit into resources that a rival has declined recently, or since `sinceMs`. */
export function starvedTeam(now: TraceMoment, sinceMs?: number): { team: string; rival: string } | null {
  for (const { kind, framework: team, counts, tasks } of workloadsUntil(historyOf(now), now.ordinal)) {
    const { wanted = 0, serving = 0 } = stepAt(counts, now.ordinal) ?? {}
    if (kind !== 'job' || wanted <= serving || !tasks[0]) continue
    const size = parseAmounts(tasks[0].resources)
    const agent = agentViews(now).find(({ unused }) => MEASURES.every((name) => size[name] <= unused[name]))
    const rival = agent && declinedBy(now, agent.id, sinceMs)
    if (rival && rival !== team) return { team, rival }
  }
  return null
}

/** The same in a split of tasks that stay, if the rival is waiting too and gets the offers through its higher weight. */
export function starvedByWeight(now: TraceMoment, phase: Phase, standings: readonly Standing[]) {
  if (phase.plan().steadyFromMs !== null) return null
  const lastLaunchMs = max(phase.teams, ({ workload }) => tasksUntil(workload, now.ordinal).at(-1)?.steps[0]?.atMs)
  const starved = starvedTeam(now, (lastLaunchMs ?? 0) + 1)
  const [team, rival] = [starved?.team, starved?.rival].map((id) =>
    standings.find((one) => one.team.workload.framework === id),
  )
  if (!team || !rival || queuedAt(rival.team, now.ordinal) === 0) return null
  return rival.weight > team.weight && weightedShare(rival) < weightedShare(team) ? { team, rival } : null
}
