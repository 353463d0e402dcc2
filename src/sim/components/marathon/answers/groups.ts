/** Groups as Marathon's REST interface shows them. Source: GroupsResource.scala, GroupInfoService.scala. */
import { getOrAdd } from '#base/collections.ts'
import { formatIso, type SimTime } from '#base/units.ts'
import { isBelow, segments } from '#model/marathon/ids.ts'
import { appSpecs, type RunSpec } from '../store.ts'
import { appInfo, parseEmbeds, type Embed } from './apps.ts'
import type { MarathonView } from './view.ts'
import { podStatus } from './pods.ts'

interface Group {
  readonly id: string
  readonly apps: RunSpec[]
  readonly groups: Map<string, Group>
  version: SimTime
}

const emptyGroup = (id: string): Group => ({ id, apps: [], groups: new Map(), version: 0 })

function ensureSubgroup({ id, groups }: Group, name: string): Group {
  return getOrAdd(groups, name, () => emptyGroup(`${id === '/' ? '' : id}/${name}`))
}

/**
 * The tree of submitted groups and of those that the ids of the apps imply. A group's version is that of its newest
 * app; a group without apps has the version of the last change.
 */
function treeOf({ data: { store } }: MarathonView): Group {
  const root = emptyGroup('/')
  /** Creates the groups along a path, raises their versions to at least `version`, and returns the last one. */
  const ensurePath = (names: readonly string[], version: SimTime): Group => {
    root.version = Math.max(root.version, version)
    let group = root
    for (const name of names) {
      group = ensureSubgroup(group, name)
      group.version = Math.max(group.version, version)
    }
    return group
  }
  for (const spec of store.apps.values()) ensurePath(segments(spec.app.id).slice(0, -1), spec.version).apps.push(spec)
  for (const id of store.groups.keys()) {
    const names = segments(id)
    const hasNoVersion = ensurePath(names, /* version */ 0).version === 0
    if (hasNoVersion) ensurePath(names, store.lastVersion)
  }
  return root
}

function groupJson(
  view: MarathonView,
  group: Group,
  groupEmbeds: ReadonlySet<string>,
  appEmbeds: ReadonlySet<Embed>,
): object {
  const apps = group.apps.filter(({ app }) => !app.pod)
  const pods = group.apps.filter(({ app }) => app.pod)
  const subgroupJson = (subgroup: Group) => groupJson(view, subgroup, groupEmbeds, appEmbeds)
  return {
    id: group.id,
    ...(groupEmbeds.has('group.apps') && { apps: apps.map((spec) => appInfo(view, spec, appEmbeds)) }),
    ...(groupEmbeds.has('group.pods') && { pods: pods.map((spec) => podStatus(view, spec)) }),
    ...(groupEmbeds.has('group.groups') && { groups: [...group.groups.values()].map(subgroupJson) }),
    dependencies: view.data.store.groups.get(group.id) ?? [], // The store keeps only a group's dependencies.
    version: formatIso(group.version),
  }
}

const DEFAULT_EMBEDS = ['group.apps', 'group.pods', 'group.groups']

/** `GET /v2/groups/{id}`, or null if there is no such group. The root always exists. */
export function groupAnswer(view: MarathonView, id: string, embedValues: readonly string[]): object | null {
  let group: Group | undefined = treeOf(view)
  for (const name of segments(id)) group = group?.groups.get(name)
  if (!group) return null
  const appEmbeds = parseEmbeds(embedValues.filter((word) => word.startsWith('group.apps.')))
  return groupJson(view, group, new Set(embedValues.length === 0 ? DEFAULT_EMBEDS : embedValues), appEmbeds)
}

/** `GET /v2/groups/{id}/apps`. */
export function groupApps(view: MarathonView, id: string, embedValues: readonly string[]): readonly object[] {
  const appEmbeds = parseEmbeds(embedValues.filter((word) => word.startsWith('group.apps.')))
  return appSpecs(view.data.store, id).map((spec) => appInfo(view, spec, appEmbeds))
}

/** `GET /v2/groups/{id}/versions`, newest first. */
export function groupVersions(view: MarathonView, id: string): readonly string[] {
  const found = [...view.data.store.versions].filter(([app]) => isBelow(app, id)).flatMap(([, specs]) => specs)
  const versions = new Set(found.map(({ version }) => version))
  return [...versions].sort((a, b) => b - a).map(formatIso)
}
