/** Reconstructs from its tasks the definition of a pod that an imported dump lacks. */
import { pushTo } from '#base/collections.ts'
import { parsePodTaskId } from '../../marathon/ids.ts'
import { DEFAULT_EXECUTOR_RESOURCES } from '../../marathon/podDocument.ts'
import { countRanges, portRanges, type Resources, scalarMilli } from '../../resources.ts'
import type { JsonDocument } from '../../scenario/document.ts'
import { UNKNOWN_COMMAND } from '../../secrets/placeholders.ts'
import type { HeldTask } from './types.ts'

type Amounts = Readonly<Record<string, number>>

export function amountsOf(resources: Resources) {
  const [cpus = 0, mem = 0, disk = 0, gpus = 0] = ['cpus', 'mem', 'disk', 'gpus'].map(
    (name) => scalarMilli(resources, name) / 1000,
  )
  return { cpus, mem, disk, gpus }
}

const MIN_CONTAINER = { cpus: 0.001, mem: 0.001 }

/** Raises each amount to the minimum that Marathon accepts. */
function atLeast(amounts: Amounts, minimum: Amounts): Amounts {
  return Object.fromEntries(Object.entries(amounts).map(([name, value]) => [name, Math.max(value, minimum[name] ?? 0)]))
}

/** Containers and executor are those of the instance with the most running containers. */
export function guessedPod(id: string, tasks: readonly HeldTask[], role: string): JsonDocument {
  const instances = new Map<string, HeldTask[]>()
  for (const held of tasks) pushTo(instances, parsePodTaskId(held.task.id)?.instance ?? '', held)
  const fullest = [...instances.values()].reduce((most, own) => (own.length >= most.length ? own : most))
  const executor = fullest[0]?.executor ?? []
  const all = [...executor, ...fullest.flatMap(({ held }) => held)]
  const endpoints = Array.from({ length: countRanges(portRanges(all)) }, (_, k) => ({ name: `port${k}`, hostPort: 0 }))
  const containers = fullest.map(({ task, held }, k) => ({
    name: parsePodTaskId(task.id)?.container,
    ...(task.image === ''
      ? { exec: { command: { shell: UNKNOWN_COMMAND } } }
      : { image: { kind: 'DOCKER', id: task.image } }),
    resources: atLeast(amountsOf(held), MIN_CONTAINER),
    ...(k === 0 && endpoints.length > 0 ? { endpoints } : {}),
  }))
  const { gpus: _gpus, ...executorResources } = amountsOf(executor)
  const roles = [...new Set(all.map((resource) => resource.role))]
  return {
    id,
    containers,
    scaling: { kind: 'fixed', instances: instances.size },
    ...(executorResources.cpus > 0
      ? { executorResources: atLeast(executorResources, DEFAULT_EXECUTOR_RESOURCES) }
      : {}),
    ...(roles.includes(role) && role !== '*' ? { scheduling: { placement: { acceptedResourceRoles: roles } } } : {}),
  }
}
