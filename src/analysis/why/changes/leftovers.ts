/** Proposes to release what a service has left behind: its reservations, and the tasks of its dead scheduler. */
import { type Leftover, leftoversOf } from '#derive/why/leftovers.ts'
import { makeFitSearch } from '#derive/why/search.ts'
import { splitByReservation } from '#model/reservations.ts'
import { formatResources, type Resources, withRole } from '#model/resources.ts'
import { addActionOp, type WaitProblem, type Change, makeChange } from './case.ts'

/** Time for the tasks of a removed framework to end, after which their reservations can be released. */
const TEARDOWN_MS = 10_000
const MAX_AGENTS = 10

const hasVolumes = (resources: Resources): boolean => resources.some(({ volume }) => volume !== undefined)

/** Marks a change that destroys data, so that its label says so. */
function lossOf(leftovers: readonly Leftover[]): Change['facts'] {
  return leftovers.some(({ reserved }) => hasVolumes(reserved)) ? { how: 'volumes' } : {}
}

function unreserving(problem: WaitProblem, leftovers: readonly Leftover[], afterMs: number): Change['operations'] {
  const atMs = Math.ceil(problem.moment.at) + afterMs
  return leftovers.flatMap(({ agent, reserved }) =>
    splitByReservation(reserved).map(({ role, labels = {}, amounts }) =>
      addActionOp(problem, {
        do: 'unreserve',
        agent,
        role,
        resources: formatResources(withRole(amounts, '*')),
        ...(Object.keys(labels).length > 0 ? { labels } : {}),
        ...(hasVolumes(amounts) ? { destroyVolumes: true } : {}),
        atMs,
      }),
    ),
  )
}

export function releaseLeftovers(problem: WaitProblem): readonly Change[] {
  const { moment, pending, explanation } = problem
  if (!pending.demand || explanation.facts['leftOn'] === undefined) return []
  const all = leftoversOf(makeFitSearch(moment, pending, pending.demand))
  const count = Math.min(pending.unmatched, MAX_AGENTS)
  const idle = all.filter(({ frameworks }) => frameworks.length === 0).slice(0, count)
  if (idle.length > 0) {
    const role = [...new Set(idle.flatMap(({ reserved }) => reserved.map((entry) => entry.role)))].join(', ')
    return [makeChange(unreserving(problem, idle, 0), 'unreserve', { role, ...lossOf(idle) })]
  }
  const used = all.slice(0, count)
  const frameworks = [...new Set(used.flatMap((one) => one.frameworks))]
  const teardowns = frameworks.map((framework) => addActionOp(problem, { do: 'teardown', framework }))
  const operations = [...teardowns, ...unreserving(problem, used, TEARDOWN_MS)]
  return [makeChange(operations, 'removeAbandoned', { framework: frameworks.join(', '), ...lossOf(used) }, 2)]
}
