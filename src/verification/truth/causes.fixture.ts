/** What each cause of a wait claims, with its facts, checked against the simulator's own state. */
import { windowValues } from '#base/window.ts'
import type { AgentAvailability, WhyFacts } from '#model/whyFacts.ts'
import type { Why } from '#model/explanation.ts'
import { resourcesOf, scalarMilli, toMilli } from '#model/resources.ts'
import { insufficientResource } from '#model/shortages.ts'
import type { NoMatchReason } from '#model/trace/series.ts'
import { type AgentData, executorMachineId, executorsOf } from '#sim/components/agent/data.ts'
import type { AllocatorData } from '#sim/components/allocator/data.ts'
import { batchSize } from '#sim/components/batch/data.ts'
import { delayedUntil } from '#sim/components/marathon/backoff.ts'
import { isLive, isScheduled } from '#sim/components/marathon/conditions.ts'
import { isAlive, type World } from './world.fixture.ts'

type Claim = (world: World, facts: WhyFacts) => boolean

/** Causes that no generated run has, with the reason. */
export const NEVER = {
  AgentCapability: 'simulated agents have all the capabilities that the allocator checks',
  Incapable: 'simulated agents have no revocable resources',
  AgentMaintenance: 'an agent that Marathon avoids is told as AgentsUnavailable',
} as const satisfies Partial<Record<Why, string>>

const amount = (text = ''): number => toMilli(Number(text))
const recordOf = ({ master }: World, agent = '') => master.agentsByName.get(agent)
const instanceWith = ({ instances }: World, task?: string) => instances.find((one) => one.task?.id === task)

/** No agent fits, and the scheduler would give this reason on the named one. */
function isDeclined(world: World, reason: NoMatchReason, { agent }: WhyFacts): boolean {
  const record = recordOf(world, agent)
  const reasons = record && world.reasonsOn(record)
  // Marathon looks at ports only if all else fits, and BCS and batch frameworks give no reasons for resources.
  const isGiven =
    reasons?.some((one) => one.reason === reason || reason === 'InsufficientPorts') || reasons?.length === 0
  return world.fitsNowhere && (record === undefined ? !world.isReachable(agent) : isGiven)
}

/** Each usable agent lacks one of the resources that are named together, or fails the constraint. */
function isShortOfAll(world: World, { together, constraint }: WhyFacts): boolean {
  const needs = resourcesOf(together?.replace(/;?ports/, '') ?? '')
  return world.agents.every((agent) => {
    const reasons = world.reasonsOn(agent)?.map(({ reason }) => reason)
    const isRuledOut =
      reasons?.includes(constraint ? 'UnfulfilledConstraint' : 'UnfulfilledRole') ||
      reasons?.includes('DeclinedScarceResources')
    const lacks =
      needs.some(({ name, milli }) =>
        name === 'mount' || name === 'path' ? reasons?.includes('InsufficientDisk') : world.freeOn(agent, name) < milli,
      ) ||
      (together?.includes('ports') === true && reasons !== undefined)
    const isAbroad = reasons?.length === 0 && world.marathon !== null
    return (
      !world.isUsable(agent.name) ||
      lacks ||
      isRuledOut === true ||
      isAbroad ||
      (reasons?.includes('NoCorrespondingReservationFound') ?? false)
    )
  })
}

function isShort(world: World, resource: string, facts: WhyFacts): boolean {
  const { agent, offered, near, together, withheld, disk, oldOn } = facts
  if (!world.fitsNowhere || (oldOn && !world.instances.some(({ task }) => task?.placement.agent === oldOn)))
    return false
  const named = recordOf(world, agent)
  const compared = near === undefined ? resource : insufficientResource(near)
  if (named && compared && !disk && world.freeOn(named, compared) !== amount(offered)) return false
  if (together ?? near) return together !== undefined && isShortOfAll(world, facts)
  if (disk) return true
  // Unless an agent is named that withholds more, the sentence is about every agent and every role.
  return world.agents.every((one) =>
    withheld
      ? !world.isUsable(one.name) || world.freeOn(one, resource) <= amount(offered)
      : scalarMilli(
          world.unusedOn(one).filter(({ source }) => !source),
          resource,
        ) <= amount(offered),
  )
}

