/**
 * The master's metrics, as far as its data contain them: gauges, and counts of the ended tasks that it stores. Source:
 * master/metrics.cpp; master.cpp, _slaves_active to _resources_percent.
 */
import { type Resources, scalarMilli } from '#model/resources.ts'
import { SCALARS } from '#model/shortages.ts'
import { sumResources } from '../../resourceText.ts'
import { agentMachineId, frameworkMachineId } from '../lookUp.ts'
import { type MasterView, allFrameworks, allTasks } from './view.ts'

const LIVE = ['STAGING', 'STARTING', 'RUNNING', 'KILLING'] as const
const ENDED = ['FINISHED', 'FAILED', 'KILLED', 'LOST', 'ERROR', 'DROPPED', 'GONE', 'GONE_BY_OPERATOR'] as const

type Metrics = Record<string, number>

/** Two gauges: `matching` counts the agents or frameworks whose state begins with `state`, `others` the rest. */
function gaugePair(matching: string, others: string, states: readonly (string | null)[], state: string): Metrics {
  const count = states.filter((one) => one?.startsWith(state)).length
  return { [`master/${matching}`]: count, [`master/${others}`]: states.length - count }
}

function agentAndFrameworkMetrics({ data, stateOf }: MasterView): Metrics {
  const agents = [...data.agents.values()].map((agent) => stateOf(agentMachineId(agent)))
  const frameworks = [...data.frameworks.values()].map((one) => stateOf(frameworkMachineId(one)))
  return {
    ...gaugePair('slaves_connected', 'slaves_disconnected', agents, 'registered.connected'),
    ...gaugePair('slaves_active', 'slaves_inactive', agents, 'registered.connected.active'),
    'master/slaves_unreachable': data.unreachable.size,
    ...gaugePair('frameworks_connected', 'frameworks_disconnected', frameworks, 'connected'),
    ...gaugePair('frameworks_active', 'frameworks_inactive', frameworks, 'connected.active'),
    'master/outstanding_offers': [...data.frameworks.values()].reduce((sum, { offerCount }) => sum + offerCount, 0),
  }
}

function taskMetrics(view: MasterView): Metrics {
  const tasks = allFrameworks(view).flatMap(allTasks)
  const metrics: Metrics = {}
  for (const name of [...LIVE, 'UNREACHABLE', ...ENDED])
    metrics[`master/tasks_${name.toLowerCase()}`] = tasks.filter(({ state }) => state === `TASK_${name}`).length
  return metrics
}

function resourceMetrics(name: string, total: Resources, used: Resources): Metrics {
  const all = scalarMilli(total, name) / 1000
  const taken = scalarMilli(used, name) / 1000
  return {
    [`master/${name}_total`]: all,
    [`master/${name}_used`]: taken,
    [`master/${name}_percent`]: all === 0 ? 0 : taken / all, // A fraction from 0 to 1, as in Mesos.
  }
}

/** `GET /metrics/snapshot`: names in alphabetical order. */
export function metricsAnswer(view: MasterView, now: number): Readonly<Metrics> {
  const agents = [...view.data.agents.values()]
  const total = sumResources(agents.map((agent) => agent.total))
  const used = sumResources(agents.flatMap((agent) => [...agent.used.values()]))
  const metrics: Metrics = {
    'master/elected': 1,
    'master/uptime_secs': (now - view.data.startedAt) / 1000,
    ...agentAndFrameworkMetrics(view),
    ...taskMetrics(view),
    ...Object.assign({}, ...SCALARS.map((name) => resourceMetrics(name, total, used))),
  }
  return Object.fromEntries(Object.entries(metrics).sort(([one], [other]) => (one < other ? -1 : 1)))
}
