/** Compares the cause of a wait, and its facts, with the simulator's own state. */
import type { Why, WhyFacts } from '#model/questions.ts'
import { resourcesOf, scalarMilli, toMilli } from '#model/resources.ts'
import { shortResource } from '#model/shortages.ts'
import { type AgentData, executorsOf } from '#sim/components/agent/data.ts'
import type { MarathonData } from '#sim/components/marathon/data.ts'
import type { RunSpec } from '#sim/components/marathon/store.ts'
import type { AgentRecord, MasterData } from '#sim/components/master/data.ts'
import type { WorldView } from '#sim/kernel/definition.ts'

interface World {
  readonly view: WorldView
  readonly cuts: ReadonlySet<string>
  readonly spec: RunSpec
}

const isCut = ({ cuts }: World, id: string): boolean => cuts.has(`${id}>master`) || cuts.has(`master>${id}`)
const masterOf = ({ view }: World) => view.dataOf('master') as MasterData
const marathonOf = ({ view }: World) => view.dataOf('marathon') as MarathonData

function isUsable(world: World, id: string): boolean {
  const state = world.view.stateOf(`master/agent:${masterOf(world).agentAt.get(id)?.key}`)
  return state === 'registered.connected.active' && world.view.stateOf(id) !== null && !isCut(world, id)
}

function usableAgents(world: World): readonly AgentRecord[] {
  return [...masterOf(world).agentAt.values()].filter(({ name }) => isUsable(world, name))
}

function freeOn({ total, used }: AgentRecord, resource: string): number {
  return [...used.values()].reduce((free, part) => free - scalarMilli(part, resource), scalarMilli(total, resource))
}

/** For an agent that a restarted master does not know yet. */
function freeByOwnData({ view }: World, agent: string, resource: string): number | null {
  const data = view.dataOf(agent) as AgentData | null
  if (!data) return null
  const held = [...executorsOf(data)].flatMap(({ info, generated, queued, launched }) => [
    ...(generated ? [] : [info]),
    ...queued.values(),
    ...launched.values(),
  ])
  const amountIn = ({ resources }: { resources: string }): number => scalarMilli(resourcesOf(resources), resource)
  return held.reduce((free, one) => free - amountIn(one), amountIn(data.info))
}

function hasRoom(world: World, id = ''): boolean {
  const { cpus, mem } = world.spec.app
  const agent = masterOf(world).agentAt.get(id)
  return agent !== undefined && freeOn(agent, 'cpus') >= toMilli(cpus) && freeOn(agent, 'mem') >= toMilli(mem)
}

function instancesOf(world: World) {
  return [...(marathonOf(world).byApp.get(world.spec.app.id)?.values() ?? [])]
}

function instancesOn(world: World, agent = '') {
  return instancesOf(world).filter(({ task }) => task?.placement.agent === agent)
}

/** The apps of the generated runs have no other constraint than `hostname:UNIQUE`. */
function isExcluded(world: World, agent?: string): boolean {
  return world.spec.app.constraints.length > 0 && instancesOn(world, agent).length > 0
}

function fitsNowhere(world: World): boolean {
  return usableAgents(world).every(({ name }) => !hasRoom(world, name) || isExcluded(world, name))
}

function isShort(world: World, why: Why, { agent = '', offered, near, oldOn }: WhyFacts): boolean {
  const resource = shortResource(near ?? why)
  if (oldOn !== undefined && instancesOn(world, oldOn).length === 0) return false
  if (resource === undefined) return fitsNowhere(world)
  const named = masterOf(world).agentAt.get(agent)
  const free = named ? freeOn(named, resource) : freeByOwnData(world, agent, resource)
  // Nobody has data of an agent that has crashed before the master's restart.
  if (free === null) return fitsNowhere(world)
  if (free !== toMilli(Number(offered))) return false
  // Without `near`, the sentence says that no agent has more.
  const isMost = usableAgents(world).every((one) => freeOn(one, resource) <= free)
  return fitsNowhere(world) && (near !== undefined || isMost)
}

const isAlive = ({ view }: World, task = ''): boolean => view.stateOf(`task:${task}`) === 'running'

/** Whether an instance that has not passed a check is rightly said to run, to have ended, or to be out of reach. */
function isTrueCheck(world: World, { agent = '', task, check }: WhyFacts): boolean {
  return check === 'cutOff' ? !isUsable(world, agent) : isAlive(world, task) === (check !== 'ended')
}

const CLAIMS: Partial<Record<Why, (world: World, facts: WhyFacts) => boolean>> = {
  SchedulerGone: ({ view }, { how }) => how === 'removed' || view.stateOf('marathon') === null,
  MasterGone: ({ view }) => view.stateOf('master') !== 'leading',
  MasterUnreachable: ({ cuts }, { how, direction }) => {
    const [toMaster, fromMaster] = [cuts.has('marathon>master'), cuts.has('master>marathon')]
    if (how !== 'cut') return !toMaster && !fromMaster
    return toMaster === (direction !== 'fromMaster') && fromMaster === (direction !== 'toMaster')
  },
  // Marathon may forget a delay that is over.
  Backoff: (world, { how }) =>
    [...marathonOf(world).delays.values()].some(({ app }) => app === world.spec.app.id) ||
    (how === 'over' && instancesOf(world).some(({ condition }) => condition !== 'Running')),
  Filtered: (world, { agent = '' }) => isUsable(world, agent) && hasRoom(world, agent),
  AgentsUnavailable: (world, { agent = '' }) => !isUsable(world, agent) && fitsNowhere(world),
  UnfulfilledConstraint: (world, { agent, unreachable }) =>
    fitsNowhere(world) &&
    (isUsable(world, agent ?? '') || usableAgents(world).length === 0) &&
    isExcluded(world, agent) &&
    (unreachable === undefined || !isUsable(world, unreachable)),
  InsufficientCpus: (world, facts) => isShort(world, 'InsufficientCpus', facts),
  InsufficientMemory: (world, facts) => isShort(world, 'InsufficientMemory', facts),
  Unhealthy: (world, facts) =>
    instancesOn(world, facts.agent).some(({ healthy }) => healthy !== true) && isTrueCheck(world, facts),
  NotReady: isTrueCheck,
  Unreachable: (world, { agent = '', how, task }) => {
    if (how === 'missed') return !isAlive(world, task)
    return !isUsable(world, agent) || instancesOn(world, agent).some(({ lostSince }) => lostSince !== null)
  },
  OldVersion: (world) => {
    const { store } = marathonOf(world)
    return (
      !store.locks.has(world.spec.app.id) &&
      instancesOf(world).some(({ spec }) => spec.configVersion !== world.spec.configVersion)
    )
  },
  NoOffers: (world, { agent, how }) => {
    if (how === 'unscheduled') return instancesOf(world).every(({ condition }) => condition !== 'Scheduled')
    if (agent === undefined) return usableAgents(world).length === 0
    return how === 'returning' ? !isUsable(world, agent) : hasRoom(world, agent)
  },
}

/** `spec`: the waiting app. A cause that is not listed above holds. */
export function isTrueCause(world: World, why: Why, facts: WhyFacts): boolean {
  return CLAIMS[why]?.(world, facts) ?? true
}
