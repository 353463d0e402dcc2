/**
 * Finds the app or pod definition for each Marathon task in a master's saved state. We use the definitions that the
 * user imported (`saved`), and guess minimal ones from the tasks' resources for the rest. `notes` collects warnings.
 */
import { pushTo } from '#base/collections.ts'
import { EMPTY_CLUSTER } from '../../marathon/answer.ts'
import { canonicalPath, parsePodTaskId, parseTaskId } from '../../marathon/ids.ts'
import { parseRunSpec } from '../../marathon/pod.ts'
import { countRanges, portRanges } from '../../resources.ts'
import type { JsonDocument } from '../../scenario/document.ts'
import { UNKNOWN_COMMAND } from '../../secrets/placeholders.ts'
import { DCOS_FEATURES } from '../dcos.ts'
import { appErrorsOf } from '../validateApps.ts'
import type { Notes } from '../note.ts'
import { amountsOf, guessedPod } from './guessedPod.ts'
import type { HeldTask } from './types.ts'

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
      notes.add(
        tasksByApp.has(id) ? 'appRefused' : 'appLeftOut',
        `${id} (${[error?.path, error?.words].filter(Boolean).join(': ')})`,
      )
    }
  }
  const acceptedIds = new Set(apps.map(({ id }) => canonicalPath(String(id))))
  for (const [id, appTasks] of tasksByApp) {
    if (acceptedIds.has(id)) continue
    const podTasks = appTasks.filter(({ task }) => parsePodTaskId(task.id) !== null)
    apps.push(podTasks.length > 0 ? guessedPod(id, podTasks, role) : guessedApp(id, appTasks, role))
    if (saved.size > 0) notes.add('appGuessed', id)
  }
  return apps
}
