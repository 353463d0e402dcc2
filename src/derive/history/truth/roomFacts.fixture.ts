/** The part of `WAIT_FACTS` that is about room: resources, constraints, roles and quotas. */
import type { Why } from '#model/explanation.ts'
import { portRanges, resourcesOf, scalarMilli, toMilli } from '#model/resources.ts'
import { insufficientResource, SCALARS } from '#model/shortages.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import { isTerminal } from '#model/taskState.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { instancesOf } from '#sim/components/marathon/data.ts'
import { isTrueCause } from './causes.fixture.ts'
import type { FieldChecks } from './fieldChecks.fixture.ts'
import type { World } from './world.fixture.ts'
import { type Situation, type Context, check, other, names, recordOf, frameworkOf } from './waitSituation.fixture.ts'

const more = (amount: string): string => String(Number(amount) + 1)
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

/** Thousandths of a resource that one more instance or task asks for; undefined if the scheduler is not running. */
function demandOf(world: World, resource: string): number | undefined {
  const name = SCALARS.find((one) => one === resource)
  const app = world.waiting[0]?.spec.app
  const job = world.batch?.store.batches.find(({ spec }) => spec.id === world.workload.id)?.spec
  const amount = name && (app?.[name] ?? job?.[name])
  return amount === undefined ? undefined : toMilli(amount)
}

function isTrueNeed(needed: string, { world, why, facts }: Context): boolean {
  const reason = facts.near ?? why
  const resource = facts.resource ?? insufficientResource(reason)
  // Volumes, the executor of a pod, and a group of tasks add to the amount that is asked for.
  if (resource && !facts.disk) return milli(needed) >= (demandOf(world, resource) ?? 0) && milli(needed) > 0
  if (facts.disk) return JSON.stringify(world.waiting[0]?.spec.app).includes(`"size":${needed}`)
  if (reason === 'UnfulfilledConstraint') return namesConstraints(world, needed)
  if (reason === 'InsufficientPorts') return /^(?:\d+(?: × any)?(?:, |$))+$/.test(needed)
  if (reason === 'UnfulfilledRole') return names(needed).every((role) => role === '*' || role === world.role)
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

/** Whether a text such as `rack:IS:a, hostname:UNIQUE` begins with the field of one of the workload's constraints. */
function namesConstraints(world: World, text: string): boolean {
  const ofProcess = world.bcs?.store.apps.get(world.workload.id)?.spec.constraint.flat() ?? []
  const ofApp = world.waiting[0]?.spec.app.constraints ?? []
  return [...ofProcess.map(({ name }) => name), ...ofApp.map(([field]) => field)].some((field) =>
    text.startsWith(`${field}:`),
  )
}

function hasReservedRoom(world: World, agent: string, roles?: readonly string[]): boolean {
  const record = recordOf(world, agent)
  const unused = record ? world.unusedOn(record) : []
  return unused.some(({ role }) => (roles ? roles.includes(role) : role !== '*'))
}

/** A corruption that the check of the whole cause must notice. */
const ifCauseIs =
  <V>(why: Why, corrupt: (value: V) => V) =>
  (value: V, context: Context) =>
    context.why === why ? corrupt(value) : undefined

export const ROOM_FACTS = {
  resource: check(
    'resource',
    (resource, { world }) => (demandOf(world, resource) ?? (world.batch || world.marathon ? 0 : 1)) > 0,
    other,
  ),
  needed: check('needed', isTrueNeed, (needed, { facts }) => (Number(needed) > 0 && !facts.disk ? '-1' : other())),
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
      resourcesOf(together.replace(/;?ports/, '')).every(
        ({ name, milli: needed }) => needed >= (demandOf(world, name) ?? 0),
      ),
    (together, { world }) => (world.marathon && together.includes('cpus') ? 'cpus:0.001' : undefined),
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
  field: check('field', (field, { world }) => namesConstraints(world, `${field}:`), other),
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
  oldOn: check(
    'oldOn',
    (agent, { world }) => {
      const newest = world.marathon?.store.apps.get(world.workload.id)?.configVersion
      const old = world.instances.filter(({ goal, spec }) => goal !== 'Running' || spec.configVersion !== newest)
      return old.some(({ task }) => task?.placement.agent === agent)
    },
    other,
  ),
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
    (used, { world, facts: { role = '', resource = '', reserved = '0' } }) =>
      // Offers to the role count only once they have been left unanswered.
      milli(used) - milli(reserved) <= world.consumedBy(role, resource),
    (used) => String(Number(used) + 1e6),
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
