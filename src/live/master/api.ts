/** The master's v0 HTTP endpoints, such as `/state`. Source: readonly_handler.cpp, master/http.cpp. */
import { isObjectList, parseOrUndefined } from '#base/json.ts'
import { withoutNulls } from '#model/scheduler/reader.ts'
import { slavesAnswer, VERSION } from '#sim/components/master/answers/agents.ts'
import { flagsAnswer } from '#sim/components/master/answers/flags.ts'
import { frameworksAnswer } from '#sim/components/master/answers/frameworks.ts'
import { metricsAnswer } from '#sim/components/master/answers/metrics.ts'
import { rolesAnswer, tasksAnswer } from '#sim/components/master/answers/roles.ts'
import { stateAnswer } from '#sim/components/master/answers/state.ts'
import { summaryAnswer } from '#sim/components/master/answers/summary.ts'
import { masterView } from '#sim/components/master/answers/view.ts'
import { type HttpRequest, queryValue, parseForm, type Query, type Reply, jsonReply } from '../http.ts'
import { serverInfoFor } from '../served.ts'
import type { Session } from '../session.ts'
import { NOT_JSON, textReply } from '../v1.ts'
import { teardown, updateWeights, weightInfos } from './changes.ts'
import { changeMachines, maintenanceSchedule, maintenanceStatus, updateSchedule } from './maintenance.ts'
import type { Master } from './perform.ts'
import { quotaStatus, removeQuota, requestQuota } from './quota.ts'
import { changeReservation } from './reservations.ts'

type Handler = (master: Master, request: HttpRequest) => Reply

/** Handlers by method; `*` stands for any. */
type Endpoint = Readonly<Record<string, Handler>>

/** Number from a query parameter. An invalid one counts as absent; Mesos casts a negative one to a huge size. */
function sizeParameter(query: Query, name: string, otherwise: number): number {
  const text = queryValue(query, name) ?? ''
  if (!/^[+-]?\d+$/.test(text)) return otherwise
  return Number(text) < 0 ? Number.POSITIVE_INFINITY : Number(text)
}

const read =
  (answer: (master: Master, query: Query) => unknown): Handler =>
  (master, { query }) =>
    jsonReply(answer(master, query))

const withJson =
  (change: (master: Master, body: unknown) => Reply): Handler =>
  (master, request) => {
    const json = parseOrUndefined(request.body)
    return json !== undefined ? change(master, withoutNulls(json)) : NOT_JSON
  }

/** Handler of a form with these required fields. */
const withForm =
  (names: readonly string[], change: (master: Master, form: ReadonlyMap<string, string>) => Reply): Handler =>
  (master, request) => {
    const form = parseForm(request)
    if (!form) return textReply(400, 'Unable to decode query string: invalid percent-encoding')
    const missing = names.find((name) => !form.has(name))
    if (missing !== undefined) return textReply(400, `Missing '${missing}' query parameter in the request body`)
    return change(master, form)
  }

const reservation = (action: 'reserve' | 'unreserve'): Handler =>
  withForm(['slaveId', 'resources'], (master, form) => {
    const id = form.get('slaveId') ?? ''
    const json = parseOrUndefined(form.get('resources') ?? '')
    if (json === undefined) return textReply(400, "Error in parsing 'resources' query parameter in the request body")
    return changeReservation(master, action, id, { resources: withoutNulls(json), source: form.get('source') })
  })

const tasks = read(({ view }, query) =>
  tasksAnswer(view, {
    limit: sizeParameter(query, 'limit', 100),
    offset: sizeParameter(query, 'offset', 0),
    isAscending: queryValue(query, 'order') === 'asc',
    frameworkId: queryValue(query, 'framework_id'),
    taskId: queryValue(query, 'task_id'),
  }),
)

