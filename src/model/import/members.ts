/** Lists the apps, pods and groups of a document, each with its place in it, for errors and warnings. */
import { asList, isPlainObject } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { isPodDocument } from '../marathon/podDocument.ts'
import type { JsonDocument } from '../scenario/document.ts'

export interface LocatedDefinition {
  readonly kind: 'app' | 'pod' | 'group'
  /** Absolute and canonical. */
  readonly id: string
  readonly document: JsonDocument
  /** JSON pointer. */
  readonly path: string
  /** The id of the group to which its dependencies are relative. */
  readonly base: string
}

/** Unlike `canonicalPath`, this keeps the mistakes in an id, such as `//`, which validation must see. */
function absoluteId({ id }: JsonDocument, parent: string): string {
  if (typeof id !== 'string' || id === '') return parent
  if (id.startsWith('/')) return id
  return parent === '/' ? `/${id}` : `${parent}/${id}`
}

/** `group`: the id of the group that lists the value, if one does. */
function appOrPod(value: unknown, path: string, group?: string): readonly LocatedDefinition[] {
  if (!isPlainObject(value)) return []
  // The status of a pod has its document in `spec`.
  if (isPodDocument(value['spec'])) return appOrPod(value['spec'], `${path}/spec`, group)
  const kind = isPodDocument(value) ? 'pod' : 'app'
  const base = group ?? '/'
  const id = absoluteId(value, base)
  // To be validated alone, a group's member needs its absolute id. Only an app in the root group keeps the written one.
  const keepsId = group === undefined || (group === '/' && kind === 'app') || typeof value['id'] !== 'string'
  return [{ kind, id: canonicalPath(id), document: keepsId ? value : { ...value, id }, path, base }]
}

/** An entry of a group's `pods` is a pod even without a list of `containers`, and is then refused as one. */
function listedPod(value: unknown, path: string, group?: string): readonly LocatedDefinition[] {
  return isPlainObject(value) ? appOrPod({ ...value, containers: asList(value['containers']) }, path, group) : []
}

/** A group, followed by everything in it. */
export function listGroupDefinitions(group: unknown, path: string, parent = '/'): readonly LocatedDefinition[] {
  if (!isPlainObject(group)) return []
  const id = absoluteId(group, parent)
  const list = (key: string, read: typeof appOrPod): readonly LocatedDefinition[] =>
    asList(group[key]).flatMap((item, k) => read(item, `${path}/${key}/${k}`, id))
  return [
    { kind: 'group', id: canonicalPath(id), document: group, path, base: id },
    ...list('apps', appOrPod),
    ...list('pods', listedPod),
    ...list('groups', listGroupDefinitions),
  ]
}

/** `value`: an app, a pod, a group, a list or a saved answer of Marathon. */
export function listDefinitions(value: unknown, path = ''): readonly LocatedDefinition[] {
  if (Array.isArray(value)) return value.flatMap((item, k) => appOrPod(item, `${path}/${k}`))
  if (!isPlainObject(value)) return []
  if (isPlainObject(value['app']) && !('id' in value)) return appOrPod(value['app'], `${path}/app`)
  const isGroup = ['apps', 'pods', 'groups'].some((key) => Array.isArray(value[key]))
  return isGroup ? listGroupDefinitions(value, path) : appOrPod(value, path)
}
