/** The agents with their tasks at the end of a trial, and how the teams have split them. */
import { launchKey } from '#facts/history/census.ts'
import { agentViews, reachableAgents, sumUsage } from '#narration/cluster/agents.ts'
import { type Amounts, parseAmounts, sumAmounts } from '#narration/cluster/amounts.ts'
import { usualCount } from '#narration/contest/taskCounts.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt, serviceIn } from '#facts/history/service.ts'
import { stepAt, tasksUntil, workloadOwner, workloadsUntil } from '#facts/history/steps.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { taskPoint } from '#facts/trace/seriesIndex.ts'
import type { Blocks, Placement, Size, Trial } from '#features/whatIf/model/trial.ts'
import { taskSeries } from '#model/trace/series.ts'
import { group, least, range, rollup, sort, sum } from 'd3'
import { workloadsOf } from '#features/whatIf/facts/subjects.ts'

const MAX_AGENTS = 8
const MAX_TEAMS = 4
/** With more workloads, only the subject keeps its colour. */
const MAX_COLORED = 12
const SAMPLES = 200

interface Instance {
  readonly workload: Workload
  readonly agent: string
  readonly size: Amounts
}

/** A task that ran before the scenario began has its resources only in the master's series. */
function sizeOf({ trace }: TraceMoment, { framework, id, resources }: Task): Amounts {
  const series = resources === '' && trace.series.get(taskSeries(framework, id))
  return parseAmounts(series ? taskPoint(trace, series, 0).resources : resources)
}

function instancesAt(now: TraceMoment): readonly Instance[] {
  const placed = tasksUntil(historyOf(now), now.ordinal).filter(({ steps }) => {
    const state = stepAt(steps, now.ordinal)?.state
    return state !== 'ended' && state !== 'unreachable'
  })
  return [...group(placed, launchKey).values()].map((tasks) => {
    const { workload, agent } = tasks[0] as Task
    return { workload, agent, size: sumAmounts(tasks.map((task) => sizeOf(now, task))) }
  })
}

const cpusAndMem = ({ cpus, mem }: Size): Size => ({ cpus, mem })

/** In the order of `colored`, and then one block for all others. */
function blocksOf(instances: readonly Instance[], colored: readonly Workload[]): readonly Blocks[] {
  const blocks = colored.flatMap((workload) => {
    const own = instances.filter((one) => one.workload === workload).map(({ size }) => cpusAndMem(size))
    const toBlocks = (equal: Size[]) => ({ ...(equal[0] as Size), owner: workloadOwner(workload), count: equal.length })
    return [...rollup(own, toBlocks, (size) => JSON.stringify(size)).values()]
  })
  const others = instances.filter(({ workload }) => !colored.includes(workload)).map(({ size }) => size)
  return others.length === 0 ? blocks : [...blocks, { ...cpusAndMem(sumAmounts(others)), owner: null, count: 1 }]
}

function teamsOf(end: TraceMoment, { target, steadyFromMs }: Trial) {
  const byFramework = [...group(workloadsUntil(historyOf(end), end.ordinal), ({ framework }) => framework)]
  const shown = sort(byFramework, ([framework]) => framework !== target.framework).slice(0, MAX_TEAMS)
  return sort(shown, ([framework]) => framework).map(([framework, workloads]) => {
    const levels = serviceIn(workloads, steadyFromMs ?? end.at, end.at, end.ordinal)
    return { framework, workloads, tasks: usualCount(levels) }
  })
}

/** Short tasks come and go, so the picture is of the moment that comes closest to the usual split. */
function typicalMoment(end: TraceMoment, fromMs: number, teams: ReturnType<typeof teamsOf>): TraceMoment {
  const moments = range(SAMPLES).map((n) => {
    const at = Math.round(end.at - (n * (end.at - fromMs)) / SAMPLES)
    return { ...end, at, ordinal: Math.min(end.ordinal, end.trace.ordinalAt(at)) }
  })
  const distance = ({ ordinal }: TraceMoment): number =>
    sum(teams, ({ workloads, tasks }) => Math.abs(tasks - sum(workloads, (one) => serviceAt(one, ordinal))))
  return least(moments, distance) ?? end
}

export function placementAt(end: TraceMoment, trial: Trial): Placement {
  const teams = teamsOf(end, trial)
  const now = trial.steadyFromMs === null ? end : typicalMoment(end, trial.steadyFromMs, teams)
  const agents = reachableAgents(agentViews(now))
  const { total, unused } = sumUsage(agents)
  const byAgent = group(instancesAt(now), ({ agent }) => agent)
  const instances = agents.flatMap(({ id }) => byAgent.get(id) ?? [])
  const [all, own] = [workloadsUntil(historyOf(now), now.ordinal), workloadsOf(now, trial.target)]
  const colored = all.length > MAX_COLORED ? own : sort(all, ({ framework }) => framework)
  const box = (size: Size, inside: readonly Instance[] = []) => ({
    ...cpusAndMem(size),
    blocks: blocksOf(inside, colored),
  })
  const wanted = sum(own, ({ counts }) => stepAt(counts, now.ordinal)?.wanted)
  return {
    agentCount: agents.length,
    agents:
      agents.length > MAX_AGENTS ? [box(total, instances)] : agents.map((one) => box(one.total, byAgent.get(one.id))),
    free: cpusAndMem(unused),
    waiting: Math.max(0, wanted - instances.filter(({ workload }) => own.includes(workload)).length),
    teams: teams.map(({ framework, tasks }) => {
      const sizes = instances.filter(({ workload }) => workload.framework === framework).map(({ size }) => size)
      const used = sumAmounts(sizes)
      const share = Math.max(
        ...(['cpus', 'mem', 'disk', 'gpus'] as const).map((name) => used[name] / (total[name] || 1)),
      )
      return { framework, tasks, share: (share * tasks) / (sizes.length || 1) }
    }),
  }
}
