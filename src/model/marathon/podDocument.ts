/** Recognises and reads Marathon pod definitions in JSON that is not validated yet. */
import { asObjects, type Fields, isPlainObject } from '#base/json.ts'

export function isPodDocument(document: unknown): document is Fields {
  return isPlainObject(document) && Array.isArray(document['containers'])
}

/** The simulator represents a pod as an app with an extra key, `pod`. Returns its value, or null for a real app. */
export function embeddedPod(app: unknown): Fields | null {
  return isPlainObject(app) && isPodDocument(app['pod']) ? app['pod'] : null
}

/** The scenario action, without its time, that creates a pod or replaces the pod `id` (such as `/web`). */
export function podRequest(body: Fields, id: string | null = null, force = false) {
  return {
    do: 'request',
    method: id === null ? 'POST' : 'PUT',
    path: `/v2/pods${id ?? ''}`,
    ...(force ? { query: { force: 'true' } } : {}),
    body,
  } as const
}

/** The pod that an action creates or replaces, or null. */
export function podOfAction(action: object): Fields | null {
  const { do: name, method, path, body } = action as Fields
  const isAboutPod = name === 'request' && method !== 'DELETE' && /^\/v2\/pods(?:[/?]|$)/.test(String(path))
  return isAboutPod && isPlainObject(body) ? body : null
}

export const DEFAULT_EXECUTOR_RESOURCES = { cpus: 0.1, mem: 32, disk: 10 } as const

function numberIn(holder: unknown, key: string, otherwise: number): number {
  const value = isPlainObject(holder) ? holder[key] : undefined
  return typeof value === 'number' ? value : otherwise
}

/** Id, size and scale of a pod under the names that an app has for them; null for another document. */
export function podSummary(document: unknown): Fields | null {
  if (!isPodDocument(document)) return null
  const total = (name: 'cpus' | 'mem'): number => {
    const executor = numberIn(document['executorResources'], name, DEFAULT_EXECUTOR_RESOURCES[name])
    const parts = [executor, ...asObjects(document['containers']).map(({ resources }) => numberIn(resources, name, 0))]
    // Sums in thousandths, as Mesos does, to avoid floating-point errors.
    return parts.reduce((sum, part) => sum + Math.round(part * 1000), 0) / 1000
  }
  const instances = numberIn(document['scaling'], 'instances', 1)
  return { id: document['id'], cpus: total('cpus'), mem: total('mem'), instances }
}
