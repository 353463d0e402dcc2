/** The part of `WAIT_FACTS` that is about room: resources, constraints, roles and quotas. */
import { fieldOf } from '#base/json.ts'
import type { Why } from '#model/explanation.ts'
import { portRanges, type Resources, resourcesOf, scalarMilli, toMilli } from '#model/resources.ts'
import { insufficientResource, SCALARS } from '#model/shortages.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import { isTerminal } from '#model/taskState.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { isLive } from '#sim/components/marathon/conditions.ts'
import { instancesOf } from '#sim/components/marathon/data.ts'
import { isTrueCause } from './causes.fixture.ts'
import { isDemand, marathonDemands, portDemands } from './demands.fixture.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import { STOPPING_FACTS } from './stoppingFacts.fixture.ts'
import type { World } from './world.fixture.ts'
import { type Situation, type Context, check, other, names, recordOf, frameworkOf } from './waitSituation.fixture.ts'

const more = (amount: string): string => String(Number(amount) + 1)
const slightlyMore = (amount: string): string => String(Number(amount) + 0.002)
const milli = (amount: string): number => toMilli(Number(amount))
const reasonsOn = (world: World, agent = '') => {
  const record = recordOf(world, agent)
  return record ? world.reasonsOn(record) : undefined
}

/** The tasks that the master has on an agent, and that have not ended. */
function liveTasksOn(world: World, agent: string) {
  return [...(recordOf(world, agent)?.tasks.values() ?? [])].filter(({ state }) => !isTerminal(state))
}

function isOwnTask({ workload, registration }: World, task: { taskId: string; frameworkId: string }): boolean {
  const app = ownerOfTaskId(task.taskId, workload.kind === 'process' ? 'bcs' : 'marathon')?.app
  return task.frameworkId === registration?.id && (workload.kind === 'job' || app === workload.id)
}

function isTrueNeed(needed: string, { world, why, facts }: Context): boolean {
  const reason = facts.near ?? why
  const resource = facts.resource ?? insufficientResource(reason)
  const demands = marathonDemands(world)
  if (facts.disk) return demands.some(({ disks }) => disks.some(({ size }) => String(size) === needed))
  if (resource) return isDemand(world, resource, milli(needed))
  if (reason === 'UnfulfilledConstraint') return namesConstraints(world, needed)
  if (reason === 'InsufficientPorts')
    return portDemands(world).some(({ fixedPorts, anyPorts }) => {
      const any = anyPorts > 0 && facts.how !== 'taken' ? [`${anyPorts} × any`] : []
      return needed === [...fixedPorts, ...any].join(', ')
    })
  if (reason === 'UnfulfilledRole') return demands.some(({ acceptedRoles }) => acceptedRoles?.join(', ') === needed)
  return needed === (reason === 'Region' ? (world.view.scenario.master.domain?.region ?? '') : '0')
}

function isTrueOffer(offered: string, { world, why, facts }: Context): boolean {
  const resource = facts.resource ?? insufficientResource(facts.near ?? why)
  const record = recordOf(world, facts.agent)
  if (!resource || facts.disk) return true // The sentence quotes it only for a shortage of a scalar.
  if (record) return world.freeOn(record, resource) === milli(offered)
  const usable = world.agents.filter(({ name }) => world.isUsable(name))
  return why !== 'ClusterFull' || usable.some((one) => world.freeOn(one, resource) === milli(offered))
}

/** The workload's constraints, as `rack:IS:a`. */
function constraintsOf(world: World): readonly string[] {
  const ofProcess = world.bcs?.store.apps.get(world.workload.id)?.spec.constraint.flat() ?? []
  const ofApp = world.waiting.flatMap(({ spec }) => spec.app.constraints)
  return [...ofProcess.map(({ name, operate }) => `${name}:${operate}`), ...ofApp.map((parts) => parts.join(':'))]
}

/** Whether a list has nothing but the workload's constraints. Those of BCS are compared without their values. */
function namesConstraints(world: World, text: string): boolean {
  const own = constraintsOf(world).toSorted((a, b) => b.length - a.length)
  if (world.bcs) return own.some((one) => text.startsWith(one))
  return text !== '' && /^(?:, )*$/.test(own.reduce((rest, one) => rest.replace(one, ''), text))
}

