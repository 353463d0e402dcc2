/** Frameworks as the endpoints return them. Source: readonly_handler.cpp, FullFrameworkWriter, Summary<Framework>. */
import { secondsAt } from '#base/units.ts'
import type { Json, JsonObject } from '#model/marathon/jsonText.ts'
import { type Resources, NO_RESOURCES } from '#model/resources.ts'
import { sumResources } from '../../resourceText.ts'
import type { FrameworkRecord } from '../data.ts'
import { frameworkMachineId } from '../lookUp.ts'
import { executorJson, offerJson, taskJson } from './tasks.ts'
import { resourcesJson } from './values.ts'
import { addressOf, type MasterView } from './view.ts'
import { offersOf } from '../offerIndex.ts'

export function usedBy({ data }: MasterView, id: string): Resources {
  return sumResources([...data.agents.values()].map(({ used }) => used.get(id) ?? NO_RESOURCES))
}

const SCHEDULER_PORT = 15_101

export function frameworkSummary(view: MasterView, framework: FrameworkRecord): JsonObject {
  const { data, stateOf } = view
  const { id, name, info, pid, v1 } = framework
  const state = stateOf(frameworkMachineId(framework)) ?? ''
  const offered = sumResources(offersOf(data, framework).map(({ resources }) => resources))
  return {
    id,
    name: view.frameworkName(name),
    // The driver's address. A scheduler over HTTP has none.
    ...(v1 || pid === '' ? {} : { pid: `scheduler@${addressOf(view, info.hostname, SCHEDULER_PORT)}` }),
    used_resources: resourcesJson(usedBy(view, id)),
    offered_resources: resourcesJson(offered),
    capabilities: [...info.capabilities],
    hostname: info.hostname,
    webui_url: info.webuiUrl ?? '',
    active: state === 'connected.active',
    connected: state.startsWith('connected'),
    recovered: pid === '' && framework.unregisteredAt === null, // Not subscribed since the master's failover.
  }
}

function executorsOf({ data }: MasterView, id: string): readonly Json[] {
  return [...data.agents.values()].flatMap((agent) =>
    Array.from(agent.executors.get(id)?.values() ?? [], (executor) => executorJson(executor, agent.id)),
  )
}

/** The framework's roles: a list with MULTI_ROLE, else a single role. */
export function rolesJson({ info }: FrameworkRecord): JsonObject {
  return info.capabilities.includes('MULTI_ROLE') ? { roles: [...info.roles] } : { role: info.roles[0] ?? '*' }
}

export function frameworkJson(view: MasterView, framework: FrameworkRecord): JsonObject {
  const { data } = view
  const { id, info, registeredAt, reregisteredAt, unregisteredAt } = framework
  const offers = offersOf(data, framework)
  const held = sumResources([usedBy(view, id), ...offers.map(({ resources }) => resources)])
  return {
    ...frameworkSummary(view, framework),
    user: info.user,
    failover_timeout: info.failoverTimeout,
    checkpoint: info.checkpoint,
    registered_time: secondsAt(registeredAt),
    unregistered_time: unregisteredAt === null ? 0 : secondsAt(unregisteredAt),
    ...(info.principal === undefined ? {} : { principal: info.principal }),
    resources: resourcesJson(held),
    ...(registeredAt === reregisteredAt ? {} : { reregistered_time: secondsAt(reregisteredAt) }),
    ...rolesJson(framework),
    tasks: [...framework.tasks.values()].map((task) => taskJson(view, task)),
    unreachable_tasks: [...framework.unreachable.values()].map((task) => taskJson(view, task)),
    completed_tasks: [...framework.completed.values()].map((task) => taskJson(view, task)),
    offers: offers.map(offerJson),
    executors: executorsOf(view, id),
    ...(info.labels === undefined ? {} : { labels: info.labels }),
    offer_constraints: {},
  }
}

/** `GET /frameworks`. `only`: id of a single framework. */
export function frameworksAnswer(view: MasterView, only?: string): JsonObject {
  const { frameworks, completedFrameworks } = view.data
  const render = (all: ReadonlyMap<string, FrameworkRecord>) =>
    [...all.values()]
      .filter(({ id }) => only === undefined || id === only)
      .map((framework) => frameworkJson(view, framework))
  return {
    frameworks: render(frameworks),
    completed_frameworks: render(completedFrameworks),
    unregistered_frameworks: [],
  }
}