const STANDINGS: Readonly<Record<AgentAvailability, (world: World, agent: string, facts: WhyFacts) => boolean>> = {
  active: () => false,
  deactivated: (world, agent) => world.masterState(agent).endsWith('deactivated'),
  draining: (world, agent) => world.masterState(agent).includes('drain'),
  down: ({ view }, agent) =>
    view.stateOf(agent) === null ||
    view.scenario.actions.some((one) => one.do === 'startMaintenance' && one.agent === agent),
  unreachable: (world, agent) => !world.isReachable(agent),
  unlisted: ({ view }, agent) => view.scenario.master.whitelist?.includes(agent) === false,
  ignored: (world, agent) => Boolean(world.specOf(agent)?.domain) && !recordOf(world, agent),
  avoided: (world, agent) => world.bcs?.lostAt.has(agent) === true,
  maintenance: (world, agent, { how, fromMs, untilMs = Infinity }) => {
    const [startMs = NaN, endMs] = world.windowOf(agent) ?? []
    return (
      world.avoids(agent) &&
      fromMs === startMs &&
      untilMs === endMs &&
      (how === 'volume' || (how === 'soon') === startMs > world.now)
    )
  },
}

const isBoundTo = ({ waiting }: World, agent?: string): boolean =>
  waiting.some(({ reservation }) => reservation?.agent === agent)

/** Whether an instance that has not passed a check is rightly said to run, to have ended, or to be out of reach. */
function isTrueCheck(world: World, { agent, task, check }: WhyFacts): boolean {
  return check === 'cutOff' ? !world.isReachable(agent) : isAlive(world.view, task) === (check !== 'ended')
}

function isUnreachable(world: World, { agent = '', how, task, untilMs = 0 }: WhyFacts): boolean {
  const { unreachableSinceMs = null, reservation, spec } = instanceWith(world, task) ?? {}
  const strategy = spec?.app.unreachableStrategy
  const isGivenUp =
    [...world.master.unreachable.keys(), ...world.master.gone].some(
      (id) => world.master.agentNames.get(id) === agent,
    ) && !recordOf(world, agent)
  if (how === 'missed') return !isAlive(world.view, task)
  // A restarted master has no record of an agent for which it is still waiting.
  const isAwaited = [...world.master.recovered.values()].some(({ name }) => name === agent)
  if (how === 'unreported' || how === 'justLost')
    return !world.isReachable(agent) && !isAwaited && !recordOf(world, agent) && unreachableSinceMs === null
  if (how === 'poweredOff' && isAlive(world.view, task)) return false
  if (how === undefined || how === 'launching' || how === 'poweredOff')
    return !world.isReachable(agent) && !isGivenUp && unreachableSinceMs === null
  if (how === 'lost') return world.marathon === null
  if (unreachableSinceMs === null || strategy === undefined) return false
  if (strategy === 'disabled') return how === (reservation ? 'volume' : 'forever')
  const ends = [strategy.inactiveAfterSeconds, strategy.expungeAfterSeconds].map(
    (seconds) => unreachableSinceMs + seconds * 1000,
  )
  return ends.includes(untilMs) && (how === 'overdue') === untilMs <= world.now
}

/** The states of the executors on an agent that have a task. */
export function executorStates({ view }: World, { agent = '', task = '' }: WhyFacts): readonly string[] {
  const data = view.dataOf(agent) as AgentData | null
  const own = [...(data ? executorsOf(data) : [])].filter(
    ({ queued, launched }) => queued.has(task) || launched.has(task),
  )
  return own.map(({ key }) => view.stateOf(executorMachineId(key, agent)) ?? '')
}

const stateInDaemon = ({ view }: World, { agent, task }: WhyFacts): string =>
  view.stateOf(`daemon:${agent}/process:${task}`) ?? ''

/** The scheduler has launched the whole job, and the master has never had one of its tasks on this agent. */
function hasLostAccept({ batch, workload, registration, now }: World, agent?: string): boolean {
  if (!batch) return false
  const { batches, tasks } = batch.store
  const job = batches.filter(({ spec }) => spec.id === workload.id && spec.atMs <= now)
  return (
    job.every(({ spec, next }) => next === batchSize(spec)) &&
    [...tasks].some(([id, task]) => task.agent === agent && registration?.tasks.has(id) !== true)
  )
}