const putWeights = withJson((master, infos) =>
  isObjectList(infos) ? updateWeights(master, infos) : textReply(400, 'Expecting a JSON array of weights'),
)
const noVolumes: Handler = () => textReply(501, "The simulated master does not create or destroy an operator's volumes")

const ENDPOINTS = new Map<string, Endpoint>([
  ['state', { '*': read(({ session, view }) => stateAnswer(session.view(), view.served)) }],
  ['state-summary', { '*': read(({ session, view }) => summaryAnswer(session.view(), view.served)) }],
  ['slaves', { '*': read(({ view }, query) => slavesAnswer(view, queryValue(query, 'slave_id'))) }],
  ['frameworks', { '*': read(({ view }, query) => frameworksAnswer(view, queryValue(query, 'framework_id'))) }],
  ['tasks', { '*': tasks }],
  ['roles', { '*': read(({ view }) => rolesAnswer(view)) }],
  ['flags', { '*': read(({ view }) => flagsAnswer(view.scenario.master)) }],
  ['metrics/snapshot', { '*': read(({ session, view }) => metricsAnswer(view, session.now)) }],
  ['health', { '*': () => ({ status: 200, text: '' }) }],
  ['teardown', { POST: withForm(['frameworkId'], (master, form) => teardown(master, form.get('frameworkId') ?? '')) }],
  ['weights', { GET: read(({ view }) => weightInfos(view)), PUT: putWeights }],
  [
    'quota',
    {
      GET: read(({ view }) => quotaStatus(view)),
      POST: withJson(requestQuota),
      DELETE: (master, { path }) => removeQuota(master, /\/quota\/(.*)$/.exec(path)?.[1] ?? ''),
    },
  ],
  ['maintenance/schedule', { GET: read(({ view }) => maintenanceSchedule(view)), POST: withJson(updateSchedule) }],
  ['maintenance/status', { GET: read(({ view }) => maintenanceStatus(view)) }],
  ['machine/down', { POST: withJson((master, ids) => changeMachines(master, 'startMaintenance', ids)) }],
  ['machine/up', { POST: withJson((master, ids) => changeMachines(master, 'stopMaintenance', ids)) }],
  ['reserve', { POST: reservation('reserve') }],
  ['unreserve', { POST: reservation('unreserve') }],
  ['create-volumes', { POST: noVolumes }],
  ['destroy-volumes', { POST: noVolumes }],
])

/**
 * Name of the master's endpoint at a path, or null. DC/OS serves the master below `/mesos`, and the master also serves
 * its endpoints below its own name: `/mesos/master/state`.
 */
export function endpointAt(path: string): string | null {
  const name = path.replace(/^(?:\/mesos)?(?:\/master)?\/|\.json$/g, '').replace(/^quota\/.*/, 'quota')
  return ENDPOINTS.has(name) || name === 'version' || name === 'redirect' ? name : null
}

function notAllowed(endpoint: Endpoint, method: string): Reply {
  const methods = Object.keys(endpoint)
  const reply = textReply(405, `Expecting one of { '${methods.join("', '")}' }, but received '${method}'`)
  return { ...reply, headers: { ...reply.headers, allow: methods.join(', ') } }
}

export function masterApi(session: Session, request: HttpRequest): Reply {
  const name = endpointAt(request.path)
  if (name === 'version') return jsonReply(VERSION)
  // The leading master is always this one. Source: master/http.cpp, redirect.
  if (name === 'redirect')
    return { status: 307, headers: { location: `//${request.headers['host'] ?? 'localhost'}` }, text: '' }
  const endpoint = ENDPOINTS.get(name ?? '')
  if (!endpoint) return { status: 404, text: '' }
  const handler = endpoint[request.method === 'HEAD' ? 'GET' : request.method] ?? endpoint['*']
  if (!handler) return notAllowed(endpoint, request.method)
  const view = masterView(session.view(), serverInfoFor(request, session))
  return view ? handler({ session, view }, request) : { status: 503, text: '' }
}
