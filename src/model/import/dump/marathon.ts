/**
 * Finds the app or pod definition for each Marathon task in a master's saved state. We use the definitions that the
 * user imported (`saved`), and guess minimal ones from the tasks' resources for the rest. `notes` collects warnings.
 */
import { pushTo } from '#base/collections.ts'
import { EMPTY_CLUSTER } from '../../marathon/answer.ts'
import { canonicalPath, parsePodTaskId, parseTaskId } from '../../marathon/ids.ts'
import { parseRunSpec } from '../../marathon/pod.ts'
import { DEFAULT_EXECUTOR_RESOURCES } from '../../marathon/podDocument.ts'
import { countRanges, portRanges, type Resources, scalarMilli } from '../../resources.ts'
import type { JsonDocument } from '../../scenario/document.ts'
import { UNKNOWN_COMMAND } from '../../secrets/placeholders.ts'
import { DCOS_FEATURES } from '../dcos.ts'
import { appErrorsOf } from '../validateApps.ts'
import type { Notes } from '../note.ts'
import type { DumpedTask } from './read.ts'

/** A running task, with the resources that the import has assigned to it on its agent. */
export interface HeldTask {
  readonly task: DumpedTask
  /** Resources of the task with the roles of their reservations. */
  readonly held: Resources
  /** Likewise, of its executor if the dump lists one. */
  readonly executor: Resources
}

type Amounts = Readonly<Record<string, number>>

function amountsOf(resources: Resources) {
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

/** Containers and executor are those of the instance with the most running containers. The first gets all ports. */
function guessedPod(id: string, tasks: readonly HeldTask[], role: string): JsonDocument {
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

function guessedApp(id: string, tasks: readonly HeldTask[], role: string): JsonDocument {
  const { held, task } = tasks.at(-1) as HeldTask
  const ports = countRanges(portRanges(held))
  const { cpus, mem, disk, gpus } = amountsOf(held)
  const roles = [...new Set(held.map((resource) => resource.role))]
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

/** Whether Marathon accepts some of the apps only with the features that DC/OS enables. */
export function needFeatures(apps: readonly JsonDocument[], role: string): boolean {
  return apps.some((app) => !parseRunSpec(app, { ...EMPTY_CLUSTER, defaultRole: role }).ok)
}

/** Documents for the apps and pods of all tasks, and for saved ones without tasks. */
export function savedOrGuessedApps(
  tasks: readonly HeldTask[],
  saved: ReadonlyMap<string, JsonDocument>,
  role: string,
  notes: Notes,
): readonly JsonDocument[] {
  const tasksByApp = new Map<string, HeldTask[]>()
  for (const heldTask of tasks) {
    const id = (parseTaskId(heldTask.task.id) ?? parsePodTaskId(heldTask.task.id))?.app
    if (id !== undefined) pushTo(tasksByApp, id, heldTask)
  }
  const apps: JsonDocument[] = []
  const cluster = { ...EMPTY_CLUSTER, defaultRole: role, features: new Set(DCOS_FEATURES) }
  for (const [id, app] of saved) {
    const read = parseRunSpec(app, cluster)
    if (read.ok) apps.push(app)
    else {
      const [error] = appErrorsOf(read.error, app, cluster)
      const reason = [error?.path, error?.words].filter(Boolean).join(': ')
      notes.add(tasksByApp.has(id) ? 'appRefused' : 'appLeftOut', `${id} (${reason})`)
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
  return apps
}
