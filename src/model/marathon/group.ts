/**
 * Parses a group document as `POST` and `PUT /v2/groups` do: first its types, then each app by the rules for apps,
 * within the changed tree. Source: GroupsResource.scala, GroupConversion.scala, GroupNormalization.scala.
 */
import { type Result, err } from '#base/result.ts'
import { type ClusterView, validateAndNormalise, readBody } from './answer.ts'
import type { GroupDependencies } from './dependencies.ts'
import { catchRejection, type MarathonError, notValidAt, refusal, Rejection } from './errors.ts'
import { canonicalPath, isBelow, parentGroup } from './ids.ts'
import { type GroupUpdate, groupDocument } from './read.ts'
import type { App, RawApp } from './shape.ts'

/** State of the cluster after the change. */
export interface GroupChange {
  readonly id: string
  readonly apps: readonly App[]
  readonly dependencies: GroupDependencies
}

/** A group of the request and all groups below it, each with its absolute id. */
function flatten(update: GroupUpdate, parent: string): readonly (GroupUpdate & { readonly id: string })[] {
  const id = canonicalPath(update.id ?? '', parent)
  return [{ ...update, id }, ...(update.groups ?? []).flatMap((inner) => flatten(inner, id))]
}

type ListedGroups = ReturnType<typeof flatten>

/** Whether an existing app survives a group's update: only if the update omits the list that would contain the app. */
function keepsApp({ id, apps, groups }: ListedGroups[number], appId: string): boolean {
  return parentGroup(appId) === id ? apps === null : groups === null && isBelow(appId, id)
}

/**
 * Subgroups keep their dependencies unless a `groups` list replaces them. `listed` has parents first, so the nearest
 * listed group above a subgroup has the last word.
 */
function updatedDependencies(listed: ListedGroups, known: GroupDependencies = new Map()): GroupDependencies {
  const updated = new Map(known)
  for (const { id, groups, dependencies } of listed) {
    for (const [subgroup, old] of known) {
      if (!isBelow(subgroup, id)) continue
      if (groups === null) updated.set(subgroup, old)
      else updated.delete(subgroup)
    }
    updated.set(id, dependencies?.map((path) => canonicalPath(path, id)) ?? known.get(id) ?? [])
  }
  return updated
}

/** Resolves the app's id and dependencies relative to its group. */
function inGroup(app: RawApp, group: string): RawApp {
  const id = canonicalPath(app.id, group)
  if (parentGroup(id) !== group) throw new Rejection(notValidAt('/id', `Identifier is not child of '${group}'`))
  return { ...app, id, dependencies: app.dependencies.map((path) => canonicalPath(path, group)) }
}

function scaleGroup(cluster: ClusterView, id: string, factor: number): GroupChange {
  const apps = cluster.apps.map((app) =>
    isBelow(app.id, id) ? { ...app, instances: Math.ceil(app.instances * factor) } : app,
  )
  return { id, apps, dependencies: cluster.groupDependencies ?? new Map() }
}

/** @param path the group that the request is sent to; the document's id is relative to it */
export function changeGroup(document: unknown, cluster: ClusterView, path = '/'): Result<GroupChange, MarathonError> {
  return catchRejection(() => {
    const update = readBody(document, groupDocument)
    const id = canonicalPath(update.id ?? '', path)
    if (update.scaleBy !== null) return scaleGroup(cluster, id, update.scaleBy)
    const listed = flatten(update, path)
    const dependencies = updatedDependencies(listed, cluster.groupDependencies)
    let apps = cluster.apps.filter((app) => !isBelow(app.id, id) || listed.some((group) => keepsApp(group, app.id)))
    for (const group of listed)
      for (const given of group.apps ?? []) {
        const raw = inGroup(given, group.id)
        const old = cluster.apps.find((app) => app.id === raw.id) ?? null
        const updated = validateAndNormalise(raw, old, { ...cluster, apps, groupDependencies: dependencies })
        apps = [...apps.filter((app) => app.id !== raw.id), updated]
      }
    return { id, apps, dependencies }
  })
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
