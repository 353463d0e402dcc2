/**
 * Paths of apps and the names derived from them. Source: PathId.scala, Instance.scala, Task.scala;
 * docs/reference/marathon.md#app-ids, #names.
 */

/** Path segments reserved for the REST API. */
export const RESERVED_SEGMENTS = ['restart', 'tasks', 'versions', '.', '..'] as const

/** Marathon's pattern for one segment, quoted in its error text. */
export const SEGMENT_PATTERN =
  '^(([a-z0-9]|[a-z0-9][a-z0-9\\-]*[a-z0-9])\\.)*([a-z0-9]|[a-z0-9][a-z0-9\\-]*[a-z0-9])|(\\.|\\.\\.)$'

const SEGMENT_CHARS = /^[a-z0-9.-]*$/
const SEGMENT_ENDS = /^[a-z0-9](?:.*[a-z0-9])?$/
const NAME_CHARS = /^[a-z0-9-]+$/

/**
 * Whether Marathon's JSON schema accepts a path. Checked segment by segment, because the published pattern can take
 * exponential time.
 */
export function matchesPathSchema(text: string): boolean {
  return segments(text).every((part) => part === '..' || (SEGMENT_CHARS.test(part) && SEGMENT_ENDS.test(part)))
}

/** Whether a text is a valid port or network name: lower-case letters, digits, inner dashes. */
export function isName(text: string): boolean {
  return NAME_CHARS.test(text) && !text.startsWith('-') && !text.endsWith('-')
}

/** Whether a text is a valid executor: `//cmd`, a path, or empty. */
export function isValidExecutor(text: string): boolean {
  if (text === '' || text === '//cmd') return true
  return (text.startsWith('/') ? text.slice(1) : text).split('/').every((part) => part !== '')
}

/** Absolute path with `.` and `..` resolved: `web` → `/web`, `/a/../b` → `/b`. */
export function canonicalPath(text: string, base = '/'): string {
  const parts = (text.startsWith('/') ? text : `${base}/${text}`).split('/')
  const resolved: string[] = []
  for (const part of parts) {
    if (part === '..') resolved.pop()
    else if (part !== '' && part !== '.') resolved.push(part)
  }
  return `/${resolved.join('/')}`
}

export function segments(path: string): readonly string[] {
  return path.split('/').filter((part) => part !== '')
}

/** Whether a segment consists of valid names joined by dots. Marathon checks this after the looser JSON schema. */
export function isValidSegment(part: string): boolean {
  return part === '.' || part === '..' || part.split('.').every(isName)
}

/** Groups that contain a path, outermost first, without the root: `/a/b/c` → `/a`, `/a/b`. */
export function groupsAbove(path: string): readonly string[] {
  const parts = segments(path)
  return parts.slice(0, -1).map((_, index) => `/${parts.slice(0, index + 1).join('/')}`)
}

/** Group that contains a path: `/a/b/c` → `/a/b`, `/a` → `/`. */
export function parentGroup(path: string): string {
  return groupsAbove(path).at(-1) ?? '/'
}

/** Whether a path is inside a group, at any depth. */
export function isBelow(path: string, group: string): boolean {
  return group === '/' || path.startsWith(`${group}/`)
}

/** Path for use in ids: `/group/app` → `group_app`. */
export function safePath(path: string): string {
  return segments(path).join('_')
}

/** Sets a uuid's version digit (index 14) to 1, time-based, as in Marathon's ids. */
export function asTimeBasedUuid(uuid: string): string {
  return `${uuid.slice(0, 14)}1${uuid.slice(15)}`
}

/** Instance id: `group_app.instance-<uuid>`. */
export function instanceId(path: string, uuid: string): string {
  return `${safePath(path)}.instance-${uuid}`
}

/** Task id: `<instance id>._app.<incarnation>`. The incarnation counts the instance's launches, from 1. */
export function taskId(instance: string, incarnation: number): string {
  return `${instance}._app.${incarnation}`
}

/** The parts of a task id. Also used for the tasks of BCS, Tencent's Mesos framework. */
export interface TaskName {
  /** Id of the app, pod or BCS process. */
  readonly app: string
  /** Marathon's instance, or BCS' taskgroup. */
  readonly instance: string
  /** Number of the instance's launch, from 1. */
  readonly incarnation: number
}

/** Task id of Marathon before 1.5: `<safe path>.<uuid>`. Source: Task.scala, LegacyId. */
const LEGACY_TASK_ID = /^([^.]+(?:\.[^.]+)*)\.([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$/

/** Inverse of `safePath`: `group_app` → `/group/app`. */
export function appOfSafePath(safe: string): string {
  return `/${safe.split('_').join('/')}`
}

/** App, instance and incarnation of a task id; null if it is not the id of an app's task. */
export function parseTaskId(id: string): TaskName | null {
  const legacy = LEGACY_TASK_ID.exec(id)
  if (legacy) {
    const [, path = '', uuid = ''] = legacy
    return { app: appOfSafePath(path), instance: `${path}.marathon-${uuid}`, incarnation: 1 }
  }
  const match = /^([^.]+(?:\.[^.]+)*)\.(?:instance|marathon)-[0-9a-f-]{36}\._app(?:\.(\d+))?$/.exec(id)
  if (!match) return null
  const [, path = '', incarnation = 1] = match
  return { app: appOfSafePath(path), instance: id.slice(0, id.indexOf('._app')), incarnation: Number(incarnation) }
}

const POD_TASK_SUFFIX = /\.instance-[0-9a-f-]{36}\.[a-z0-9-]+(?:\.\d+)?$/

/** Task id of a pod's container: `<instance id>.<container>.<incarnation>`. Source: Task.scala. */
export function podTaskId(instance: string, container: string, incarnation: number): string {
  return `${instance}.${container}.${incarnation}`
}

/** Pod, instance and container of a container's task id; null for any other id. */
export function parsePodTaskId(id: string): (TaskName & { readonly container: string }) | null {
  const pathEnd = id.search(POD_TASK_SUFFIX)
  if (pathEnd < 0) return null
  const instance = id.slice(0, id.indexOf('.', pathEnd + 1))
  const [container = '', incarnation = 1] = id.slice(instance.length + 1).split('.')
  return { app: appOfSafePath(id.slice(0, pathEnd)), instance, container, incarnation: Number(incarnation) }
}

/** Executor id of a pod's instance: `instance-<safe path>.<uuid>`. */
export function podExecutorId(instance: string): string {
  return `instance-${instance.replace(/\.instance-(?=[0-9a-f-]{36}$)/, '.')}`
}

/** Name of the task in Mesos: the segments in reverse order, joined by dots: `/shop/cart` → `cart.shop`. */
export function mesosTaskName(path: string): string {
  return segments(path).toReversed().join('.')
}

/** `dev` for `/dev/shop/web`; null for an app in the root group. */
export function topLevelGroup(id: string): string | null {
  const [group = null, ...rest] = segments(id)
  return rest.length > 0 ? group : null
}
