/** Makes the two frameworks of "Let two teams compete": one bound by CPUs, one by memory, sized for the free room. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { max, sum } from 'd3'
import { unusedName, withLateFramework } from '#facts/additions/additions.ts'
import { agentViews } from '../cluster/agents.ts'
import type { Amounts } from '../cluster/amounts.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

const TASK_CPUS = [64, 32, 16, 8, 4, 2, 1, 0.5, 0.25, 0.1]
/** A task's memory, relative to what the cluster has for as many CPUs. */
const MEMORY_FACTOR = { builds: 0.25, reports: 1.5 }
/** Mesos offers no less. */
const MIN_MEM = 32
/** With room for fewer tasks, a weight would have too few to move. */
const MIN_SLOTS = { builds: 8, reports: 4 }
const QUEUE_LENGTH = 1000
/** Long enough for the first split, and for a weight and a quota after it. */
const MIN_RUN_MS = 240_000

type Size = Pick<Amounts, 'cpus' | 'mem'>

/** The largest tasks of which enough fit. Both teams' have the same CPUs, so that either can take the other's place. */
export function teamSizes(moment: TraceMoment) {
  const agents = agentViews(moment).filter(({ status }) => status === 'active')
  const memPerCpu = sum(agents, ({ total }) => total.mem) / sum(agents, ({ total }) => total.cpus)
  const slotsFor = (size: Size): number[] =>
    agents.map(({ unused, reservedFor }) => {
      const fitting = (name: keyof Size) => (unused[name] - sum(reservedFor, ([, kept]) => kept[name])) / size[name]
      return Math.floor(Math.min(fitting('cpus'), fitting('mem')))
    })
  for (const cpus of TASK_CPUS) {
    const sizeOf = (factor: number): Size => ({ cpus, mem: Math.max(MIN_MEM, Math.round(cpus * memPerCpu * factor)) })
    const [builds, reports] = [sizeOf(MEMORY_FACTOR.builds), sizeOf(MEMORY_FACTOR.reports)]
    const slots = slotsFor(builds)
    if (sum(slots) >= MIN_SLOTS.builds && sum(slotsFor(reports)) >= MIN_SLOTS.reports)
      return { builds, reports, slotsPerAgent: max(slots) ?? 1 }
  }
  return null
}

/** Adds the teams 1 ms after the moment. Null if the cluster has no room for a contest. */
export function withTeams(document: ScenarioDocument, moment: TraceMoment): ScenarioDocument | null {
  const sizes = teamSizes(moment)
  if (!sizes) return null
  const { scenario } = moment
  const startAtMs = Math.floor(moment.at) + 1
  const roundMs = scenario.master.allocationIntervalMs
  // An agent gets one task in a round, so tasks must last more rounds than it has room for. They end just before a
  // round, which keeps the cluster full.
  const rounds = Math.max(11, Math.ceil(1.5 * sizes.slotsPerAgent))
  const team = (name: 'builds' | 'reports', task: string, runRounds: number) => {
    const id = unusedName(scenario, name)
    const runMs = Math.round((runRounds - 0.3) * roundMs)
    const tasks = [{ id: task, count: QUEUE_LENGTH, ...sizes[name], runMs, perOffer: 1 }]
    // The filter passes an offer that one team cannot use on to the other.
    return { id, kind: 'batch', role: id, startAtMs, refuseMs: roundMs, suppressWhenIdle: true, tasks } as const
  }
  const withBuilds = withLateFramework(document, team('builds', 'build', rounds), MIN_RUN_MS)
  return withLateFramework(withBuilds, team('reports', 'report', rounds + 2))
}
