/** `GET /roles` and `GET /tasks`. Source: readonly_handler.cpp, roles, tasks. */
import { windowValues } from '#base/window.ts'
import type { JsonObject } from '#model/marathon/jsonText.ts'
import type { UsedPart } from '#model/messages/allocatorBodies.ts'
import { addResources, type Resources, subtractResources } from '#model/resources.ts'
import { quantitiesOf } from '../../../allocator/quantities.ts'
import { toResources, sumResources } from '../../resourceText.ts'
import type { TaskRecord } from '../data.ts'
import { usageByRole } from '../usage.ts'
import { isWithin } from '../quota.ts'
import type { QuotaRecord } from '../registry.ts'
import { taskJson } from './tasks.ts'
import { reservedByRole, resourcesJson } from './values.ts'
import { type MasterView, allFrameworks, allTasks } from './view.ts'

/** Mesos' ResourceQuantities: sums by name regardless of role, without ports and without amounts of 0. */
function scalarSumsJson(resources: Resources): JsonObject {
  const scalars = resources.filter(({ ranges }) => ranges === null).map((entry) => ({ ...entry, role: '*' }))
  const all = resourcesJson(scalars)
  return Object.fromEntries(Object.entries(all).filter(([, amount]) => amount !== 0))
}

/** Amounts of a quota by name. A limit of 0 is kept, because it differs from no limit. */
export function amountsJson(text: string): Readonly<Record<string, number>> {
  return Object.fromEntries([...quantitiesOf(text)].map(([name, milli]) => [name, milli / 1000]))
}

/** A role and the roles above it: `a/b` → `a`, `a/b`. */
function withAncestors(role: string): readonly string[] {
  return role.split('/').map((_, i, names) => names.slice(0, i + 1).join('/'))
}

/** Quotas by role. A quota without guarantees and limits was removed. */
export function quotasOf({ data }: MasterView): ReadonlyMap<string, QuotaRecord> {
  return new Map([...data.quotas].filter(([, { guarantees, limits }]) => guarantees !== '' || limits !== ''))
}

/** Roles with a framework, a weight, a quota or a reservation, and their ancestors. Source: master.cpp, knownRoles. */
function knownRoles(view: MasterView, usages: readonly UsedPart[]): readonly string[] {
  const { data } = view
  const subscribed = [...data.frameworks.values()].flatMap(({ info }) => info.roles)
  const reserved = [...data.agents.values()].flatMap(({ total }) => [...reservedByRole(total).keys()])
  const used = usages.map(({ role }) => role)
  const roleNames = [...subscribed, ...used, ...data.weights.keys(), ...quotasOf(view).keys(), ...reserved]
  return [...new Set(roleNames.flatMap(withAncestors))].sort()
}

/**
 * One role; its amounts include its descendants. `usages`: the used resources per agent, framework and role. Source:
 * master.cpp, RoleResourceBreakdown.
 */
function roleJson({ data }: MasterView, usages: readonly UsedPart[], name: string) {
  const isInside = ({ role }: { readonly role: string }): boolean => isWithin(role, name)
  const reservationsIn = (resources: Resources) => resources.filter((entry) => entry.role !== '*' && isInside(entry))
  const frameworks = [...data.frameworks.values()].filter(
    ({ id, info }) =>
      info.roles.includes(name) || usages.some((usage) => usage.frameworkId === id && usage.role === name),
  )
  const allocated = sumResources(usages.filter(isInside).map(({ resources }) => toResources(resources)))
  const offers = windowValues(data.offers).filter(isInside)
  const offered = sumResources(offers.map(({ resources }) => resources))
  const reserved = sumResources([...data.agents.values()].map(({ total }) => reservationsIn(total)))
  const usedReserved = sumResources(usages.map(({ resources }) => reservationsIn(toResources(resources))))
  const quota = data.quotas.get(name)
  return {
    name,
    weight: data.weights.get(name) ?? 1,
    quota: {
      role: name,
      guarantee: amountsJson(quota?.guarantees ?? ''),
      limit: amountsJson(quota?.limits ?? ''),
      // A reservation consumes quota whether used or not; its used part must not count twice.
      consumed: scalarSumsJson(subtractResources(addResources(allocated, reserved), usedReserved)),
    },
    resources: scalarSumsJson(addResources(allocated, offered)),
    allocated: scalarSumsJson(allocated),
    offered: scalarSumsJson(offered),
    reserved: scalarSumsJson(reserved),
    frameworks: frameworks.map(({ id }) => id),
  }
}

export function rolesAnswer(view: MasterView) {
  const usages = [...view.data.agents.values()].flatMap((agent) => usageByRole(agent))
  return { roles: knownRoles(view, usages).map((name) => roleJson(view, usages, name)) }
}

export interface TaskPage {
  readonly limit: number
  readonly offset: number
  /** Sorted by the time of the first status. Default: newest first. */
  readonly isAscending: boolean
  /** Only tasks of this framework; `taskId`: only those with this id. */
  readonly frameworkId?: string | undefined
  readonly taskId?: string | undefined
}

/** A task without a status counts as the oldest. Source: readonly_handler.cpp, TaskComparator. */
function firstStatusTime({ statuses }: TaskRecord): number {
  return statuses[0]?.timestamp ?? 0
}

export function tasksAnswer(view: MasterView, page: TaskPage): JsonObject {
  const { limit, offset, isAscending, frameworkId, taskId } = page
  const tasks = allFrameworks(view)
    .filter(({ id }) => frameworkId === undefined || id === frameworkId)
    .flatMap(allTasks)
    .filter((task) => taskId === undefined || task.taskId === taskId)
    .sort((a, b) => (isAscending ? 1 : -1) * (firstStatusTime(a) - firstStatusTime(b)))
  return { tasks: tasks.slice(offset, offset + limit).map((task) => taskJson(view, task)) }
}
