/**
 * Proposes to release what an abandoned framework has left on agents: its reservations, and the tasks of its dead
 * scheduler. Each change is a JSON Patch of the scenario, with a label for the user and a cost for sorting (default 1).
 */
import { type Leftover, leftoversOf } from '#facts/why/leftovers.ts'
import { makeFitSearch } from '#facts/why/search.ts'
import type { FixFacts } from '#model/fixes.ts'
import { splitByReservation } from '#model/reservations.ts'
import { formatResources, type Resources, withRole } from '#model/resources.ts'
import { addActionOp, type WaitProblem, type Change, makeChange } from './change.ts'

/** Time for the tasks of a removed framework to end, after which their reservations can be released. */
const TEARDOWN_MS = 10_000
const MAX_AGENTS = 10

const hasVolumes = (resources: Resources): boolean => resources.some(({ volume }) => volume !== undefined)

/** Marks a change that destroys data, so that its label says so. */
function dataLossFacts(leftovers: readonly Leftover[]): FixFacts {
  return leftovers.some(({ reserved }) => hasVolumes(reserved)) ? { how: 'volumes' } : {}
}

function unreserveOps(problem: WaitProblem, leftovers: readonly Leftover[], afterMs = 0) {
  const actions = leftovers.flatMap(({ agent, reserved }) =>
    splitByReservation(reserved).map(({ role, labels = {}, amounts }) => ({
      do: 'unreserve',
      agent,
      role,
      resources: formatResources(withRole(amounts, '*')),
      ...(Object.keys(labels).length > 0 ? { labels } : {}),
      ...(hasVolumes(amounts) ? { destroyVolumes: true } : {}),
    })),
  )
  return actions.map((action) => addActionOp(problem, action, afterMs))
}

export function releaseLeftovers(problem: WaitProblem): readonly Change[] {
  const { moment, workload, explanation } = problem
  const hasLeftovers = explanation.facts.leftOn !== undefined
  if (!workload.demand || !hasLeftovers) return []
  const leftovers = leftoversOf(makeFitSearch(moment, workload, workload.demand))
  const agentCount = Math.min(workload.awaitingOfferCount, MAX_AGENTS)
  // Prefer the agents on which unreserving is enough, because no task has to end there.
  const withoutTasks = leftovers.filter(({ frameworks }) => frameworks.length === 0).slice(0, agentCount)
  if (withoutTasks.length > 0) {
    const role = [...new Set(withoutTasks.flatMap(({ reserved }) => reserved.map((entry) => entry.role)))].join(', ')
    return [makeChange(unreserveOps(problem, withoutTasks), 'unreserve', { role, ...dataLossFacts(withoutTasks) })]
  }
  // Otherwise tear down the abandoned frameworks, and unreserve once their tasks have ended.
  const withTasks = leftovers.slice(0, agentCount)
  const frameworks = [...new Set(withTasks.flatMap((leftover) => leftover.frameworks))]
  const teardowns = frameworks.map((framework) => addActionOp(problem, { do: 'teardown', framework }))
  const operations = [...teardowns, ...unreserveOps(problem, withTasks, TEARDOWN_MS)]
  const facts = { framework: frameworks.join(', '), ...dataLossFacts(withTasks) }
  return [makeChange(operations, 'removeAbandoned', facts, { cost: 2 })]
}
