/**
 * A pod as a run spec: an `App` with the resources and ports of all containers and of the executor, and the pod itself
 * in `pod`. Deployments, launch queue and offer matching therefore treat pods and apps alike, as Marathon does.
 * Source: PodsResource.scala, PodNormalization.scala, PodDefinition.scala.
 */
import type { Result } from '#base/result.ts'
import { type ClusterView, EMPTY_CLUSTER, validateAndNormalise, parseApp, readBody } from './answer.ts'
import { catchRejection, type MarathonError, validate } from './errors.ts'
import { defaultUnreachableStrategy, defaultUpgrade } from './normalise.ts'
import { isPodDocument } from './podDocument.ts'
import { appDocument } from './read.ts'
import { type Pod, type PodResources, podDocument } from './readPod.ts'
import { checkPod, checkPodUpdate, checkResidentRole, asAppConstraint, isResidentPod } from './rulesPod.ts'
import { checkPodInTree } from './rulesTree.ts'
import type { App, Container, Volume } from './shape.ts'
import { commandText, healthCheckOf } from './writePod.ts'
import { withinInstanceLimits } from './instanceLimits.ts'

/** Parses a new pod or app, whichever the document is, and applies the simulator's instance limit. */
export function parseRunSpec(document: unknown, cluster: ClusterView): Result<App, MarathonError> {
  return withinInstanceLimits(isPodDocument(document) ? parsePod(document, cluster) : parseApp(document, cluster))
}

/**
 * Parses a document as `POST` and `PUT /v2/pods` do: validates it, adds defaults, then checks it against the cluster.
 * `old`: the pod that it replaces. `mayChangeRole` matters only for a resident pod (with persistent volumes).
 */
export function parsePod(
  document: unknown,
  cluster: ClusterView = EMPTY_CLUSTER,
  old: App | null = null,
  mayChangeRole = true,
): Result<App, MarathonError> {
  // Each step throws if it finds errors, and `catchRejection` turns them into the result.
  return catchRejection(() => {
    const given = readBody(document, podDocument)
    validate((errors) => checkPod(given.pod, cluster, errors))
    const pod = withDefaults(given.pod, cluster)
    const spec = runSpecOf(validatedStubApp(pod, old, cluster), pod, given.instances)
    const roleToKeep = old && !mayChangeRole ? old.role : null
    if (isResidentPod(pod)) validate((errors) => checkResidentRole(spec.role, roleToKeep, errors))
    validate((errors) => checkPodInTree(spec.id, cluster, errors))
    if (old) validate((errors) => checkPodUpdate(old, spec, errors))
    return spec
  })
}

function withDefaults(pod: Pod, { defaultNetworkName }: ClusterView): Pod {
  const isResident = isResidentPod(pod)
  const { minimumHealthCapacity, maximumOverCapacity } = defaultUpgrade(isResident)
  const { networks, scheduling } = pod
  return {
    ...withHostPorts(pod),
    networks: networks.map((network) =>
      network.mode === 'container' ? { ...network, name: network.name ?? defaultNetworkName } : network,
    ),
    scheduling: {
      ...scheduling,
      upgrade: scheduling.upgrade ?? { minimumHealthCapacity, maximumOverCapacity },
      unreachableStrategy: scheduling.unreachableStrategy ?? defaultUnreachableStrategy(isResident),
    },
  }
}

/** Outside container networks every endpoint gets a host port. */
function withHostPorts(pod: Pod): Pod {
  if (pod.networks.some(({ mode }) => mode === 'container')) return pod
  const containers = pod.containers.map((container) => ({
    ...container,
    endpoints: container.endpoints.map((endpoint) => ({ ...endpoint, hostPort: endpoint.hostPort ?? 0 })),
  }))
  return { ...pod, containers }
}

