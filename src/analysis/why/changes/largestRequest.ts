/**
 * Finds the largest request with which all instances of an app have room. If three instances ask for 6 CPUs, and the
 * agents have 4, 4 and 3 free, that is 3 CPUs; with 4, one instance would be missing. Amounts are in thousandths.
 */
import { partitionPoint } from '#base/search.ts'
import { instancesPerAgent } from '#facts/why/newAgent.ts'
import { MAX_LISTED_AGENTS } from '#facts/why/nearest.ts'
import type { AgentCapacity } from '#model/explanation.ts'
import { formatMilli, quantities, resourcesOf } from '#model/resources.ts'
import { SCALARS, type ScalarName } from '#model/shortages.ts'
import type { WaitProblem } from './change.ts'

/** Requests are rounded down to a tenth of a CPU, or to whole units. */
const STEP_MILLI: Readonly<Record<ScalarName, number>> = { cpus: 100, gpus: 1000, mem: 1000, disk: 1000 }

/** The request as a text such as `cpus:3;mem:128`. `shortAgents` lack nothing but scalars. Null if there is none. */
export function largestRequestForAll(problem: WaitProblem, shortAgents: readonly AgentCapacity[]): string | null {
  const { workload, explanation } = problem
  const { demand, wanted, placed, appState } = workload
  // The list of agents is complete only in a small cluster, and a trial run may list no instances.
  const isComplete = explanation.agents.length < MAX_LISTED_AGENTS && appState?.tasksOmitted === 0
  if (!demand || !isComplete || wanted < 2) return null
  const staying = placed.filter(({ isOutgoing, stage }) => !isOutgoing && stage !== 'lost')
  const perAgent = instancesPerAgent({ demand, missing: wanted })
  // The instances that run already will ask for less too, so what they use counts as free.
  const rooms = explanation.agents.flatMap((agent) => {
    const own = staying.filter((instance) => instance.agent === agent.agent).length
    const free = quantities(resourcesOf(agent.free).filter(({ source }) => source === undefined))
    const isUsable = shortAgents.includes(agent) || (own > 0 && agent.standing === 'active')
    return isUsable ? [(name: ScalarName) => (free.get(name) ?? 0) + own * demand.scalars[name]] : []
  })
  const holdsAll = (request: Readonly<Record<ScalarName, number>>): boolean => {
    const needed = SCALARS.filter((name) => request[name] > 0)
    const counts = rooms.map((room) =>
      Math.min(perAgent, ...needed.map((name) => Math.floor(room(name) / request[name]))),
    )
    return counts.reduce((sum, count) => sum + count, 0) >= wanted
  }
  // Each resource gets the most that is left beside those before it, in the order of `SCALARS`.
  const request = { cpus: 0, mem: 0, disk: 0, gpus: 0 }
  for (const name of SCALARS) {
    const [asked, step] = [demand.scalars[name], STEP_MILLI[name]]
    const holdsAllWith = (milli: number): boolean => holdsAll({ ...request, [name]: milli })
    const steps = partitionPoint(0, Math.floor(asked / step), (count) => holdsAllWith((count + 1) * step))
    request[name] = holdsAllWith(asked) ? asked : steps * step
  }
  return SCALARS.map((name) => `${name}:${formatMilli(request[name])}`).join(';')
}
