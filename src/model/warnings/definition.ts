/**
 * Warnings about a definition that Marathon accepts in silence, although it does not do what it seems to say. They are
 * the same in a scenario, in `app --check` and in the form. Paths are relative to the given document.
 */
import { asObjects, asTexts, fieldOf, isPlainObject, listOf } from '#base/json.ts'
import { asWritten } from '../import/apps.ts'
import { canonicalPath, groupsAbove } from '../marathon/ids.ts'
import { isHostMode } from '../marathon/migrate.ts'
import { isPodDocument } from '../marathon/podDocument.ts'
import { servicePortOnly } from '../marathon/servicePorts.ts'
import type { App } from '../marathon/shape.ts'
import { repeatedHostPort } from '../marathon/task.ts'
import { unknownKeysOf } from '../marathon/unknownKeys.ts'
import { pointer, valueAt } from '../pointer.ts'
import { closest } from '../scenario/closest.ts'
import type { ForeignDocument } from '../scenario/document.ts'
import { meant, warning, type Warning } from './warning.ts'

export function keyWarnings(document: ForeignDocument, kind: 'app' | 'group' | 'pod'): readonly Warning[] {
  return unknownKeysOf(asWritten(document), kind).map((key) =>
    warning('unknownKey', pointer(...key.path), key.belongs === null ? meant(key.meant) : { belongs: key.belongs }),
  )
}

const MAPPINGS = [
  ['container', 'portMappings'],
  ['container', 'docker', 'portMappings'],
]

/** Source: AppNormalization.scala, maybeDropPortMappings; PortsMatcher.scala, createPortsResources. */
function* portWarnings(document: ForeignDocument, app: App): Generator<Warning> {
  const servicePort = servicePortOnly(app)
  if (servicePort !== null) yield warning('servicePort', '', { port: String(servicePort) })
  const keys = MAPPINGS.find((path) => asObjects(valueAt(document, path)).length > 0)
  if (!keys) return
  const port = repeatedHostPort(app)
  if (isHostMode(app.networks)) yield warning('mappingsDropped', pointer(...keys))
  else if (port !== undefined) yield warning('portMappedTwice', pointer(...keys), { port: String(port) })
}

/** Mesos runs all checks of a pod, and those of an app with these protocols. Source: health_checker.cpp, failure. */
function* checkWarnings(document: ForeignDocument): Generator<Warning> {
  const killsAtOnce = (...keys: readonly (string | number)[]) =>
    warning('killsAtOnce', pointer(...keys, 'maxConsecutiveFailures'))
  const isZero = (check: unknown): boolean => fieldOf(check, 'maxConsecutiveFailures') === 0
  for (const [k, check] of listOf(document, 'healthChecks').entries())
    if (isZero(check) && /^(?:COMMAND|MESOS_)/.test(String(fieldOf(check, 'protocol'))))
      yield killsAtOnce('healthChecks', k)
  for (const [k, container] of listOf(document, 'containers').entries())
    if (isZero(fieldOf(container, 'healthCheck'))) yield killsAtOnce('containers', k, 'healthCheck')
}

/** `app`: the app or pod as Marathon stores it after this document; null if that is unknown. */
export function definitionWarnings(document: ForeignDocument, app: App | null): readonly Warning[] {
  return [...(app ? portWarnings(document, app) : []), ...checkWarnings(document)]
}

/** An app or a group in a document. */
export interface Member {
  readonly id: string
  readonly isGroup: boolean
  readonly document: ForeignDocument
  readonly path: string
  /** The group to which its dependencies are relative. */
  readonly base: string
}

/** The apps and groups of an app, a group, a list or a saved answer. */
export function membersOf(value: unknown, path = '', parent = '/'): readonly Member[] {
  if (Array.isArray(value)) return value.flatMap((item, k) => membersOf(item, path + pointer(k), parent))
  if (!isPlainObject(value) || isPodDocument(value)) return []
  if (!('id' in value) && isPlainObject(value['app'])) return membersOf(value['app'], `${path}/app`, parent)
  const id = canonicalPath(typeof value['id'] === 'string' ? value['id'] : '', parent)
  const lists = ['apps', 'groups', 'pods'].filter((key) => Array.isArray(value[key]))
  const isGroup = lists.length > 0 || /\/groups\/\d+$/.test(path)
  const own = { id, isGroup, document: value, path, base: isGroup ? id : parent }
  return [own, ...lists.flatMap((key) => membersOf(value[key], path + pointer(key), id))]
}

/** What a dependency can name. */
export interface KnownIds {
  readonly apps: ReadonlySet<string>
  readonly groups: ReadonlySet<string>
}

export function knownIds(members: readonly { readonly id: string; readonly isGroup?: boolean }[]): KnownIds {
  return {
    apps: new Set(members.flatMap(({ id, isGroup }) => (isGroup ? [] : id))),
    groups: new Set(['/', ...members.flatMap(({ id, isGroup }) => [...groupsAbove(id), ...(isGroup ? [id] : [])])]),
  }
}

/** Among more ids than this, the search for a similar one would take too long. */
const MAX_SUGGESTED = 2000

/** An app can depend on apps and groups, a group only on groups. Source: RootGroup.scala, applicationDependencies. */
export function* dependencyWarnings(members: readonly Member[], { apps, groups }: KnownIds): Generator<Warning> {
  for (const member of members)
    for (const [k, given] of asTexts(member.document['dependencies']).entries()) {
      const id = canonicalPath(given, member.base)
      if (groups.has(id) || (apps.has(id) && !member.isGroup)) continue
      const path = member.path + pointer('dependencies', k)
      const others = apps.size > MAX_SUGGESTED ? [] : [...apps, ...groups].filter((other) => other !== member.id)
      yield apps.has(id)
        ? warning('dependencyOnApp', path, { id })
        : warning('unknownDependency', path, { id, ...meant(closest(id, others)) })
    }
}

/** The warnings with their paths below that of their document. */
export function below(path: string, warnings: Iterable<Warning>): readonly Warning[] {
  return Array.from(warnings, (one) => ({ ...one, path: path + one.path }))
}
