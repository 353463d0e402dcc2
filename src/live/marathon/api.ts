/** Marathon's REST interface over HTTP: reads come from its state, changes go through the simulated client. */
import { parseOrUndefined } from '#base/json.ts'
import { parseApp } from '#model/marathon/answer.ts'
import { type MarathonError } from '#model/marathon/errors.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { groupAnswer } from '#sim/components/marathon/answers/groups.ts'
import { dryRun } from '#sim/components/marathon/groupRequests.ts'
import { type MarathonView, marathonView } from '#sim/components/marathon/answers/view.ts'
import { instanceIds } from '#sim/components/schedulerInstances.ts'
import { sendRequest } from '../sendRequest.ts'
import { type HttpRequest, queryFlag, messageReply, type Reply, type Response, jsonReply } from '../http.ts'
import { serverInfoFor } from '../served.ts'
import { issuesText, type Session } from '../session.ts'
import { actionForRequest, hasRoute } from './changes.ts'
import type { EventStreams } from './events.ts'
import { mediaRefusal } from './media.ts'
import { READS } from './reads.ts'

export function marathonApi(session: Session, streams: Pick<EventStreams, 'open'>, httpRequest: HttpRequest): Response {
  const { method, path } = httpRequest
  const framework = session.startScenario.frameworks.find(({ kind }) => kind === 'marathon')?.id ?? null
  // While no instance of Marathon runs, a real port would refuse the connection.
  const isDown = framework !== null && !instanceIds(framework).some(session.isRunning)
  if (isDown) return refuseWithoutLeader(session, framework, httpRequest)
  // A running Marathon answers these two even if it does not lead. `view` is null without a leader.
  if (path === '/ping') return ping(httpRequest)
  if (path === '/metrics') return metrics(session)
  if (framework === null) return messageReply(503, 'This cluster has no Marathon')
  const view = marathonView(session.view(), framework, serverInfoFor(httpRequest, session))
  if (!view) return refuseWithoutLeader(session, framework, httpRequest)
  const isRead = method === 'GET' || method === 'HEAD'
  if (isRead && path === '/v2/events') return streams.open(view, httpRequest)
  const refusal = mediaRefusal(httpRequest)
  if (refusal) return refusal
  if (!isRead) return performChange(session, framework, view, httpRequest)
  for (const [pattern, read] of READS) {
    const [match, name = '', rest] = pattern.exec(path) ?? []
    if (match !== undefined) return read(view, { ...httpRequest, name, id: canonicalPath(name), rest })
  }
  return noRoute(httpRequest)
}

/** Answers in plain text unless the client accepts only JSON. Source: SystemResource.scala, ping. */
function ping({ headers }: HttpRequest): Reply {
  const accept = headers['accept'] ?? '*/*'
  if (/text\/|\*\/\*/.test(accept)) return { status: 200, headers: { 'content-type': 'text/plain' }, text: 'pong' }
  return accept.includes('application/json') ? jsonReply('pong') : { status: 204 }
}

/** Reports the number of trace records in place of Marathon's JVM metrics. */
function metrics(session: Session): Reply {
  const gauges = { 'marathon.records.gauge': { value: session.records } }
  return jsonReply({ version: '4.0.0', gauges, counters: {}, histograms: {}, meters: {}, timers: {} })
}

const errorReply = ({ status, body }: MarathonError): Reply => ({ status, json: body })

/** The parser's error for a body that is no JSON. It is answered immediately and never becomes an action. */
function syntaxError(body: string): Reply {
  const answer = parseApp(body)
  return answer.ok ? messageReply(400, 'Invalid JSON') : errorReply(answer.error)
}

/** Answer for a method or path without a route, as Jersey's exception gives it. Source: MarathonExceptionMapper.scala. */
function noRoute({ path }: HttpRequest): Reply {
  const isKnown = hasRoute(path) || READS.some(([pattern]) => pattern.test(path))
  return isKnown ? messageReply(405, 'Method Not Allowed') : messageReply(500, 'URI not found')
}

/** The only DELETE with a body is the one that kills several instances of a pod. */
function takesBody({ method, path }: HttpRequest): boolean {
  return method !== 'DELETE' || path.endsWith('::instances')
}

/** Returns undefined if the request has no body, or if it is not JSON. */
function parseBody(request: HttpRequest): unknown {
  return takesBody(request) ? parseOrUndefined(request.body.replace(/^\uFEFF/, '')) : undefined
}

const GROUP = /^\/v2\/groups(?:\/(.+))?$/

/** Answers a dry run of a group, and a change of only its role, which has no effect here. Null for other requests. */
function answerGroupNoOp(view: MarathonView, { method, path, query }: HttpRequest, body: unknown): Reply | null {
  const [match, name = ''] = GROUP.exec(path) ?? []
  if (match === undefined) return null
  const id = canonicalPath(name)
  if (method === 'PATCH')
    return groupAnswer(view, id, []) ? { status: 200, text: '' } : messageReply(404, `Group '${id}' does not exist`)
  if (method !== 'PUT' || queryFlag(query, 'dryRun') !== true) return null
  const steps = dryRun(view.data, id, body)
  return steps.ok ? jsonReply(steps.value) : errorReply(steps.error)
}

function performChange(session: Session, framework: string, view: MarathonView, httpRequest: HttpRequest): Reply {
  const hasBody = takesBody(httpRequest) && httpRequest.body !== ''
  const json = parseBody(httpRequest)
  if (hasBody && json === undefined) return syntaxError(httpRequest.body)
  const groupReply = answerGroupNoOp(view, httpRequest, json)
  if (groupReply) return groupReply
  const action = actionForRequest(httpRequest, json, view)
  if (!action) return noRoute(httpRequest)
  const needsBody = takesBody(httpRequest) && !httpRequest.path.endsWith('/restart')
  if (needsBody && !hasBody) return syntaxError('')
  const outcome = sendRequest(session, { ...action, framework })
  if (!outcome.ok) {
    const { error } = outcome
    if (error.why === 'invalid') return messageReply(422, issuesText(error.issues))
    return messageReply(error.why === 'full' ? 507 : 503, error.message)
  }
  if (outcome.value === null)
    return messageReply(504, 'The simulated Marathon did not answer: the request or its answer was lost')
  const { status, headers, body } = outcome.value
  return { status, headers, ...(body === undefined ? { text: '' } : { json: body }) }
}

/** Answers while no Marathon leads, and records a requested change as failed. Source: LeaderProxyFilter.scala. */
function refuseWithoutLeader(session: Session, framework: string, httpRequest: HttpRequest): Reply {
  const action = actionForRequest(httpRequest, parseBody(httpRequest), null)
  if (action && !queryFlag(httpRequest.query, 'dryRun')) session.recordImpossible({ ...action, framework })
  return messageReply(503, 'Could not determine the current leader')
}
