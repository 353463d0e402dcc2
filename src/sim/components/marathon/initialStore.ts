/**
 * Builds Marathon's store for a scenario that starts with a running cluster: its apps and pods, and an instance for the
 * tasks that already run on agents. A pod is stored as an `App` whose `pod` is set.
 */
import { parseApp } from '#model/marathon/answer.ts'
import { parsePodTaskId, parseTaskId, podTaskId, type TaskName } from '#model/marathon/ids.ts'
import { instanceLimitError } from '#model/marathon/instanceLimits.ts'
import { servicePorts } from '#model/marathon/normalise.ts'
import type { App } from '#model/marathon/shape.ts'
import { hostPorts } from '#model/marathon/task.ts'
import { normalise, portRanges, type Resources } from '#model/resources.ts'
import type { AgentSpec, MarathonSpec, RunningTask, Scenario } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import { conditionNamed } from './conditions.ts'
import {
  appSpec,
  type InstanceRecord,
  MarathonStore,
  newInstance,
  type Placement,
  podSpec,
  type RunSpec,
  type TaskRecord,
} from './store.ts'
import { validationContext } from './cluster.ts'
import type { PodCode } from './podCode.ts'
import { combinedStatus } from './podState.ts'

/** `podCode` returns the functions for pods, which are loaded on demand. */
export function initialMarathonStore(
  marathon: MarathonSpec,
  scenario: Scenario,
  podCode: () => PodCode,
): MarathonStore {
  const store = new MarathonStore()
  store.frameworkId = marathon.frameworkId
  if (marathon.apps.length + marathon.pods.length === 0) return store
  store.lastVersion = 0
  let instances = 0
  for (const app of storedApps(marathon, podCode)) {
    if (store.apps.has(app.id) || instanceLimitError(app, instances)) continue
    store.apps.set(app.id, { app, version: 0, lastScalingAt: 0, configVersion: 0 })
    instances += app.instances
  }
  for (const [id, { app }] of store.apps) if (app.pod) store.podIds.add(id)
  for (const agent of scenario.agents) {
    const tasks = agent.tasks.filter((task) => task.framework === marathon.id && !isTerminal(task.state))
    for (const task of tasks) {
      const instance = appInstance(store, agent, task) ?? podInstance(store, agent, task, tasks)
      if (instance) store.instances.set(instance.id, instance)
    }
  }
  return store
}

/**
 * Apps and pods of the initial store. They were validated together when they were submitted, so each is parsed as if
 * the cluster were empty. The parser thus cannot see which service ports are taken, so we move the start of its range
 * past the ports of each app.
 */
function* storedApps(marathon: MarathonSpec, podCode: () => PodCode): Generator<App> {
  const emptyCluster = validationContext({ spec: marathon, store: new MarathonStore() })
  const { localPortMin: low, localPortMax: high } = marathon.flags
  let nextPort = low
  for (const document of marathon.apps) {
    const app = parseApp(document, { ...emptyCluster, servicePorts: { low: nextPort, high } })
    if (!app.ok) continue
    for (const port of servicePorts(app.value)) if (port >= nextPort && port <= high) nextPort = port + 1
    if (nextPort > high) nextPort = low
    yield app.value
  }
  for (const document of marathon.pods) {
    const pod = podCode().parsePod(document, emptyCluster)
    if (pod.ok) yield pod.value
  }
}

function placementOn({ id, hostname, agentId, domain, attributes }: AgentSpec): Placement {
  return {
    agent: id,
    hostname: hostname ?? id,
    slaveId: agentId ?? '',
    region: domain?.region ?? null,
    zone: domain?.zone ?? null,
    attributes,
  }
}

/** Host ports of a task, dealt out in the order of the app's declarations; null for one that needs no host port. */
function hostPortsOf({ app }: RunSpec, resources: Resources): readonly (number | null)[] {
  const taken = portRanges(resources).flatMap(([low, high]) =>
    Array.from({ length: high - low + 1 }, (_, n) => low + n),
  )
  return hostPorts(app).map((need) => (need === null ? null : (taken.shift() ?? null)))
}

type TaskFacts = Pick<RunningTask, 'id' | 'resources'> & { readonly state: string }

function initialTask(spec: RunSpec, agent: AgentSpec, { id, state, resources }: TaskFacts): TaskRecord {
  return {
    id,
    placement: placementOn(agent),
    hostPorts: hostPortsOf(spec, resources),
    stagedAt: 0,
    startedAt: state === 'TASK_RUNNING' ? 0 : null,
    state,
    mesosHealthy: null,
  }
}

function initialInstance(spec: RunSpec, { instance, incarnation }: TaskName, task: TaskRecord): InstanceRecord {
  return {
    ...newInstance(instance, spec, /* since */ 0),
    condition: conditionNamed(task.state ?? ''),
    incarnation,
    task,
    activeSince: 0,
  }
}

/** Returns null if Marathon does not know the app; it then kills the task at its first status update. */
function appInstance(store: MarathonStore, agent: AgentSpec, task: RunningTask): InstanceRecord | null {
  const idParts = parseTaskId(task.id)
  const spec = idParts && appSpec(store, idParts.app)
  return idParts && spec ? initialInstance(spec, idParts, initialTask(spec, agent, task)) : null
}

/** The pod instance of which `task` is a container. Null if the pod is unknown, or the instance is already stored. */
function podInstance(
  store: MarathonStore,
  agent: AgentSpec,
  task: RunningTask,
  agentTasks: readonly RunningTask[],
): InstanceRecord | null {
  const idParts = parsePodTaskId(task.id)
  const spec = idParts && podSpec(store, idParts.app)
  if (!idParts || !spec?.app.pod || store.instances.has(idParts.instance)) return null
  const podTasks = agentTasks.filter(({ id }) => id.startsWith(`${idParts.instance}.`))
  const declaredIds = spec.app.pod.containers.map((container) => {
    const running = podTasks.find(({ id }) => parsePodTaskId(id)?.container === container.name)
    return running?.id ?? podTaskId(idParts.instance, container.name, idParts.incarnation)
  })
  const containers = containerStatuses(declaredIds, podTasks)
  const executor = agent.executors.find(({ id }) => id === task.executor)
  const resources = normalise([executor?.resources ?? [], ...podTasks.map((podTask) => podTask.resources)].flat())
  // One task record stands for the whole pod, under the id of its first container.
  const wholePod = { id: declaredIds[0] ?? task.id, state: combinedStatus(containers)?.state ?? task.state, resources }
  return initialInstance(spec, idParts, { ...initialTask(spec, agent, wholePod), containers })
}

/**
 * The status of each container of a pod instance. A container that the pod declares, but that has no task, has
 * finished. A task that the pod does not declare is listed too: it is a container of an earlier version.
 */
function containerStatuses(declaredTaskIds: readonly string[], podTasks: readonly RunningTask[]) {
  const taskIds = new Set([...declaredTaskIds, ...podTasks.map(({ id }) => id)])
  return [...taskIds].map((id) => {
    const state = podTasks.find((task) => task.id === id)?.state ?? 'TASK_FINISHED'
    return { id, status: { taskId: id, state, source: 'SOURCE_EXECUTOR', timestamp: 0 } as const }
  })
}
