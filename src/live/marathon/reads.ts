/** Marathon's read requests, answered from its current state. */
import { EPOCH_MS, formatIso } from '#base/units.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { podJson } from '#model/marathon/writePod.ts'
import {
  appAnswer,
  appsAnswer,
  appsBelow,
  parseEmbeds,
  versionAnswer,
  versionsAnswer,
} from '#sim/components/marathon/answers/apps.ts'
import { groupAnswer, groupApps, groupVersions } from '#sim/components/marathon/answers/groups.ts'
import { infoAnswer, leaderOf } from '#sim/components/marathon/answers/info.ts'
import { labelSelector } from '#sim/components/marathon/answers/labels.ts'
import { podStatus } from '#sim/components/marathon/answers/pods.ts'
import { deploymentsAnswer, queueAnswer } from '#sim/components/marathon/answers/queue.ts'
import { tasksAnswer, tasksOf } from '#sim/components/marathon/answers/tasks.ts'
import type { MarathonView } from '#sim/components/marathon/answers/view.ts'
import { appSpec, appSpecs, podSpec } from '#sim/components/marathon/store.ts'
import { type HttpRequest, queryValue, messageReply, type Reply, jsonReply } from '../http.ts'

/** A request with the parts of its path that the route captures. */
export interface RoutedRequest extends HttpRequest {
  /** The app, group or pod as the path writes it; `id`: its canonical form. */
  readonly name: string
  readonly id: string
  /** The route's second capture, such as a version. */
  readonly rest: string | undefined
}

const jsonOr404 = (json: unknown, missing: string): Reply =>
  json === null ? messageReply(404, missing) : jsonReply(json)
const embeds = ({ query }: HttpRequest) => query.get('embed') ?? []
const noApp = (id: string): string => `App '${id}' does not exist`
const noGroup = (id: string): string => `Group '${id}' does not exist`

/** Replies with `answer()`, or with 404 if the group does not exist (`groupAnswer` is null). */
function groupReply(view: MarathonView, id: string, answer: () => unknown): Reply {
  return jsonOr404(groupAnswer(view, id, ['group.apps']) && answer(), noGroup(id))
}

/** Parses `shop/*`, which stands for the apps of a group and its subgroups. Null if the path names a single app. */
function wildcardGroup({ name }: RoutedRequest): string | null {
  return name === '*' || name.endsWith('/*') ? canonicalPath(name.slice(0, -1)) : null
}

function showApp(view: MarathonView, request: RoutedRequest): Reply {
  const wanted = parseEmbeds(embeds(request))
  const group = wildcardGroup(request)
  if (group === null) return jsonOr404(appAnswer(view, request.id, wanted), noApp(request.id))
  return groupReply(view, group, () => appsBelow(view, group, wanted))
}

function listApps(view: MarathonView, request: HttpRequest): Reply {
  const [cmd, id, label] = ['cmd', 'id', 'label'].map((name) => queryValue(request.query, name))
  if (label !== undefined && labelSelector(label) === null)
    return messageReply(422, `Can not parse label selector ${label}. Reason: it is none`)
  return jsonReply(appsAnswer(view, { cmd, id, label }, parseEmbeds(embeds(request))))
}

function appTasks(view: MarathonView, request: RoutedRequest): Reply {
  const { store } = view.data
  const { id } = request
  const group = wildcardGroup(request)
  if (group === null) return jsonOr404(appSpec(store, id) ? { tasks: tasksOf(view, id) } : null, noApp(id))
  return groupReply(view, group, () => ({ tasks: appSpecs(store, group).flatMap(({ app }) => tasksOf(view, app.id)) }))
}

const TIMESTAMP = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,9})?)?(?:Z|[+-]\d\d:\d\d)$/i

/** Virtual time of an ISO-8601 timestamp with an offset, or NaN. Source: Timestamp.scala, apply. */
function timeOf(text: string): number {
  return TIMESTAMP.test(text) ? Date.parse(text.toUpperCase()) - EPOCH_MS : Number.NaN
}

