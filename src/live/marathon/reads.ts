/** Marathon's read requests, answered from its current state. */
import { EPOCH_MS, formatIso } from '#base/units.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import {
  appAnswer,
  appsAnswer,
  appsBelow,
  embedsOf,
  versionAnswer,
  versionsAnswer,
} from '#sim/components/marathon/answers/apps.ts'
import { groupAnswer, groupApps, groupVersions } from '#sim/components/marathon/answers/groups.ts'
import { infoAnswer, leaderOf } from '#sim/components/marathon/answers/info.ts'
import { labelSelector } from '#sim/components/marathon/answers/labels.ts'
import { deploymentsAnswer, queueAnswer } from '#sim/components/marathon/answers/queue.ts'
import { tasksAnswer, tasksOf } from '#sim/components/marathon/answers/tasks.ts'
import type { MarathonView } from '#sim/components/marathon/answers/view.ts'
import { appSpec, appSpecs } from '#sim/components/marathon/store.ts'
import { type Asked, first, type Reply } from '../http.ts'
import { listPods, showPod } from './podReads.ts'

type Read = (view: MarathonView, asked: Asked, parts: readonly string[]) => Reply

function found(json: unknown, message: string): Reply {
  return json === null ? { status: 404, json: { message } } : { status: 200, json }
}

const embeds = ({ query }: Asked) => query.get('embed') ?? []

function noApp(id: string): string {
  return `App '${id}' does not exist`
}

function noGroup(id: string): Reply {
  return { status: 404, json: { message: `Group '${id}' does not exist` } }
}

/**
 * Parses `shop/*`, which stands for the apps of a group and its subgroups. Null if the path names a single app. The
 * group must exist.
 */
function groupOf(view: MarathonView, path: string): { readonly id: string; readonly isThere: boolean } | null {
  if (path !== '*' && !path.endsWith('/*')) return null
  const id = canonicalPath(path.slice(0, -1))
  return { id, isThere: groupAnswer(view, id, ['group.apps']) !== null }
}

function showApp(view: MarathonView, asked: Asked, [path = '']: readonly string[]): Reply {
  const wanted = embedsOf(embeds(asked))
  const id = canonicalPath(path)
  const group = groupOf(view, path)
  if (!group) return found(appAnswer(view, id, wanted), noApp(id))
  return group.isThere ? { status: 200, json: appsBelow(view, group.id, wanted) } : noGroup(group.id)
}

function listApps(view: MarathonView, asked: Asked): Reply {
  const [cmd, id, label] = ['cmd', 'id', 'label'].map((name) => first(asked.query, name))
  if (label !== undefined && labelSelector(label) === null)
    return { status: 422, json: { message: `Can not parse label selector ${label}. Reason: it is none` } }
  return { status: 200, json: appsAnswer(view, { cmd, id, label }, embedsOf(embeds(asked))) }
}

function appTasks(view: MarathonView, _: Asked, [path = '']: readonly string[]): Reply {
  const { books } = view
  const id = canonicalPath(path)
  const group = groupOf(view, path)
  if (group && !group.isThere) return noGroup(group.id)
  if (group) {
    const start = group.id === '/' ? '/' : `${group.id}/`
    const apps = appSpecs(books.store)
      .map(({ app }) => app.id)
      .filter((app) => app.startsWith(start))
    return { status: 200, json: { tasks: apps.flatMap((app) => tasksOf(view, app)) } }
  }
  return found(appSpec(books.store, id) ? { tasks: tasksOf(view, id) } : null, noApp(id))
}

function appVersions(view: MarathonView, _: Asked, [path = '']: readonly string[]): Reply {
  const id = canonicalPath(path)
  return found(versionsAnswer(view, id), noApp(id))
}

const TIMESTAMP = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?(?:Z|[+-]\d\d:\d\d)$/i

/** Virtual time of an ISO-8601 timestamp with an offset, or NaN. Source: Timestamp.scala, apply. */
function timeOf(text: string): number {
  return TIMESTAMP.test(text) ? Date.parse(text.toUpperCase()) - EPOCH_MS : Number.NaN
}

function appVersion(view: MarathonView, _: Asked, [path = '', version = '']: readonly string[]): Reply {
  const id = canonicalPath(path)
  const at = timeOf(version)
  if (Number.isNaN(at))
    return {
      status: 422,
      json: { message: `Invalid timestamp provided '${version}'. Expecting ISO-8601 datetime string.` },
    }
  return found(versionAnswer(view, id, at), `${noApp(id)} in version ${formatIso(at)}`)
}

function showGroup(view: MarathonView, asked: Asked, [path = '']: readonly string[]): Reply {
  const id = canonicalPath(path)
  return found(groupAnswer(view, id, embeds(asked)), `Group '${id}' does not exist`)
}

function groupVersionsOf(view: MarathonView, _: Asked, [path = '']: readonly string[]): Reply {
  const id = canonicalPath(path)
  return groupAnswer(view, id, ['group.apps']) ? { status: 200, json: groupVersions(view, id) } : noGroup(id)
}

function appsOfGroup(view: MarathonView, asked: Asked, [path = '']: readonly string[]): Reply {
  return { status: 200, json: groupApps(view, canonicalPath(path), embeds(asked)) }
}

function listTasks(view: MarathonView, { query }: Asked): Reply {
  return { status: 200, json: tasksAnswer(view, [...(query.get('status') ?? []), ...(query.get('status[]') ?? [])]) }
}

function leader(view: MarathonView): Reply {
  return { status: 200, json: { leader: leaderOf(view) } }
}

/** Reads by path. Longer paths come first, as in Jersey. Source: AppsResource.scala and its neighbours. */
export const READS: readonly (readonly [path: RegExp, read: Read])[] = [
  [/^\/v2\/apps$/, listApps],
  [/^\/v2\/apps\/(.+)\/tasks$/, appTasks],
  [/^\/v2\/apps\/(.+)\/versions$/, appVersions],
  [/^\/v2\/apps\/(.+)\/versions\/([^/]+)$/, appVersion],
  [/^\/v2\/apps\/(.+)$/, showApp],
  [/^\/v2\/groups(?:\/(.+))?\/versions$/, groupVersionsOf],
  [/^\/v2\/groups(?:\/(.+))?\/apps$/, appsOfGroup],
  [/^\/v2\/groups$/, showGroup],
  [/^\/v2\/groups\/(.+)$/, showGroup],
  [/^\/v2\/tasks$/, listTasks],
  [/^\/v2\/deployments$/, (view) => ({ status: 200, json: deploymentsAnswer(view) })],
  [/^\/v2\/queue$/, (view, asked) => ({ status: 200, json: queueAnswer(view, embeds(asked)) })],
  [/^\/v2\/info$/, (view) => ({ status: 200, json: infoAnswer(view) })],
  [/^\/v2\/leader$/, leader],
  [/^\/v2\/pods(?:\/::status)?$/, listPods],
  [/^\/v2\/pods\/(.+?)(?:::(status|versions(?:\/.+)?))?$/, showPod],
  [/^\/v2\/plugins$/, () => ({ status: 200, json: { plugins: [] } })],
]