/** The amounts that a role may have used up: its tasks and reservations, and any of the offers that it holds. */
function usedAmounts(world: World, role: string, resource: string): ReadonlySet<number> {
  const isInRole = (path: string): boolean => path.split('/')[0] === role
  const isMember = (name = ''): boolean => frameworkOf(world, name)?.roles.some(isInRole) === true
  const amount = (resources: Resources, has: (role: string) => boolean): number =>
    scalarMilli(
      resources.filter((entry) => !entry.revocable && has(entry.role)),
      resource,
    )
  const unreserved = (resources: Resources): number => amount(resources, (one) => one === '*')
  const parts = world.agents.flatMap(({ total, used }) => [
    amount(total, isInRole),
    ...[...used].map(([id, resources]) =>
      isMember(world.master.frameworks.get(id)?.name) ? unreserved(resources) : 0,
    ),
  ])
  const offers = world.agents.flatMap(({ offer, furtherOffers }) => [offer, ...(furtherOffers ?? [])])
  const held = offers.flatMap((one) => (one && isMember(one.framework.name) ? unreserved(one.resources) : []))
  const least = parts.reduce((a, b) => a + b, 0)
  return held.reduce((sums, one) => new Set([...sums].flatMap((sum) => [sum, sum + one])), new Set([least]))
}

function hasReservedRoom(world: World, agent: string, roles?: readonly string[]): boolean {
  const record = recordOf(world, agent)
  const unused = record ? world.unusedOn(record) : []
  return unused.some(({ role }) => (roles ? roles.includes(role) : role !== '*'))
}

function isLacking(need: string, { world, facts: { eligible } }: Context): boolean {
  const [name = '', amount = ''] = need.split(':')
  const record = recordOf(world, eligible)
  if (!record || name === 'mount' || name === 'path' || need === 'ports') return !world.fitsOn(eligible)
  if (name !== 'ports') return isDemand(world, name, milli(amount)) && world.freeOn(record, name) < milli(amount)
  const ranges = portRanges(world.openOn(record))
  return names(amount)
    .map(Number)
    .every((port) => !ranges.some(([low, high]) => low <= port && port <= high))
}

/** An agent's values of the fields that the app is grouped by. */
function groupsOfAgent(world: World, agent = ''): readonly string[] {
  const { attributes, domain } = world.specOf(agent) ?? {}
  const values: Record<string, unknown> = { ...attributes, hostname: agent, '@zone': domain?.zone }
  return (world.waiting[0]?.spec.app.constraints ?? []).flatMap(([field = '', operator]) =>
    operator === 'GROUP_BY' ? String(values[field]) : [],
  )
}

/** `west: 4` for each group of the instances that have the waiting one's version. */
function groupSizes(world: World): readonly string[] {
  const version = world.waiting[0]?.spec.configVersion
  const placed = world.instances.filter((one) => one.spec.configVersion === version && isLive(one))
  const groups = placed.flatMap(({ task }) => groupsOfAgent(world, task?.placement.agent))
  return groups.map((group) => `${group}: ${groups.filter((one) => one === group).length}`)
}

/** The rest of what is needed is what the processes or containers ask for. */
function isExecutorShare(share: string, { world, why, facts: { near, needed = '' } }: Context): boolean {
  const resource = insufficientResource(near ?? why) ?? ''
  const processes = world.bcs?.store.apps.get(world.workload.id)?.spec.processes
  const parts: readonly unknown[] =
    processes ?? world.waiting[0]?.spec.app.pod?.containers.map(({ resources }) => resources) ?? []
  const amounts = parts.map((part) => toMilli(Number(fieldOf(part, resource) ?? 0)))
  return amounts.reduce((sum, amount) => sum + amount, milli(share)) === milli(needed)
}

/** A corruption that the check of the whole cause must notice. */
const ifCauseIs =
  <V>(why: Why, corrupt: (value: V) => V) =>
  (value: V, context: Context) =>
    context.why === why ? corrupt(value) : undefined

const hasDisk = (world: World): boolean =>
  world.agents.some((agent) => world.specOf(agent.name)?.resources.some(({ name }) => name === 'disk'))

