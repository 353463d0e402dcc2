/**
 * Parses a group document as `POST` and `PUT /v2/groups` do: first its types, then each app by the rules for apps,
 * within the changed tree. Source: GroupsResource.scala, GroupConversion.scala, GroupNormalization.scala.
 */
import { type Result, err, ok } from '#base/result.ts'
import { type ClusterView, validateAndNormalise, readBody } from './answer.ts'
import type { GroupDependencies } from './dependencies.ts'
import { type MarathonError, notValidAt, refusal } from './errors.ts'
import { canonicalPath, isBelow, parentGroup } from './ids.ts'
import { type GroupUpdate, readGroup } from './read.ts'
import type { App, RawApp } from './shape.ts'

/** State of the cluster after the change. */
export interface GroupChange {
  readonly id: string
  readonly apps: readonly App[]
  readonly dependencies: GroupDependencies
}

/** An app of the request, with the id of the group that lists it. */
interface AppInGroup {
  readonly app: RawApp
  readonly group: string
}

interface CollectedUpdate {
  readonly placed: AppInGroup[]
  /** Predicates that return whether an existing app stays although the document does not list it. */
  readonly keeps: ((app: string) => boolean)[]
  /** Group dependencies before the update; `dependencies` holds those after it. */
  readonly known: GroupDependencies
  readonly dependencies: Map<string, readonly string[]>
}

/**
 * Collects the apps and groups of a document. If it omits a list, the existing entries stay; a given list replaces
 * all existing entries.
 */
function collect(update: GroupUpdate, group: string, collected: CollectedUpdate): void {
  for (const app of update.apps ?? []) collected.placed.push({ app, group })
  if (update.apps === null) collected.keeps.push((app) => parentGroup(app) === group)
  if (update.groups === null) collected.keeps.push((app) => isBelow(app, group) && parentGroup(app) !== group)
  // A list of groups drops the dependencies of everything below. A listed group without such a list restores its own part.
  for (const [subgroup, known] of collected.known) {
    if (!isBelow(subgroup, group)) continue
    if (update.groups === null) collected.dependencies.set(subgroup, known)
    else collected.dependencies.delete(subgroup)
  }
  const dependencies = update.dependencies?.map((path) => canonicalPath(path, group))
  collected.dependencies.set(group, dependencies ?? collected.known.get(group) ?? [])
  for (const inner of update.groups ?? []) collect(inner, canonicalPath(inner.id ?? '', group), collected)
}

/** Resolves the app's id and dependencies relative to its group. */
function inGroup({ app, group }: AppInGroup): RawApp {
  const dependencies = app.dependencies.map((path) => canonicalPath(path, group))
  return { ...app, id: canonicalPath(app.id, group), dependencies }
}

function scaleGroup(cluster: ClusterView, id: string, factor: number): GroupChange {
  const apps = cluster.apps.map((app) =>
    isBelow(app.id, id) ? { ...app, instances: Math.ceil(app.instances * factor) } : app,
  )
  return { id, apps, dependencies: cluster.groupDependencies ?? new Map() }
}

/** @param path the group that the request is sent to; the document's id is relative to it */
export function changeGroup(document: unknown, cluster: ClusterView, path = '/'): Result<GroupChange, MarathonError> {
  const read = readBody(document, readGroup)
  if (!read.ok) return read
  const id = canonicalPath(read.value.id ?? '', path)
  if (read.value.scaleBy !== null) return ok(scaleGroup(cluster, id, read.value.scaleBy))
  const known: GroupDependencies = cluster.groupDependencies ?? new Map()
  const collected: CollectedUpdate = { placed: [], keeps: [], known, dependencies: new Map(known) }
  collect(read.value, id, collected)
  const stays = (app: string): boolean => !isBelow(app, id) || collected.keeps.some((keep) => keep(app))
  const apps = cluster.apps.filter((app) => stays(app.id))
  let updated: ClusterView = { ...cluster, apps, groupDependencies: collected.dependencies }
  for (const placed of collected.placed) {
    const raw = inGroup(placed)
    if (parentGroup(raw.id) !== placed.group)
      return err(notValidAt('/id', `Identifier is not child of '${placed.group}'`))
    const app = validateAndNormalise(raw, cluster.apps.find((old) => old.id === raw.id) ?? null, updated)
    if (!app.ok) return app
    updated = { ...updated, apps: [...updated.apps.filter((other) => other.id !== raw.id), app.value] }
  }
  return ok({ id, apps: updated.apps, dependencies: collected.dependencies })
}

/** Handles `POST /v2/groups`, which refuses an existing group. */
export function createGroup(document: unknown, cluster: ClusterView, path = '/'): Result<GroupChange, MarathonError> {
  const change = changeGroup(document, cluster, path)
  if (!change.ok) return change
  const { id } = change.value
  const isGroup = id === '/' || cluster.groups.includes(id) || cluster.apps.some((app) => isBelow(app.id, id))
  if (isGroup) return err(refusal(409, `Group ${id} is already created. Use PUT to change this group.`))
  const isApp = cluster.apps.some((app) => app.id === id)
  return isApp ? err(refusal(409, `An app with the path ${id} already exists.`)) : change
}
