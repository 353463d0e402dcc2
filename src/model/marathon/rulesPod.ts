/** Rules that only pods have. Messages are Marathon's. Source: PodsValidation.scala, Group.scala. */
import type { Findings } from './errors.ts'
import { groupsAbove } from './ids.ts'
import type { Pod, PodContainer } from './podShape.ts'
import type { Neighbours } from './rules.ts'

function isUnique(values: readonly unknown[]): boolean {
  return new Set(values).size === values.length
}

function checkEndpoints({ networks }: Pod, { endpoints }: PodContainer, path: string, findings: Findings): void {
  const has = (mode: string) => networks.some((network) => network.mode === mode)
  endpoints.forEach(({ containerPort, protocol }, index) => {
    const at = `${path}/endpoints(${index})`
    if (containerPort === null)
      findings.demand(!has('container'), `${at}/containerPort`, 'is required when using container-mode networking')
    else findings.demand(!has('host'), `${at}/containerPort`, 'is not allowed when using host-mode networking')
    findings.demand(
      isUnique(protocol),
      `${at}/protocol`,
      'Duplicate protocols within the same endpoint are not allowed',
    )
  })
}

function checkHealth({ healthCheck: check, endpoints }: PodContainer, path: string, findings: Findings): void {
  if (check === null) return
  const { http, tcp, exec, timeoutSeconds, intervalSeconds } = check
  const tooLong = `got ${timeoutSeconds}, expected less than ${intervalSeconds}`
  findings.demand(timeoutSeconds < intervalSeconds, `${path}/timeoutSeconds`, tooLong)
  for (const [kind, probe] of Object.entries({ http, tcp })) {
    const isKnown = probe === null || endpoints.some(({ name }) => name === probe.endpoint)
    findings.demand(isKnown, `${path}/${kind}/endpoint`, 'contained in the container endpoints')
  }
  const kinds = [http, tcp, exec].filter((kind) => kind !== null)
  findings.demand(kinds.length === 1, path, 'Only one of http, tcp, or command may be specified')
}

function checkContainer(pod: Pod, container: PodContainer, path: string, findings: Findings): void {
  checkEndpoints(pod, container, path, findings)
  checkHealth(container, `${path}/healthCheck`, findings)
  container.volumeMounts.forEach((mount, index) => {
    const isKnown = pod.volumes.some(({ name }) => name === mount.name)
    findings.demand(isKnown, `${path}/volumeMounts(${index})/name`, 'Referenced Volume in VolumeMount should exist')
  })
  for (const [name, value] of Object.entries(container.environment)) {
    const isKnown = typeof value === 'string' || Object.hasOwn(pod.secrets, value.secret)
    findings.demand(isKnown, `${path}/environment/${name}/secret`, 'references an undefined secret')
  }
}

function checkVolumes({ volumes, containers }: Pod, findings: Findings): void {
  const mounted = new Set(containers.flatMap(({ volumeMounts }) => volumeMounts.map(({ name }) => name)))
  volumes.forEach(({ name, persistent }, index) => {
    const path = `/volumes(${index})`
    findings.demand(mounted.has(name), path, 'volume must be referenced by at least one container')
    findings.demand(persistent === null, path, 'Mesoscope does not simulate persistent volumes of pods')
  })
  findings.demand(isUnique(volumes.map(({ name }) => name)), '/volumes', 'volume names must be unique')
}

export function checkPod(pod: Pod, findings: Findings): void {
  const { containers } = pod
  findings.demand(pod.id.startsWith('/'), '/id', 'Path needs to be absolute')
  findings.demand(pod.user !== '', '/user', 'must not be empty')
  checkVolumes(pod, findings)
  findings.demand(containers.length > 0, '/containers', 'must not be empty')
  containers.forEach((container, index) => checkContainer(pod, container, `/containers(${index})`, findings))
  findings.demand(isUnique(containers.map(({ name }) => name)), '/containers', 'container names must be unique')
  const endpoints = containers.flatMap((container) => container.endpoints)
  // "nust" is Marathon's spelling.
  findings.demand(
    isUnique(endpoints.map(({ name }) => name)),
    '/',
    'endpoint names nust be unique across all containers',
  )
  for (const kind of ['container', 'host'] as const) {
    const ports = endpoints.map((endpoint) => endpoint[`${kind}Port`]).filter((port) => port !== null && port !== 0)
    findings.demand(isUnique(ports), '/', `${kind} ports must be unique across all containers`)
  }
}

/** Checks that no app or group has the pod's id, and that the pod is not inside an app or another pod. */
export function checkPodInTree(id: string, { apps, groups, pods }: Neighbours, findings: Findings): void {
  const appIds = apps.map((app) => app.id)
  const above = groupsAbove(id)
  const isGroup = groups.includes(id) || [...appIds, ...pods].some((other) => groupsAbove(other).includes(id))
  const isInPod = pods.some((other) => above.includes(other))
  const isInApp = appIds.some((other) => above.includes(other))
  findings.demand(!isInApp, '/', 'Groups and Applications may not have the same identifier.')
  findings.demand(!isGroup && !isInPod, '/', 'Groups and Pods may not have the same identifier.')
  findings.demand(!appIds.includes(id), '/', 'Applications and Pods may not share the same id')
}