export const ROOM_FACTS = {
  unusable: check(
    'unusable',
    (unusable, { world, facts: { agent = '' } }) =>
      !world.specs.some(({ id }) => world.isUsable(id)) && (unusable === 'unreachable') !== world.isReachable(agent),
    (unusable) => (unusable === 'unreachable' ? 'deactivated' : 'unreachable'),
  ),
  resource: check(
    'resource',
    (resource, { world, facts: { needed = '' } }) => isDemand(world, resource, milli(needed)),
    other,
  ),
  needed: check('needed', isTrueNeed, (needed) => (Number(needed) > 0 ? slightlyMore(needed) : `${needed}1`)),
  offered: check('offered', isTrueOffer, (offered, { world, why, facts }) =>
    insufficientResource(facts.near ?? why) && !facts.disk && recordOf(world, facts.agent) ? more(offered) : undefined,
  ),
  disk: check(
    'disk',
    (disk, { world }) => JSON.stringify(world.waiting[0]?.spec.app).includes(`"type":"${disk}"`),
    (disk) => (disk === 'mount' ? 'path' : 'mount'),
  ),
  region: check('region', (region, { world, facts }) => region === world.specOf(facts.agent)?.domain?.region, other),
  near: check(
    'near',
    (near, { world, facts }) => {
      const reasons = reasonsOn(world, facts.agent)?.map(({ reason }): string => reason)
      // Marathon looks at ports only if all else fits, and other schedulers give no reasons for resources.
      const mayBeUnsaid = !reasons?.length || near === 'InsufficientPorts'
      return /^(?:Insufficient|Unfulfilled|Declined|Region)/.test(near) && (mayBeUnsaid || reasons.includes(near))
    },
    other,
  ),
  together: check(
    'together',
    (together, { world, why, facts }) =>
      isTrueCause(world, why, facts) &&
      resourcesOf(together.replace(/;?(?:ports|(?:mount|path):[^;]*)/g, '')).every(({ name, milli: needed }) =>
        isDemand(world, name, needed),
      ),
    (together) => (together.includes('cpus') ? together.replace(/(?<=cpus:)[\d.]+/, slightlyMore) : undefined),
  ),
  alsoShort: check(
    'alsoShort',
    (needs, { world }) =>
      resourcesOf(needs).every(
        ({ name, milli: needed }) =>
          isDemand(world, name, needed) &&
          world.agents.every((one) => !world.isUsable(one.name) || world.freeOn(one, name) < needed),
      ),
    (needs) => needs.replace(/(?<=:)[\d.]+/, more),
  ),
  withheld: check(
    'withheld',
    (agent, { world, why, facts: { resource = insufficientResource(why) ?? '', offered = '0' } }) => {
      const record = recordOf(world, agent)
      return (
        scalarMilli(record ? world.unusedOn(record) : (world.specOf(agent)?.resources ?? []), resource) > milli(offered)
      )
    },
    other,
  ),
  reservedOn: check('reservedOn', (agent, { world }) => hasReservedRoom(world, agent), other),
  field: check('field', (field, { world }) => constraintsOf(world).some((one) => one.startsWith(`${field}:`)), other),
  values: check(
    'values',
    (values, { world, facts: { field = '' } }) => {
      const real = world.specs.flatMap(({ id, hostname, domain, attributes }) =>
        field.startsWith('@') || field === 'hostname'
          ? [id, hostname, domain?.region, domain?.zone]
          : attributes[field],
      )
      return names(values).every((value) => ['', '…', ...real].includes(value))
    },
    other,
  ),
  busy: check(
    'busy',
    (agent, { world }) => liveTasksOn(world, agent).some((task) => !isOwnTask(world, task)),
    (_, { world }) => world.agents.find(({ tasks }) => tasks.size === 0)?.name ?? other(),
  ),
  executorsOn: check(
    'executorsOn',
    (agent, { world }) => liveTasksOn(world, agent).length === 0 && (recordOf(world, agent)?.executors.size ?? 0) > 0,
    other,
  ),
  noDisk: {
    holds: ({ noDisk }, { world }) => !noDisk || !hasDisk(world),
    corrupt: (_, { world }) => hasDisk(world) || undefined,
  },
  turnover: check(
    'turnover',
    (list, { world }) =>
      names(list).every(
        (id) =>
          frameworkOf(world, id)?.tasks.every(({ runMs }) => runMs !== null) &&
          world.agents.some(({ name }) =>
            liveTasksOn(world, name).some(({ frameworkId }) => world.master.frameworks.get(frameworkId)?.name === id),
          ),
      ),
    other,
  ),
  ...STOPPING_FACTS,
  unaccepted: check(
    'unaccepted',
    (agent, { world }) => {
      const record = recordOf(world, agent)
      const usable = record && SCALARS.map((name) => world.freeOn(record, name))
      const open = record ? world.openOn(record) : []
      const hasMore = SCALARS.some((name, k) => scalarMilli(open, name) > (usable?.[k] ?? 0))
      return hasMore || (portRanges(open).length > 0 && reasonsOn(world, agent) !== null)
    },
    other,
  ),
  excluded: check(
    'excluded',
    (agent, { world }) => reasonsOn(world, agent)?.some(({ reason }) => reason === 'UnfulfilledConstraint') === true,
    other,
  ),
  excludedBy: check(
    'excludedBy',
    (text, { world, facts: { excluded = '' } }) =>
      reasonsOn(world, excluded)?.some(({ needed }) => needed === text) === true,
    other,
  ),
  eligible: check(
    'eligible',
    (agent, { world }) =>
      reasonsOn(world, agent)?.every(({ reason }) => reason !== 'UnfulfilledConstraint') ?? !world.isReachable(agent),
    (_, { facts }) => facts.agent,
  ),
  lacks: check(
    'lacks',
    (needs, context) => needs.split(';').every((need) => isLacking(need, context)),
    () => 'mem:0.001',
  ),
  groups: check(
    'groups',
    (groups, { world }) => names(groups).every((group) => group === '…' || groupSizes(world).includes(group)),
    (groups) => `${groups}0`,
  ),
  fullGroup: check('fullGroup', (group, { world, facts }) => groupsOfAgent(world, facts.agent).includes(group), other),
  forExecutor: check('forExecutor', isExecutorShare, slightlyMore),
  allowed: check(
    'allowed',
    (allowed, { facts: { limit = '', used = '', needed = '' } }) =>
      allowed === Math.floor((milli(limit) - milli(used)) / milli(needed)),
    (allowed) => allowed + 1,
  ),
  missing: check(
    'missing',
    (missing, { world: { bcs, workload, groups } }) =>
      missing + groups.filter(({ replaced }) => !replaced).length === bcs?.store.apps.get(workload.id)?.spec.instance,
    (missing) => missing + 1,
  ),
  constraint: check('constraint', (text, { world }) => namesConstraints(world, text), other),
  unreachable: check(
    'unreachable',
    (agent, { world }) => world.specOf(agent) !== undefined && !world.isReachable(agent),
    (_, { facts }) => facts.agent,
  ),

  role: check('role', (roles, { world }) => names(roles).includes(world.role), other),
  others: check(
    'others',
    (roles, { world, why, facts: { agent = '', resource } }) =>
      names(roles).every((role) =>
        why === 'Headroom' ? world.quota(role, 'guarantees', resource) > 0 : hasReservedRoom(world, agent, [role]),
      ),
    other,
  ),
  limit: check(
    'limit',
    (limit, { world, facts }) => world.quota(facts.role, 'limits', facts.resource) === milli(limit),
    more,
  ),
  used: check(
    'used',
    (used, { world, facts: { role = '', resource = '' } }) => usedAmounts(world, role, resource).has(milli(used)),
    slightlyMore,
  ),
  reserved: check(
    'reserved',
    (reserved, { world, facts: { role = '', resource = '' } }) => {
      const idle = world.agents.flatMap((agent) => world.unusedOn(agent).filter((one) => one.role === role))
      return scalarMilli(idle, resource) === milli(reserved)
    },
    more,
  ),
  reservedFor: check(
    'reservedFor',
    (apps, { world: { view } }) => {
      const marathons = view.scenario.frameworks.flatMap(({ id, kind }) =>
        kind === 'marathon' ? ((view.dataOf(id) as World['marathon']) ?? []) : [],
      )
      const keepsReservation = (app: string): boolean =>
        marathons.some((data) =>
          instancesOf(data, app).some(({ goal, reservation }) => goal !== 'Running' && reservation),
        )
      return names(apps).every(keepsReservation)
    },
    other,
  ),
  kept: check('kept', (_, { world, why, facts }) => isTrueCause(world, why, facts), ifCauseIs('Headroom', more)),
  leftOn: check(
    'leftOn',
    (agent, { world, facts }) =>
      facts.abandoned ? liveTasksOn(world, agent).length > 0 : hasReservedRoom(world, agent),
    other,
  ),
  orphaned: check(
    'orphaned',
    (roles, { world, facts: { leftOn = '' } }) => {
      const running = world.view.scenario.frameworks.filter(({ id }) => world.isSubscribed(id))
      const isOrphaned = (role: string): boolean => !running.some((one) => one.roles.includes(role))
      return names(roles).every((role) => isOrphaned(role) && hasReservedRoom(world, leftOn, [role]))
    },
    (_, { world }) => world.role,
  ),
  abandoned: check(
    'abandoned',
    (list, { world }) => names(list).every((id) => frameworkOf(world, id) && !world.isSubscribed(id)),
    (_, { world }) => world.workload.framework,
  ),
} satisfies Partial<FieldChecks<WhyFacts, Situation>>
