/** A value can move an app away from a later fault, or harm another app. A row's notes say so. */
import { refusalsOf } from '#derive/actionRefusal.ts'
import { agentViews } from '#derive/cluster/agents.ts'
import { MEASURES, parseAmounts } from '#derive/cluster/amounts.ts'
import { declinedBy } from '#derive/cluster/declines.ts'
import { historyOf } from '#derive/history/history.ts'
import { serviceIn, serviceSince } from '#derive/history/service.ts'
import { isProcessRunning, stepAt, stepsUntil, workloadsUntil } from '#derive/history/steps.ts'
import type { Workload } from '#derive/history/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Circumstances, Trial } from '#features/whatIf/model/trial.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { sum } from 'd3'
import { isTeam, launchKeyOf, workloadsOf } from './subjects.ts'
import { hostHitBy } from './suggestion.ts'

/** Two runs differ by this much just because their offers come at other times. */
const NOISE_MS = 6000

export type Note = Readonly<
  | { kind: 'hit'; agent: string; count: number }
  | { kind: 'lacked'; count: number }
  | { kind: 'worse'; apps: readonly string[] }
  | { kind: 'starved'; team: string; rival: string }
  | { kind: 'idle'; action: number }
>

function hasLostNothing({ trace, ordinal }: TraceMoment, action: Action): boolean {
  if (action.do !== 'loseMessage' && action.do !== 'loseNext') return false
  for (let i = trace.ordinalAt((action.atMs ?? 0) - 1) + 1; i <= ordinal; i += 1)
    if (trace.typeOf(i) === 'lost' && (action.name ?? trace.nameAt(i)) === trace.nameAt(i)) return false
  return true
}

function starvedTeam(now: TraceMoment): Circumstances['starved'] {
  for (const { kind, framework: team, counts, tasks } of workloadsUntil(historyOf(now), now.ordinal)) {
    const { wanted = 0, serving = 0 } = stepAt(counts, now.ordinal) ?? {}
    if (kind !== 'job' || wanted <= serving || !tasks[0]) continue
    const size = parseAmounts(tasks[0].resources)
    const agent = agentViews(now).find(({ unused }) => MEASURES.every((name) => size[name] <= unused[name]))
    const rival = agent && declinedBy(now, agent.id)
    if (rival && rival !== team) return { team, rival }
  }
  return null
}

export function circumstancesAt(
  now: TraceMoment,
  document: ScenarioDocument,
  { target, fromMs }: Trial,
): Circumstances {
  const history = historyOf(now)
  const own = workloadsOf(now, target)
  const lackingAt = (workloads: readonly Workload[], atMs: number): number =>
    sum(serviceIn(workloads, atMs, atMs, now.ordinal), ({ wanted, serving }) => Math.max(0, wanted - serving))
  const hits = stepsUntil(history.actions, now.ordinal).flatMap(({ action, atMs, ordinal }) => {
    const agent = atMs >= fromMs ? hostHitBy(now, action) : null
    if (agent === null) return []
    const held = history
      .tasksOn(agent)
      .filter((task) => own.includes(task.workload) && isProcessRunning(task, ordinal - 1))
    return { agent, instances: new Set(held.map(launchKeyOf)).size }
  })
  const others = workloadsUntil(history, now.ordinal).flatMap((workload) => {
    if (isTeam(workload) || own.includes(workload)) return []
    const [{ downMs, shortMs }, lacking] = [serviceSince(workload, fromMs, now), lackingAt([workload], now.at)]
    return shortMs + lacking > 0 ? { id: workload.id, downMs, shortMs, lacking } : []
  })
  const refusals = refusalsOf(now.trace, document)
  const idleActions = (document.actions ?? []).flatMap((action, index) =>
    refusals.has(index) || hasLostNothing(now, action) ? index : [],
  )
  return { hits, lackedBefore: lackingAt(own, fromMs - 1), others, starved: starvedTeam(now), idleActions }
}

/** How a row's circumstances differ from those of the run itself. */
export function notesOf(row: Circumstances, own: Circumstances): readonly Note[] {
  const ownOthers = new Map(own.others.map((other) => [other.id, other]))
  const isLonger = (ms: number, before = 0): boolean => ms > (before && before + NOISE_MS)
  const worse = row.others.filter(({ id, downMs, shortMs, lacking }) => {
    const before = ownOthers.get(id)
    if (lacking !== (before?.lacking ?? 0)) return lacking > (before?.lacking ?? 0)
    return isLonger(downMs, before?.downMs) || isLonger(shortMs, before?.shortMs)
  })
  const hit = row.hits.find(({ instances }, index) => instances !== own.hits[index]?.instances)
  const idle = row.idleActions.find((index) => !own.idleActions.includes(index))
  const notes: readonly (Note | false)[] = [
    hit !== undefined && { kind: 'hit', agent: hit.agent, count: hit.instances },
    row.lackedBefore > 0 && { kind: 'lacked', count: row.lackedBefore },
    worse.length > 0 && { kind: 'worse', apps: worse.map(({ id }) => id) },
    row.starved !== null && { kind: 'starved', ...row.starved },
    idle !== undefined && { kind: 'idle', action: idle },
  ]
  return notes.filter((note) => note !== false)
}
