/**
 * Apps as Marathon's REST interface shows them. Source: AppsResource.scala, AppInfoBaseData.scala,
 * InfoEmbedResolver.scala, AppVersionsResource.scala.
 */
import { getOrAdd } from '#base/collections.ts'
import { formatIso, type SimTime } from '#base/units.ts'
import type { App } from '#model/marathon/shape.ts'
import { appJson } from '#model/marathon/write.ts'
import { type MarathonData, deploymentsOf } from '../data.ts'
import { readinessResults } from '../readiness.ts'
import { appSpec, appSpecs, type RunSpec } from '../store.ts'
import { labelSelector } from './labels.ts'
import { taskStats } from './taskStats.ts'
import { tasksOf } from './tasks.ts'
import type { MarathonView } from './view.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { appTaskCounts } from '../appStatus.ts'

const PLAIN_EMBEDS = ['deployments', 'readiness', 'counts', 'lastTaskFailure', 'taskStats'] as const
export type Embed = 'tasks' | (typeof PLAIN_EMBEDS)[number]

const EMBED_PREFIX = /^(?:group\.apps|apps|app)\./
/** `embed` values and the members that they add. Deprecated values add more than their name suggests. */
const EMBEDS: ReadonlyMap<string, readonly Embed[]> = new Map<string, readonly Embed[]>([
  ['tasks', ['tasks', 'deployments']],
  ['failures', ['tasks', 'lastTaskFailure', 'deployments']],
  ...PLAIN_EMBEDS.map((name) => [name, [name]] as const),
])

/** Parses the values of the query parameter `embed`, such as `apps.tasks` or `tasks`. */
export function parseEmbeds(values: readonly string[]): ReadonlySet<Embed> {
  return new Set(values.flatMap((value) => EMBEDS.get(value.replace(EMBED_PREFIX, '')) ?? []))
}

const jsonCache = new WeakMap<RunSpec, object>()

/** An app's or pod's document with all defaults. Cached, because apps are requested much more often than changed. */
export function specJson(spec: RunSpec): object {
  return getOrAdd(jsonCache, spec, () =>
    spec.app.pod
      ? podJson(spec.app, spec.version)
      : appJson(spec.app, { ...spec, lastConfigChangeAt: spec.configVersion }),
  )
}

/** Results of readiness checks. Simulated processes respond without a body. Source: ReadinessConversions.scala. */
export function readinessOf(data: MarathonData, app: string): readonly object[] {
  return readinessResults(data, app).map(({ status, ...result }) => ({
    ...result,
    ...(status === null ? {} : { lastResponse: { status, contentType: '', body: '' } }),
  }))
}

export function appInfo(view: MarathonView, spec: RunSpec, embeds: ReadonlySet<Embed>): object {
  const { data } = view
  const { id } = spec.app
  const failure = embeds.has('lastTaskFailure') ? data.store.failures.get(id) : undefined
  return {
    ...specJson(spec),
    ...(embeds.has('counts') ? appTaskCounts(data, id) : {}),
    ...(embeds.has('deployments') ? { deployments: deploymentsOf(data, id).map((planId) => ({ id: planId })) } : {}),
    ...(embeds.has('readiness') ? { readinessCheckResults: readinessOf(data, id) } : {}),
    ...(embeds.has('tasks') ? { tasks: tasksOf(view, id) } : {}),
    ...(embeds.has('taskStats') ? taskStats(view, spec) : {}),
    ...(failure === undefined ? {} : { lastTaskFailure: failure }),
  }
}

/**
 * Search of `GET /v2/apps`. `cmd` and `id` match substrings, `label` is a selector: `a==b`, `a!=b`, `a in (b, c)`, `a`;
 * all its conditions must hold.
 */
export interface AppSearch {
  readonly cmd?: string | undefined
  readonly id?: string | undefined
  readonly label?: string | undefined
}

function searchPredicate({ cmd, id, label }: AppSearch): (app: App) => boolean {
  const matchesLabels = label === undefined ? null : labelSelector(label)
  return (app) =>
    (cmd === undefined || (app.cmd ?? '').toLowerCase().includes(cmd.toLowerCase())) &&
    (id === undefined || app.id.toLowerCase().includes(id.toLowerCase())) &&
    (matchesLabels === null || matchesLabels(app.labels))
}

/** `GET /v2/apps`. */
export function appsAnswer(view: MarathonView, search: AppSearch, embeds: ReadonlySet<Embed>): object {
  const matchesSearch = searchPredicate(search)
  const all = new Set<Embed>([...embeds, 'counts', 'deployments'])
  const apps = appSpecs(view.data.store).filter(({ app }) => matchesSearch(app))
  return { apps: apps.map((spec) => appInfo(view, spec, all)) }
}

const DEFAULT_EMBEDS: readonly Embed[] = ['counts', 'tasks', 'lastTaskFailure', 'deployments']

/** `GET /v2/apps/{id}`, or null if there is no such app. */
export function appAnswer(view: MarathonView, id: string, embeds: ReadonlySet<Embed>): object | null {
  const spec = appSpec(view.data.store, id)
  return spec ? { app: appInfo(view, spec, new Set([...embeds, ...DEFAULT_EMBEDS])) } : null
}

/** `GET /v2/apps/{group}/*`. */
export function appsBelow(view: MarathonView, group: string, embeds: ReadonlySet<Embed>): object {
  const all = new Set([...embeds, ...DEFAULT_EMBEDS])
  return { '*': appSpecs(view.data.store, group).map((spec) => appInfo(view, spec, all)) }
}

/** `GET /v2/apps/{id}/versions`, newest first, or null if there is no such app. */
export function versionsAnswer({ data }: MarathonView, id: string): object | null {
  if (!appSpec(data.store, id)) return null
  const versions = (data.store.versions.get(id) ?? []).map(({ version }) => formatIso(version))
  return { versions: versions.reverse() }
}

export function versionAnswer({ data }: MarathonView, id: string, version: SimTime): object | null {
  const spec = data.store.versions.get(id)?.find((stored) => stored.version === version)
  return spec && !spec.app.pod ? specJson(spec) : null
}
