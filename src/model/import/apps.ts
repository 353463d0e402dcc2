/** Turns apps from Marathon's API responses into definitions that can be submitted again, and flattens groups. */
import { asObjects, asTexts, isPlainObject } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { isPodDocument } from '../marathon/podDocument.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { listGroupDefinitions } from './members.ts'

/** Members of an answer that describe the app's state, not its definition. Source: app.raml, AppInfo. */
const STATUS_KEYS = new Set([
  'version',
  'versionInfo',
  'tasks',
  'tasksStaged',
  'tasksRunning',
  'tasksHealthy',
  'tasksUnhealthy',
  'deployments',
  'lastTaskFailure',
  'lastUnusedOffers',
  'queueDelay', // Added by `evidence.ts`.
  'readinessCheckResults',
  'taskStats',
])

/** App without its state and without the `ports` that older answers repeat in addition to `portDefinitions`. */
export function withoutStatusFields(app: JsonDocument): JsonDocument {
  const hasOtherPorts = 'portDefinitions' in app || isPlainObject(app['container'])
  const isFromApi = 'versionInfo' in app || 'tasksStaged' in app
  return Object.fromEntries(
    Object.entries(app).filter(([key]) => !STATUS_KEYS.has(key) && !(isFromApi && hasOtherPorts && key === 'ports')),
  )
}

/**
 * Apps of a group and its subgroups, with full ids. A group's dependencies stay on the group: an app that got them too
 * would be a new version. Source: GroupConversion.scala.
 */
export function appsInGroup(group: JsonDocument, base = '/'): readonly JsonDocument[] {
  const id = canonicalPath(typeof group['id'] === 'string' ? group['id'] : '', base)
  const own = asObjects(group['apps']).map((app) => {
    const dependencies = asTexts(app['dependencies']).map((path) => canonicalPath(path, id))
    return {
      ...app,
      ...(typeof app['id'] === 'string' ? { id: canonicalPath(app['id'], id) } : {}),
      ...(dependencies.length === 0 ? {} : { dependencies }),
    }
  })
  return [...own, ...asObjects(group['groups']).flatMap((inner) => appsInGroup(inner, id))]
}

/** The pod in a pod definition or in the `spec` of a pod status. Documents with `apiVersion` are not pod statuses. */
export function podsIn(value: JsonDocument): readonly JsonDocument[] {
  const pod = isPlainObject(value['spec']) && !('apiVersion' in value) ? value['spec'] : value
  return isPodDocument(pod) && asObjects(pod['containers']).length > 0 ? [pod] : []
}

/** Pods of a group and its subgroups, with full ids. */
export function podsInGroup(group: JsonDocument): readonly JsonDocument[] {
  const pods = listGroupDefinitions(group, '').filter(({ path }) => path.includes('/pods/'))
  return pods.map(({ id, document }) => (typeof document['id'] === 'string' ? { ...document, id } : document))
}