const CLAIMS: Readonly<Record<Exclude<Why, keyof typeof NEVER>, Claim>> = {
  NotDeployed: ({ marathon, workload }) => marathon?.store.apps.has(workload.id) !== true,
  SchedulerGone: (world, { how }) =>
    how === 'removed'
      ? !world.master?.frameworks || world.registration === undefined
      : world.view.stateOf(world.scheduler) === null,
  MasterGone: ({ view }) => view.stateOf('master') !== 'leading',
  MasterUnreachable: ({ cuts, workload: { framework } }, { how, direction }) => {
    const [toMaster, fromMaster] = [cuts.has(`${framework}>master`), cuts.has(`master>${framework}`)]
    if (how !== 'cut') return !toMaster && !fromMaster
    return toMaster === (direction !== 'fromMaster') && fromMaster === (direction !== 'toMaster')
  },
  DeploymentWaits: ({ marathon, workload }, { app }) => {
    const acting = [...(marathon?.progress.values() ?? [])].flatMap(({ unfinishedApps }) => [...unfinishedApps])
    return marathon?.store.locks.has(workload.id) === true && (!app || acting.includes(app))
  },
  NotRescheduled: ({ bcs, workload, groups }, { how, agent, state, maxtimes = 0 }) => {
    const app = bcs?.store.apps.get(workload.id)
    if (how === 'gaveUp') return app?.gaveUp === true
    const left = groups.filter((group) => group.agent === agent && group.status === state && !group.replaced)
    const policy = app?.spec.restartPolicy.policy
    const isCovered =
      policy === 'Always' ? state !== 'killed' && state !== 'error' : policy === 'OnFailure' && state === 'fail'
    return left.some((group) => (how === 'maxtimes' ? isCovered && group.rescheduleCount === maxtimes : !isCovered))
  },
  Backoff: ({ marathon, bcs, instances, now }, { how, untilMs = 0 }) => {
    if ((how === 'over') !== untilMs <= now) return false
    if (bcs)
      return [...bcs.store.transactions.values()].some(({ createdAt, delayMs }) => createdAt + delayMs === untilMs)
    // Marathon may forget a delay that is over.
    return instances.some(
      (one) => marathon && isScheduled(one) && (how === 'over' || delayedUntil(marathon, one.spec) === untilMs),
    )
  },
  LaunchTokens: ({ marathon }) => marathon !== null && marathon.launchTokens <= 0,
  OffersSuppressed: ({ registration, role }) => registration?.suppressed.includes(role) === true,
  HeldByOthers: (world, { agent, framework = '', how }) => {
    const { offer, furtherOffers } = recordOf(world, agent) ?? {}
    const isHeld = [offer, ...(furtherOffers ?? [])].some(
      (one) => one && framework.split(', ').includes(one.framework.name),
    )
    return world.isUsable(agent) && world.fitsOn(agent) && (isHeld || how === 'passed')
  },
  Filtered: (world, { agent }) => {
    const filters = (world.view.dataOf('allocator') as AllocatorData).filters.get(world.registration?.id ?? '')
    return (
      world.isUsable(agent) &&
      world.fitsOn(agent) &&
      filters !== undefined &&
      windowValues(filters).some((one) => one.agent === agent)
    )
  },
  AgentsUnavailable: (world, facts) => {
    const { agent = '', standing = 'active', how, together } = facts
    const isTrueRest = how === 'volume' ? isBoundTo(world, agent) : together === undefined || isShortOfAll(world, facts)
    const hasRoom = !recordOf(world, agent) || world.fitsOn(agent) || how === 'volume'
    return STANDINGS[standing](world, agent, facts) && hasRoom && world.fitsNowhere && isTrueRest
  },
  OtherRole: (world, { agent, others = '' }) => {
    const record = recordOf(world, agent)
    return (
      world.fitsNowhere &&
      record !== undefined &&
      world.unusedOn(record).some(({ role }) => others.split(', ').includes(role))
    )
  },
  ClusterFull: (world, facts) => world.batch !== null && isShort(world, facts.resource ?? '', facts),
  QuotaLimit: (world, { role, resource, limit, used, needed, allowed = 0 }) =>
    role === world.role &&
    world.quota(role, 'limits', resource) === amount(limit) &&
    amount(used) + (allowed + 1) * amount(needed) > amount(limit),
  Headroom: (world, { others = '', resource = '', kept, needed }) => {
    const spare = world.agents.reduce(
      (sum, one) =>
        sum +
        scalarMilli(
          world.unusedOn(one).filter(({ role }) => role === '*'),
          resource,
        ),
      0,
    )
    const offers = world.agents.flatMap(({ offer, furtherOffers }) => [offer ?? [], furtherOffers ?? []].flat())
    const held = offers.reduce(
      (sum, one) => sum + (one.framework === world.registration ? 0 : scalarMilli(one.resources, resource)),
      0,
    )
    const unmet = (role: string): number =>
      Math.max(0, world.quota(role, 'guarantees', resource) - world.consumedBy(role, resource))
    return (
      others.split(', ').reduce((sum, role) => sum + unmet(role), 0) === amount(kept) &&
      spare - held - amount(kept) < amount(needed)
    )
  },
  Gpus: (world, { agent }) =>
    scalarMilli(recordOf(world, agent)?.total ?? [], 'gpus') > 0 &&
    !JSON.stringify(world.registration?.info).includes('GPU_RESOURCES'),
  Region: (world, { agent, region }) =>
    recordOf(world, agent)?.domain?.region === region && region !== world.view.scenario.master.domain?.region,
  OfferConstraints: ({ registration }) => Object.keys(registration?.constraints ?? {}).length > 0,
  MinAllocatable: (world, { agent }) => {
    const record = recordOf(world, agent)
    const isBelow = (least: string): boolean =>
      resourcesOf(least).some(({ name, milli }) => record && scalarMilli(world.openOn(record), name) < milli)
    const isPartlyOffered = Boolean(record?.offer)
    return isPartlyOffered || world.view.scenario.master.minAllocatableResources.every(isBelow)
  },
  UnfulfilledRole: (world, facts) => isDeclined(world, 'UnfulfilledRole', facts),
  UnfulfilledConstraint: (world, facts) =>
    isDeclined(world, 'UnfulfilledConstraint', facts) &&
    (facts.how === 'volume') === isBoundTo(world, facts.agent) &&
    (facts.unreachable === undefined || !world.isReachable(facts.unreachable)),
  NoCorrespondingReservationFound: (world, { agent }) =>
    world.instances.some((one) => isScheduled(one) && one.reservation?.agent === agent) && !world.fitsOn(agent),
  InsufficientCpus: (world, facts) => isShort(world, 'cpus', facts),
  InsufficientMemory: (world, facts) => isShort(world, 'mem', facts),
  InsufficientDisk: (world, facts) => isShort(world, 'disk', facts),
  InsufficientGpus: (world, facts) => isShort(world, 'gpus', facts),
  InsufficientPorts: (world, facts) =>
    isDeclined(world, 'InsufficientPorts', facts) && (!facts.together || isShortOfAll(world, facts)),
  DeclinedScarceResources: (world, facts) => isDeclined(world, 'DeclinedScarceResources', facts),
  Pulling: (world, facts) =>
    !isAlive(world.view, facts.task) &&
    [...executorStates(world, facts), stateInDaemon(world, facts)].some((state) =>
      /pulling|fetching|download|unpack/.test(state),
    ),
  Starting: (world, { agent, task, how }) =>
    how === 'restarts' ||
    ((how !== 'daemonDown' || world.view.stateOf(`daemon:${agent}`) === null) &&
      (how === 'daemonLost') === (stateInDaemon(world, { agent, task }) === 'staging.lost') &&
      (how !== 'unheard' || executorStates(world, { agent, task }).length === 0) &&
      (how !== 'idle' || (executorStates(world, { agent, task }).includes('running') && !isAlive(world.view, task))) &&
      (world.marathon
        ? /^(?:Provisioned|Staging|Starting)$/.test(instanceWith(world, task)?.condition ?? '')
        : world.registration?.tasks.get(task ?? '')?.state !== 'TASK_RUNNING' || world.bcs !== null)),
  Unhealthy: (world, facts) => instanceWith(world, facts.task)?.healthy !== true && isTrueCheck(world, facts),
  NotReady: (world, facts) => world.marathon?.readyTasks.has(facts.task ?? '') === false && isTrueCheck(world, facts),
  Unreachable: isUnreachable,
  KillUnanswered: (world, { task, how }) => {
    const instance = instanceWith(world, task)
    if (!world.marathon) return world.groups.some(({ status }) => status === 'killing')
    return (
      instance !== undefined &&
      isLive(instance) &&
      (how !== 'stuck' || world.marathon.store.locks.has(world.workload.id))
    )
  },
  OldVersion: ({ marathon, workload: { id }, instances }, { how }) =>
    marathon?.store.locks.has(id) === (how !== undefined) &&
    // A stalled upgrade has neither queued an instance, nor told one to stop.
    (how === undefined || instances.every((one) => !isScheduled(one) && (one.goal === 'Running' || !isLive(one)))) &&
    instances.some(({ spec }) => spec.configVersion !== marathon.store.apps.get(id)?.configVersion),
  NoOffers: (world, { agent, how }) => {
    if (how === 'unscheduled') return world.bcs === null && !world.instances.some(isScheduled)
    if (how === 'cancelled')
      return !world.marathon.store.locks.has(world.workload.id) && !world.instances.some(isScheduled)
    if (how === 'acceptLost') return hasLostAccept(world, agent)
    const { master, frameworks } = world.view.scenario
    const callbackMs = frameworks.find(({ id }) => id === world.workload.framework)?.callbackMs ?? 0
    if (how === 'expires') return callbackMs >= (master.offerTimeoutMs ?? Infinity)
    if (how === 'slow') return callbackMs >= 1000
    // A batch scheduler whose ACCEPT was lost wants no offer any more.
    if (how === 'unanswered' && hasLostAccept(world, agent)) return true
    if (how === 'recovers') return /aused/.test(world.view.stateOf('allocator') ?? '')
    if (agent === undefined) return world.agents.every(({ name }) => !world.isUsable(name))
    return how === 'returning' ? !world.isUsable(agent) : world.fitsOn(agent)
  },
}

export function isTrueCause(world: World, why: Why, facts: WhyFacts): boolean {
  return !(why in NEVER) && CLAIMS[why as keyof typeof CLAIMS](world, facts)
}
