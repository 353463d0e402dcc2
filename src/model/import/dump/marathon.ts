/**
 * Finds the app or pod definition for each Marathon task in a dump of /state. We use the definitions that the
 * user imported (`saved`), and guess minimal ones from the tasks' resources for the rest. `notes` collects warnings.
 */
import { pushTo } from '#base/collections.ts'
import { EMPTY_CLUSTER } from '../../marathon/answer.ts'
import { canonicalPath, parsePodTaskId, parseTaskId } from '../../marathon/ids.ts'
import { parseRunSpec } from '../../marathon/pod.ts'
import { DEFAULT_EXECUTOR_RESOURCES } from '../../marathon/podDocument.ts'
import { sizeOfRanges, portRanges, type Resources, scalarMilli } from '../../resources.ts'
import type { JsonDocument } from '../../scenario/document.ts'
import { UNKNOWN_COMMAND } from '../../secrets/placeholders.ts'
import { DCOS_FEATURES, DCOS_COMMON_MARATHON_FLAGS, DCOS_ROLE } from '../dcos.ts'
import { appErrorsOf } from '../validateApps.ts'
import type { Notes } from '../note.ts'
import type { PlacedTask } from './placement.ts'

export interface MarathonApps {
  /** Documents for the apps and pods of all tasks, and for saved ones without tasks. */
  readonly apps: readonly JsonDocument[]
  /** The saved apps and pods without tasks that Marathon refuses. */
  readonly refused: readonly JsonDocument[]
}

export function savedOrGuessedApps(
  tasks: readonly PlacedTask[],
  saved: ReadonlyMap<string, JsonDocument>,
  role: string,
  notes: Notes,
): MarathonApps {
  const tasksByApp = new Map<string, PlacedTask[]>()
  for (const placed of tasks) {
    const id = (parseTaskId(placed.task.id) ?? parsePodTaskId(placed.task.id))?.app
    if (id !== undefined) pushTo(tasksByApp, id, placed)
  }
  const apps: JsonDocument[] = []
  const refused: JsonDocument[] = []
  const cluster = { ...EMPTY_CLUSTER, defaultRole: role, features: new Set(DCOS_FEATURES) }
  for (const [id, app] of saved) {
    const parsed = parseRunSpec(app, cluster)
    if (parsed.ok) apps.push(app)
    else {
      const [error] = appErrorsOf(parsed.error, app, cluster)
      const reason = [error?.path, error?.message].filter(Boolean).join(': ')
      notes.add(tasksByApp.has(id) ? 'appRefused' : 'appLeftOut', `${id} (${reason})`)
      if (!tasksByApp.has(id)) refused.push(app)
    }
  }
  const acceptedIds = new Set(apps.map(({ id }) => canonicalPath(String(id))))
  for (const [id, appTasks] of tasksByApp) {
    if (acceptedIds.has(id)) continue
    const podTasks = appTasks.filter(({ task }) => parsePodTaskId(task.id) !== null)
    apps.push(podTasks.length > 0 ? guessedPod(id, podTasks, role) : guessedApp(id, appTasks, role))
    // If the user has imported no definitions, all are guessed, which needs no warning for each.
    if (saved.size > 0) notes.add('appGuessed', id)
  }
  return { apps, refused }
}

/** The flags with which a Marathon in this role accepts the apps: those of DC/OS, only its features, or none. */
export function marathonFlagsFor(apps: readonly JsonDocument[], role: string) {
  if (role === DCOS_ROLE) return DCOS_COMMON_MARATHON_FLAGS
  const acceptsAll = apps.every((app) => parseRunSpec(app, { ...EMPTY_CLUSTER, defaultRole: role }).ok)
  return acceptsAll ? {} : { enableFeatures: DCOS_FEATURES }
}

function guessedApp(id: string, tasks: readonly PlacedTask[], role: string): JsonDocument {
  const { allocated, task } = tasks.at(-1) as PlacedTask
  const ports = sizeOfRanges(portRanges(allocated))
  const { cpus, mem, disk, gpus } = amountsOf(allocated)
  const roles = [...new Set(allocated.map((resource) => resource.role))]
  return {
    id,
    ...(task.image === ''
      ? { cmd: UNKNOWN_COMMAND }
      : { container: { type: 'DOCKER', docker: { image: task.image } } }),
    cpus,
    mem,
    ...(disk === 0 ? {} : { disk }),
    ...(gpus === 0 ? {} : { gpus }),
    instances: tasks.length,
    portDefinitions: Array.from({ length: ports }, () => ({ port: 0 })),
    ...(roles.includes(role) && role !== '*' ? { acceptedResourceRoles: roles } : {}),
  }
}

/** Copies the instance with the most running containers, and gives all its ports to the first container. */
function guessedPod(id: string, tasks: readonly PlacedTask[], role: string): JsonDocument {
  const instances = new Map<string, PlacedTask[]>()
  for (const placed of tasks) pushTo(instances, parsePodTaskId(placed.task.id)?.instance ?? '', placed)
  const largestInstance = [...instances.values()].reduce((a, b) => (b.length >= a.length ? b : a))
  const executor = largestInstance[0]?.allocatedToExecutor ?? []
  const all = [...executor, ...largestInstance.flatMap(({ allocated }) => allocated)]
  const endpoints = Array.from({ length: sizeOfRanges(portRanges(all)) }, (_, i) => ({ name: `port${i}`, hostPort: 0 }))
  const containers = largestInstance.map(({ task, allocated }, i) => ({
    name: parsePodTaskId(task.id)?.container,
    ...(task.image === ''
      ? { exec: { command: { shell: UNKNOWN_COMMAND } } }
      : { image: { kind: 'DOCKER', id: task.image } }),
    resources: atLeast(amountsOf(allocated), MIN_CONTAINER),
    ...(i === 0 && endpoints.length > 0 ? { endpoints } : {}),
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

type Amounts = Readonly<Record<string, number>>

function amountsOf(resources: Resources) {
  const amount = (name: string): number => scalarMilli(resources, name) / 1000
  return { cpus: amount('cpus'), mem: amount('mem'), disk: amount('disk'), gpus: amount('gpus') }
}

const MIN_CONTAINER = { cpus: 0.001, mem: 0.001 }

/** Raises each amount to the minimum that Marathon accepts. */
function atLeast(amounts: Amounts, minimum: Amounts): Amounts {
  return Object.fromEntries(Object.entries(amounts).map(([name, value]) => [name, Math.max(value, minimum[name] ?? 0)]))
}
