/** Proposes cures for launches that fail: more memory, longer timeouts, the repair of an agent. */
import { behaviorsOf } from '#derive/why/failures.ts'
import { agentsOf } from '#derive/why/rooms.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import { podBehind } from '#model/marathon/podDocument.ts'
import { expandedIds } from '#model/scenario/agent.ts'
import type { AgentDocument } from '#model/scenario/document.ts'
import { containerMs } from '../goal.ts'
import { acting, type Case, type Change, frameworkIn, type Path, setting, settings } from './case.ts'
import { anotherAgent } from './cluster.ts'
import { amountOf, containersOf } from './pod.ts'

const MINUTE_MS = 60_000
/** The registration timeout that Marathon's documentation recommends for Docker images. */
const USUAL_TIMEOUT_MS = 5 * MINUTE_MS
const MEMORY_STEP_MB = 128

/** A process that uses more memory than it may. `requestedMb`: what it asks of an offer, unless only its limit grows. */
interface Overuse {
  readonly path: Path
  readonly usedMb: number
  readonly requestedMb: number | null
}

function overuse(
  usedMb: number | null,
  requestedMb: number,
  limits: unknown,
  paths: readonly [Path, Path],
): Overuse | [] {
  const limit = (limits as { readonly mem?: unknown } | undefined)?.mem
  if (usedMb === null || usedMb === Infinity || limit === 'unlimited') return []
  if (usedMb <= (typeof limit === 'number' ? limit : requestedMb)) return []
  const [request, limitPath] = paths
  return typeof limit === 'number'
    ? { path: [...limitPath, 'mem'], usedMb, requestedMb: null }
    : { path: request, usedMb, requestedMb }
}

function overuses({ moment, place, waiter: { point, demand } }: Case): readonly Overuse[] {
  if (!place || !point || !demand) return []
  const used = behaviorsOf(moment, point).map(({ memoryMb }) => memoryMb)
  if (place.podPath)
    return containersOf(place).flatMap((container, k) => {
      const { values, path } = container
      const paths = [
        [...path, 'resources', 'mem'],
        [...path, 'resourceLimits'],
      ] as const
      return overuse(used[k] ?? null, amountOf(container, 'mem'), values['resourceLimits'], paths)
    })
  const paths = [place.pathOf('mem'), place.pathOf('resourceLimits')] as const
  return [overuse(used[0] ?? null, demand.scalars.mem / 1000, place.values['resourceLimits'], paths)].flat()
}

const withMargin = (mb: number): number => Math.ceil((mb * 1.1) / MEMORY_STEP_MB) * MEMORY_STEP_MB

/** Raises the memory above what the process uses: with a margin, else exactly, else with another agent. */
export function moreMemory(of: Case): readonly Change[] {
  const { document, waiter } = of
  const { demand } = waiter
  const found = overuses(of)
  if (!demand || found.length === 0) return []
  const raise = (round: (mb: number) => number): Change => ({
    operations: found.map(({ path, usedMb }) => setting(document, path, round(usedMb))),
    size: 1,
    does: 'moreMemory',
    facts: { mb: round(Math.max(...found.map(({ usedMb }) => usedMb))) },
  })
  const roomy = raise(withMargin)
  const addedMb = found.reduce(
    (sum, one) => sum + withMargin(one.usedMb) - (one.requestedMb ?? withMargin(one.usedMb)),
    0,
  )
  const larger = { ...demand, scalars: { ...demand.scalars, mem: demand.scalars.mem + addedMb * 1000 } }
  const all = { ...waiter, demand: larger, unmatched: waiter.wanted, serving: 0, placed: [] }
  const withAgent = anotherAgent({ ...of, waiter: all }).map((added): Change => {
    const operations = [...roomy.operations, ...added.operations]
    return { operations, size: 3, does: 'moreMemoryAndAdd', facts: roomy.facts, unless: 'moreMemory' }
  })
  return [roomy, { ...raise(Math.ceil), size: 2, unless: 'moreMemory' }, ...withAgent]
}

function agentEntries({ document }: Case): readonly (readonly [Path, AgentDocument])[] {
  return [
    ...document.agents.map((agent, k) => [['agents', k], agent] as const),
    ...(document.actions ?? []).flatMap((action, k) =>
      action.do === 'addAgent' ? [[['actions', k, 'agent'], action.agent] as const] : [],
    ),
  ]
}

/** Raises each timeout that is shorter than the pull and fetch: the agents' and Marathon's. */
export function longerTimeouts(of: Case): readonly Change[] {
  const { document, moment, waiter } = of
  const { point } = waiter
  const spec = moment.scenario.frameworks.find(({ id }) => id === waiter.framework)
  if (!point || spec?.kind !== 'marathon') return []
  const agents = agentsOf(moment)
  const longest = agents.reduce((most, agent) => Math.max(most, containerMs(point, agent)), 0)
  const ms = Math.max(USUAL_TIMEOUT_MS, Math.ceil((2 * longest) / MINUTE_MS) * MINUTE_MS)
  // The executor of a pod registers before its images are pulled.
  const isPod = podBehind(point.app) !== null
  const hasty = new Set(
    agents
      .filter((agent) => !isPod && containerMs(point, agent) >= agent.flags.executorRegistrationTimeoutMs)
      .map(({ id }) => id),
  )
  const ofAgents = agentEntries(of)
    .filter(([, { id, count }]) => hasty.has(expandedIds(id, count)[0] ?? id))
    .map(([path]) => [...path, 'flags', 'executorRegistrationTimeoutMs'])
  const ofMarathon = (['taskLaunchConfirmTimeoutMs', 'taskLaunchTimeoutMs'] as const)
    .filter((flag) => spec.flags[flag] <= longest)
    .map((flag) => ['frameworks', frameworkIn(of).index, 'flags', flag])
  const operations = settings(document, [...ofAgents, ...ofMarathon], ms)
  if (operations.length === 0) return []
  const does = ofAgents.length > 0 ? 'longerRegistration' : 'longerLaunch'
  const endsFailures = point.failures?.kind === 'register' || point.failures?.kind === 'overdue'
  return [{ operations, size: 1, does, facts: { ms, framework: waiter.framework }, endsFailures }]
}

/** Repairs the agents on which launches fail, or takes them out of service. A fault of one app is the app's own. */
export function repairLaunches(of: Case): readonly Change[] {
  const { moment, waiter } = of
  const { framework, point, kind } = waiter
  const faults = launchFaultsAt(moment.scenario.actions, moment.at).filter(({ app }) => app === undefined)
  if (!point || faults.length === 0) return []
  const soon = kind === 'marathon' ? [acting(of, { do: 'resetDelay', framework, app: point.id })] : []
  if (faults.some(({ agent }) => agent === undefined))
    return [{ operations: [acting(of, { do: 'repairLaunches' }), ...soon], size: 1, does: 'repairLaunches', facts: {} }]
  const agent = faults.find((fault) => fault.agent === point.failures?.agent)?.agent ?? faults[0]?.agent ?? ''
  return [
    {
      operations: [acting(of, { do: 'repairLaunches', agent }), ...soon],
      size: 1,
      does: 'repairAgent',
      facts: { agent },
    },
    {
      operations: [acting(of, { do: 'deactivateAgent', agent }), ...soon],
      size: 2,
      does: 'avoidAgent',
      facts: { agent },
    },
  ]
}