/** A pod's id and roles follow the rules for apps, so we validate a stub app that has only these and a dummy `cmd`. */
function validatedStubApp({ id, role, scheduling }: Pod, old: App | null, cluster: ClusterView) {
  const { acceptedResourceRoles: roles } = scheduling.placement
  const stub = readBody({ id, role, acceptedResourceRoles: roles.length > 0 ? roles : null, cmd: 'pod' }, appDocument)
  // Pods have their own rules for changed volumes and for conflicting ids, so both are hidden from the rules for apps.
  const oldWithoutVolumes = old && { ...old, container: null }
  return validateAndNormalise(stub, oldWithoutVolumes, { ...cluster, apps: [], groups: [], pods: [] })
}

function runSpecOf(stubApp: App, pod: Pod, instances: number): App {
  const { labels, user, secrets, environment, scheduling, containers } = pod
  const { backoff, backoffFactor, maxLaunchDelay } = scheduling.backoff
  return {
    ...stubApp,
    ...containerAndPortsOf(pod),
    labels,
    user,
    secrets,
    instances,
    env: environment,
    cmd: containers.map(({ name, exec }) => `${name}: ${exec ? commandText(exec.command) : 'entrypoint'}`).join('; '),
    constraints: scheduling.placement.constraints.map(asAppConstraint),
    upgradeStrategy: scheduling.upgrade ?? stubApp.upgradeStrategy,
    unreachableStrategy: scheduling.unreachableStrategy ?? stubApp.unreachableStrategy,
    killSelection: scheduling.killSelection,
    gpus: totalOf(pod, 'gpus'),
    cpus: totalOf(pod, 'cpus'),
    mem: totalOf(pod, 'mem'),
    disk: totalOf(pod, 'disk'),
    fetch: pod.containers.flatMap(({ artifacts }) => artifacts),
    backoffSeconds: backoff,
    backoffFactor,
    maxLaunchDelaySeconds: maxLaunchDelay,
    // Marathon gets one combined health result for an instance, so the first check stands for all of them here.
    healthChecks: pod.containers.flatMap((container) => healthCheckOf(container, pod) ?? []).slice(0, 1),
    pod: { ...pod, id: stubApp.id, role: stubApp.role },
  }
}

/** Sum of one resource over executor and containers, added in thousandths to avoid floating-point errors. */
function totalOf({ executorResources, containers }: Pod, name: keyof PodResources): number {
  const parts = [{ gpus: 0, ...executorResources }, ...containers.map(({ resources }) => resources)]
  return parts.reduce((sum, part) => sum + Math.round(part[name] * 1000), 0) / 1000
}

/** Endpoints as port mappings, the only form of an app's ports that can mix fixed, dynamic and no host ports. */
function containerAndPortsOf(pod: Pod): Pick<App, 'container' | 'networks' | 'portDefinitions'> {
  const portMappings = pod.containers
    .flatMap(({ endpoints }) => endpoints)
    .map(({ name, containerPort, hostPort }) => ({
      name,
      hostPort,
      containerPort: containerPort ?? 0,
      servicePort: 0,
      protocol: 'tcp' as const,
      labels: {},
      networkNames: [],
    }))
  // The executor holds a pod's persistent volumes, under their names.
  const volumes = pod.volumes.flatMap(({ name, persistent }): Volume[] =>
    persistent === null ? [] : [{ kind: 'persistent', containerPath: name, persistent, mode: 'RW' }],
  )
  // An app has only one image, so the duration and failure of a pull are simulated with the pod's first image.
  const image = pod.containers.find((member) => member.image)?.image
  const docker = image
    ? { image: image.id, forcePullImage: image.forcePull ?? false, privileged: false, parameters: [], pullConfig: null }
    : null
  const container: Container = { type: 'MESOS', docker, portMappings, volumes, linuxInfo: null }
  // Port mappings need a container network, so the app gets a dummy one. The real networks stay in `App.pod`.
  return { container, networks: [{ mode: 'container', name: 'pod', labels: {} }], portDefinitions: [] }
}
