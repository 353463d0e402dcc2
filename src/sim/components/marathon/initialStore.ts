/** Marathon's store at the start of the scenario: its apps and pods, and the instances whose tasks run on agents. */
import { parseApp } from '#model/marathon/answer.ts'
import { parsePodTaskId, parseTaskId, podTaskId, type TaskName } from '#model/marathon/ids.ts'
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

export function initialMarathonStore(spec: MarathonSpec, scenario: Scenario, podCode: () => PodCode): MarathonStore {
  const store = new MarathonStore()
  store.frameworkId = spec.frameworkId
  if (spec.apps.length + spec.pods.length === 0) return store
  store.lastVersion = 0
  for (const app of storedApps(spec, podCode))
    if (!store.apps.has(app.id)) store.apps.set(app.id, { app, version: 0, lastScalingAt: 0, configVersion: 0 })
  for (const [id, { app }] of store.apps) if (app.pod) store.podIds.add(id)
  for (const agent of scenario.agents) {
    const tasks = agent.tasks.filter((task) => task.framework === spec.id && !isTerminal(task.state))
    for (const task of tasks) {
      const instance = appInstance(store, agent, task) ?? podInstance(store, agent, task, tasks)
      if (instance) store.instances.set(instance.id, instance)
    }
  }
  return store
}

/**
 * Apps and pods of the initial store. They were validated together when they were submitted, so each is parsed as if
 * the cluster were empty. To keep service ports distinct, each app gets them from above those of the app before.
 * `podCode` returns the functions for pods, which are loaded on demand.
 */
function* storedApps(spec: MarathonSpec, podCode: () => PodCode): Generator<App> {
  const emptyCluster = validationContext({ spec, store: new MarathonStore() })
  const { localPortMin: low, localPortMax: high } = spec.flags
  let nextPort = low
  for (const document of spec.apps) {
    const app = parseApp(document, { ...emptyCluster, servicePorts: { low: nextPort, high } })
    if (!app.ok) continue
    for (const port of servicePorts(app.value)) if (port >= nextPort && port <= high) nextPort = port + 1
    if (nextPort > high) nextPort = low
    yield app.value
  }
  for (const document of spec.pods) {
    const pod = podCode().parsePod(document, emptyCluster)
    if (pod.ok) yield pod.value
  }
}

function placementOn({ id, agentId, domain, attributes }: AgentSpec): Placement {
  return { agent: id, slaveId: agentId ?? '', region: domain?.region ?? null, zone: domain?.zone ?? null, attributes }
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
  const name = parseTaskId(task.id)
  const spec = name && appSpec(store, name.app)
  return name && spec ? initialInstance(spec, name, initialTask(spec, agent, task)) : null
}

/**
 * The instance of which `task` is a container; null if the pod is unknown or the instance is already stored. A
 * container without a task has finished, and one that the pod's document lacks belongs to an earlier version.
 */
function podInstance(
  store: MarathonStore,
  agent: AgentSpec,
  task: RunningTask,
  agentTasks: readonly RunningTask[],
): InstanceRecord | null {
  const name = parsePodTaskId(task.id)
  const spec = name && podSpec(store, name.app)
  if (!name || !spec?.app.pod || store.instances.has(name.instance)) return null
  const podTasks = agentTasks.filter(({ id }) => id.startsWith(`${name.instance}.`))
  const taskIdByContainer = (container: string): string =>
    podTasks.find(({ id }) => parsePodTaskId(id)?.container === container)?.id ??
    podTaskId(name.instance, container, name.incarnation)
  const declaredIds = spec.app.pod.containers.map((container) => taskIdByContainer(container.name))
  const allIds = new Set([...declaredIds, ...podTasks.map(({ id }) => id)])
  const containers = [...allIds].map((id) => {
    const state = podTasks.find((podTask) => podTask.id === id)?.state ?? 'TASK_FINISHED'
    return { id, status: { taskId: id, state, source: 'SOURCE_EXECUTOR', timestamp: 0 } as const }
  })
  const executor = agent.executors.find(({ id }) => id === task.executor)
  const resources = normalise([executor?.resources ?? [], ...podTasks.map((podTask) => podTask.resources)].flat())
  // One task record stands for the whole pod, under the id of its first container.
  const wholePod = { id: declaredIds[0] ?? task.id, state: combinedStatus(containers)?.state ?? task.state, resources }
  return initialInstance(spec, name, { ...initialTask(spec, agent, wholePod), containers })
}
