/** Marathon's REST interface over HTTP: reads come from its state, changes go through the simulated client. */
import { parseApp } from '#model/marathon/answer.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { dryRun, groupAnswer } from '#sim/components/marathon/answers/groups.ts'
import { type MarathonView, marathonView } from '#sim/components/marathon/answers/view.ts'
import { ask } from '../ask.ts'
import { type Asked, flag, type Reply, type Response } from '../http.ts'
import { servedTo } from '../served.ts'
import type { Session } from '../session.ts'
import { changeOf, hasRoute } from './changes.ts'
import type { EventStreams } from './events.ts'
import { mediaRefusal } from './media.ts'
import { READS } from './reads.ts'

/** Id of the Marathon framework, or null if this cluster has none. */
function marathonOf(session: Session): string | null {
  return session.start.frameworks.find(({ kind }) => kind === 'marathon')?.id ?? null
}

/** Whether no instance of Marathon runs, so that a real port would refuse the connection. */
function isDown(session: Session, framework: string): boolean {
  const world = session.view()
  return world.stateOf(framework) === null && world.stateOf(`${framework}~2`) === null
}

function message(status: number, text: string): Reply {
  return { status, json: { message: text } }
}

/** Answers in plain text unless the client accepts only JSON. Source: SystemResource.scala, ping. */
function ping({ headers }: Asked): Reply {
  const accept = headers['accept'] ?? '*/*'
  if (/text\/|\*\/\*/.test(accept)) return { status: 200, headers: { 'content-type': 'text/plain' }, text: 'pong' }
  return accept.includes('application/json') ? { status: 200, json: 'pong' } : { status: 204 }
}

/** Metrics: counts of the cluster in place of Marathon's JVM metrics. */
function metrics(session: Session): Reply {
  const version = { version: '4.0.0' }
  return {
    status: 200,
    json: {
      ...version,
      gauges: { 'marathon.records.gauge': { value: session.records } },
      counters: {},
      histograms: {},
      meters: {},
      timers: {},
    },
  }
}

function takesBody({ method, path }: Asked): boolean {
  return method !== 'DELETE' || path.endsWith('::instances')
}

type Parsed = { readonly body: unknown } | { readonly fault: Reply }

/** Parses the body. Invalid JSON is answered immediately with the parser's error and never becomes an action. */
function parsed(asked: Asked): Parsed {
  const { body } = asked
  if (!takesBody(asked) || body === '') return { body: undefined }
  try {
    return { body: JSON.parse(body.replace(/^\uFEFF/, '')) as unknown }
  } catch {
    const answer = parseApp(body)
    return {
      fault: answer.ok ? message(400, 'Invalid JSON') : { status: answer.error.status, json: answer.error.body },
    }
  }
}

function noBody(asked: Asked): Reply | null {
  if (asked.body !== '' || !takesBody(asked) || asked.path.endsWith('/restart')) return null
  const answer = parseApp('')
  return answer.ok ? null : { status: answer.error.status, json: answer.error.body }
}

const GROUP = /^\/v2\/groups(?:\/(.+))?$/

/** Answers a dry run of a group, and a change of only its role, which has no effect here. Null for other requests. */
function aboutGroup(view: MarathonView, { method, path, query }: Asked, body: unknown): Reply | null {
  const [isGroup, name = ''] = GROUP.exec(path) ?? []
  if (isGroup === undefined) return null
  const id = canonicalPath(name)
  if (method === 'PATCH')
    return groupAnswer(view, id, []) ? { status: 200, text: '' } : message(404, `Group '${id}' does not exist`)
  if (method !== 'PUT' || flag(query, 'dryRun') !== true) return null
  const steps = dryRun(view, id, body)
  return steps.ok ? { status: 200, json: steps.value } : { status: steps.error.status, json: steps.error.body }
}

function change(session: Session, framework: string, view: MarathonView, asked: Asked): Reply {
  const given = parsed(asked)
  if ('fault' in given) return given.fault
  const answered = aboutGroup(view, asked, given.body)
  if (answered) return answered
  const request = changeOf(asked, given.body, view)
  if (!request)
    return hasRoute(asked.path) || READS.some(([path]) => path.test(asked.path))
      ? message(405, 'Method Not Allowed')
      : noRoute()
  const missing = noBody(asked)
  if (missing) return missing
  const outcome = ask(session, { ...request, framework })
  if (!outcome.ok) {
    const { error } = outcome
    if (error.why === 'invalid')
      return message(422, error.issues.map((issue) => `${issue.path}: ${issue.message}`).join('; '))
    return message(error.why === 'full' ? 507 : 503, error.message)
  }
  if (outcome.value.kind === 'silent')
    return message(504, 'The simulated Marathon did not answer: the request or its answer was lost')
  const { status, headers, body } = outcome.value.answer
  return { status, headers, ...(body === undefined ? { text: '' } : { json: body }) }
}

/** Answer for an unknown route, as Jersey's exception gives it. Source: MarathonExceptionMapper.scala. */
function noRoute(): Reply {
  return message(500, 'URI not found')
}

/** Answer of a Marathon that is not the leader. Source: LeaderProxyFilter.scala. */
const NO_LEADER = 'Could not determine the current leader'

export function marathonApi(session: Session, streams: EventStreams, asked: Asked): Response {
  const { method, path } = asked
  const framework = marathonOf(session)
  if (framework !== null && isDown(session, framework)) return message(503, NO_LEADER)
  if (path === '/ping') return ping(asked)
  if (path === '/metrics') return metrics(session)
  if (framework === null) return message(503, 'This cluster has no Marathon')
  const view = marathonView(session.view(), framework, servedTo(asked, session))
  if (!view) return message(503, NO_LEADER)
  const isRead = method === 'GET' || method === 'HEAD'
  if (isRead && path === '/v2/events') return streams.open(view, asked)
  const refusal = mediaRefusal(asked)
  if (refusal) return refusal
  if (!isRead) return change(session, framework, view, asked)
  for (const [pattern, read] of READS) {
    const match = pattern.exec(path)
    if (match) return read(view, asked, match.slice(1))
  }
  return hasRoute(path) ? message(405, 'Method Not Allowed') : noRoute()
}
