/** LAUNCH_GROUP of a pod instance: the default executor and one task per container. Source: TaskGroupBuilder.scala. */
import { formatIso } from '#base/units.ts'
import { javaDouble } from '#model/marathon/errors.ts'
import { mesosTaskName, podExecutorId, podTaskId } from '#model/marathon/ids.ts'
import { healthCheckOf } from '#model/marathon/writePod.ts'
import type { Pod, PodContainer, PodResources } from '#model/marathon/readPod.ts'
import { labelVariables } from '#model/marathon/task.ts'
import type { CommandInfo, ContainerInfo, Operation, TaskInfo } from '#model/messages/objects.ts'
import { type Resources, subtractResources, toMilli } from '#model/resources.ts'
import { SCALARS } from '#model/shortages.ts'
import { resourceText } from '../resourceText.ts'
import { takeAmount } from '../takeAmount.ts'
import { networkFields } from './networks.ts'
import type { InstanceRecord, TaskRecord } from './store.ts'
import { healthCheckInfo, killPolicyAndLimits } from './taskInfo.ts'

interface PodLaunch {
  readonly pod: Pod
  readonly instance: InstanceRecord
  readonly task: TaskRecord // One record stands for the tasks of all containers.
  readonly frameworkId: string | null
}

/** Divides the matched resources: the executor gets what the containers leave, which includes all ports and volumes. */
export function launchGroup(launch: PodLaunch, matched: Resources): Operation {
  const { pod, instance, task, frameworkId } = launch
  let rest = matched
  const tasks: TaskInfo[] = []
  for (const [index, container] of pod.containers.entries()) {
    const resources = takeScalars(rest, container.resources)
    rest = subtractResources(rest, resources)
    tasks.push(containerTask(launch, container, task.containers?.[index]?.id ?? task.id, resources))
  }
  return {
    type: 'LAUNCH_GROUP',
    executor: {
      type: 'DEFAULT',
      executorId: podExecutorId(instance.id),
      ...(frameworkId === null ? {} : { frameworkId }),
      container: { ...containerInfo(pod), ...networkFields('MESOS', pod.networks, endpointPorts(launch)) },
      resources: resourceText(rest),
    },
    taskGroup: { tasks },
  }
}

function containerTask(launch: PodLaunch, container: PodContainer, taskId: string, resources: Resources): TaskInfo {
  const { pod, task } = launch
  const { name, image, labels, artifacts, endpoints, lifecycle, resourceLimits } = container
  const user = container.user ?? pod.user
  const healthCheck = healthCheckInfo(healthCheckOf(container, pod))
  const hostPorts = hostPortsByName(pod, task)
  return {
    name,
    taskId,
    slaveId: task.placement.slaveId,
    resources: resourceText(resources),
    command: {
      ...commandLine(container),
      environment: environment(launch, container, taskId),
      ...(artifacts.length > 0 ? { uris: artifacts.map(({ uri }) => uri) } : {}),
      ...(user === null ? {} : { user }),
    },
    container: containerInfo(pod, image),
    ...(healthCheck === null ? {} : { healthCheck }),
    ...killPolicyAndLimits(lifecycle?.killGracePeriodSeconds ?? null, resourceLimits),
    ...(Object.keys(labels).length > 0 ? { labels } : {}),
    discovery: {
      name: mesosTaskName(pod.id),
      ports: endpoints.flatMap((endpoint) => hostPorts.get(endpoint.name) ?? []),
    },
  }
}

/** The task ids for a pod's next launch. The TaskRecord as a whole gets the id of the first container's task. */
export function podTasks(pod: Pod, { id, incarnation }: InstanceRecord): Pick<TaskRecord, 'id' | 'containers'> {
  const containers = pod.containers.map(({ name }) => ({ id: podTaskId(id, name, incarnation + 1), status: null }))
  return { id: containers[0]?.id ?? id, containers }
}