function appVersion(view: MarathonView, { id, rest: version = '' }: RoutedRequest): Reply {
  const versionMs = timeOf(version)
  if (Number.isNaN(versionMs))
    return messageReply(422, `Invalid timestamp provided '${version}'. Expecting ISO-8601 datetime string.`)
  return jsonOr404(versionAnswer(view, id, versionMs), `${noApp(id)} in version ${formatIso(versionMs)}`)
}

function listTasks(view: MarathonView, { query }: HttpRequest): Reply {
  return jsonReply(tasksAnswer(view, [...(query.get('status') ?? []), ...(query.get('status[]') ?? [])]))
}

function listPods(view: MarathonView, { path }: HttpRequest): Reply {
  const pods = [...view.data.store.apps.values()].filter(({ app }) => app.pod)
  const isStatus = path.endsWith('::status')
  return jsonReply(pods.map((spec) => (isStatus ? podStatus(view, spec) : podJson(spec.app, spec.version))))
}

/** `rest`: `status`, `versions`, `versions/{version}`, or absent for the pod's document. Source: PodsResource.scala. */
function showPod(view: MarathonView, { id, rest }: RoutedRequest): Reply {
  const missing = messageReply(404, `Pod '${id}' does not exist`)
  const spec = podSpec(view.data.store, id)
  if (!spec) return missing
  if (rest === undefined) return jsonReply(podJson(spec.app, spec.version))
  if (rest === 'status') return jsonReply(podStatus(view, spec))
  const versions = view.data.store.versions.get(id) ?? []
  if (rest === 'versions') return jsonReply(versions.map(({ version }) => formatIso(version)))
  const versionMs = Date.parse(rest.slice('versions/'.length))
  const old = versions.find(({ version }) => Date.parse(formatIso(version)) === versionMs)
  return old ? jsonReply(podJson(old.app, old.version)) : missing
}

/** Reads by path. Longer paths come first, as in Jersey. Source: AppsResource.scala and its neighbours. */
export const READS: readonly (readonly [path: RegExp, read: (view: MarathonView, request: RoutedRequest) => Reply])[] =
  [
    [/^\/v2\/apps$/, listApps],
    [/^\/v2\/apps\/(.+)\/tasks$/, appTasks],
    [/^\/v2\/apps\/(.+)\/versions$/, (view, { id }) => jsonOr404(versionsAnswer(view, id), noApp(id))],
    [/^\/v2\/apps\/(.+)\/versions\/([^/]+)$/, appVersion],
    [/^\/v2\/apps\/(.+)$/, showApp],
    [/^\/v2\/groups(?:\/(.+))?\/versions$/, (view, { id }) => groupReply(view, id, () => groupVersions(view, id))],
    [/^\/v2\/groups(?:\/(.+))?\/apps$/, (view, request) => jsonReply(groupApps(view, request.id, embeds(request)))],
    [
      /^\/v2\/groups(?:\/(.+))?$/,
      (view, request) => jsonOr404(groupAnswer(view, request.id, embeds(request)), noGroup(request.id)),
    ],
    [/^\/v2\/tasks$/, listTasks],
    [/^\/v2\/deployments$/, (view) => jsonReply(deploymentsAnswer(view))],
    [/^\/v2\/queue$/, (view, request) => jsonReply(queueAnswer(view, embeds(request)))],
    [/^\/v2\/info$/, (view) => jsonReply(infoAnswer(view))],
    [/^\/v2\/leader$/, (view) => jsonReply({ leader: leaderOf(view) })],
    [/^\/v2\/pods(?:\/::status)?$/, listPods],
    [/^\/v2\/pods\/(.+?)(?:::(status|versions(?:\/.+)?))?$/, showPod],
    [/^\/v2\/plugins$/, () => jsonReply({ plugins: [] })],
  ]