/** Host port of each endpoint, by name, or null. `hostPorts` lists them in the order of containers and endpoints. */
export function hostPortsByName({ containers }: Pod, { hostPorts }: TaskRecord): ReadonlyMap<string, number | null> {
  return new Map(containers.flatMap(({ endpoints }) => endpoints).map(({ name }, i) => [name, hostPorts[i] ?? null]))
}

function endpointPorts({ pod, task }: PodLaunch) {
  const endpoints = pod.containers.flatMap((container) => container.endpoints)
  return endpoints.map(({ containerPort, protocol }, i) => {
    const hostPort = task.hostPorts[i] ?? null
    return { hostPort, containerPort: containerPort || (hostPort ?? 0), protocol: protocol?.join(',') ?? 'tcp' }
  })
}

/** Simplified: takes from the roles in the offer's order, where Marathon packs each amount into one role. */
function takeScalars(from: Resources, amounts: PodResources): Resources {
  const usable = (name: string) => from.filter((resource) => resource.name === name && resource.volume === undefined)
  return SCALARS.flatMap((name) => takeAmount(usable(name), toMilli(amounts[name])))
}

function endpointVariables({ pod, task }: PodLaunch): Readonly<Record<string, string>> {
  const hostPorts = hostPortsByName(pod, task)
  const isHostMode = pod.networks.some(({ mode }) => mode === 'host')
  const entries = pod.containers
    .flatMap(({ endpoints }) => endpoints)
    .flatMap(({ name, containerPort }) => {
      const hostPort = hostPorts.get(name) ?? null
      const ports = { ENDPOINT: isHostMode ? hostPort : containerPort, EP_HOST: hostPort, EP_CONTAINER: containerPort }
      const suffix = name.toUpperCase().replaceAll(/[^A-Z0-9_]+/g, '_')
      return Object.entries(ports).flatMap(([prefix, port]) =>
        port === null ? [] : [[`${prefix}_${suffix}`, String(port)] as const],
      )
    })
  return Object.fromEntries(entries)
}

function environment(launch: PodLaunch, container: PodContainer, taskId: string): Readonly<Record<string, string>> {
  const { pod, instance, task } = launch
  const { cpus, mem, disk, gpus } = container.resources
  const declared = Object.entries({ ...pod.environment, ...container.environment }) // Non-strings refer to secrets.
  return {
    ...Object.fromEntries(
      declared.flatMap(([name, value]) => (typeof value === 'string' ? [[name, value] as const] : [])),
    ),
    HOST: task.placement.hostname,
    MESOS_TASK_ID: taskId,
    MESOS_EXECUTOR_ID: podExecutorId(instance.id),
    MARATHON_APP_ID: pod.id,
    MARATHON_APP_VERSION: formatIso(instance.spec.version),
    MARATHON_CONTAINER_ID: container.name,
    MARATHON_APP_ENFORCE_GROUP_ROLE: 'FALSE',
    MARATHON_CONTAINER_RESOURCE_CPUS: javaDouble(cpus),
    MARATHON_CONTAINER_RESOURCE_MEM: javaDouble(mem),
    MARATHON_CONTAINER_RESOURCE_DISK: javaDouble(disk),
    MARATHON_CONTAINER_RESOURCE_GPUS: String(gpus),
    ...Object.fromEntries(labelVariables({ ...pod.labels, ...container.labels })),
    ...endpointVariables(launch),
  }
}

function commandLine({ exec }: PodContainer): Pick<CommandInfo, 'shell' | 'value' | 'arguments'> {
  if (exec === null) return { shell: false }
  if ('shell' in exec.command) return { shell: true, value: exec.command.shell }
  const { argv } = exec.command
  return { shell: false, ...(exec.overrideEntrypoint === true ? { value: argv[0] ?? '' } : {}), arguments: argv }
}

function containerInfo({ legacySharedCgroups }: Pod, image: PodContainer['image'] = null): ContainerInfo {
  return {
    type: 'MESOS',
    ...(image ? { image: image.id, forcePullImage: image.forcePull ?? false } : {}),
    linuxInfo: { shareCgroups: legacySharedCgroups ?? false },
  }
}
