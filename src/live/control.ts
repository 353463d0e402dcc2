/** `/live/…`: controls the session itself, for the page and for tests. */
import { isPlainObject } from '#base/json.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import type { Cluster } from './cluster.ts'
import { type Asked, programOf, type Reply, type Response } from './http.ts'
import { FULL, type Refusal, type Session, type ActionRequest } from './session.ts'

/** Maximum speed. The cluster is designed for × 1 to × 100; a thousand is as fast as the machine allows. */
const FASTEST = 1000
/** Maximum jump: one day. */
const LONGEST_JUMP_MS = 86_400_000
const EVENTS_A_STEP = 20_000
/** Minimum virtual time between the crash of a scheduler and its restart. */
const RESTART_MS = 100

function message(status: number, text: string, more: object = {}): Reply {
  return { status, json: { message: text, ...more } }
}

function issuesText(issues: readonly ParseIssue[]): string {
  return issues.map(({ path, message: text }) => `${path}: ${text}`).join('; ')
}

function refusal(error: Refusal): Reply {
  if (error.why === 'invalid') return message(422, issuesText(error.issues), { issues: error.issues })
  return message(error.why === 'full' ? 507 : 422, error.message)
}

interface Json {
  readonly value: unknown
}

function jsonOf({ body }: Asked): Json | null {
  try {
    return { value: body.trim() === '' ? null : (JSON.parse(body.replace(/^\uFEFF/, '')) as unknown) }
  } catch {
    return null
  }
}

function isActionRequest(value: unknown): value is ActionRequest {
  return isPlainObject(value) && typeof value['do'] === 'string' && !Object.hasOwn(value, 'atMs')
}

/** Lets the master's last message to a crashed scheduler pass: it would abort the new one, which has the same address. */
function awaitCrash(session: Session, { framework }: ActionRequest): void {
  const crash = session.actions.findLast((action) => action.do === 'crashScheduler' && action.framework === framework)
  if (crash) session.advance(Math.max(session.now, crash.atMs + RESTART_MS))
}

/** Performs a list of actions in order. The first refused action ends it; the earlier ones stay done. */
function perform(cluster: Cluster, value: unknown): Reply {
  const { session } = cluster
  const requests = Array.isArray(value) ? (value as readonly unknown[]) : [value]
  if (requests.length === 0 || !requests.every(isActionRequest))
    return message(
      422,
      'expected an action of a scenario without atMs, or a list of them: { "do": "crashAgent", "agent": "private-1" }',
    )
  const done: { readonly atMs: number; readonly record: number }[] = []
  for (const request of requests) {
    if (request.do === 'restartScheduler') awaitCrash(session, request)
    const result = session.perform(request)
    if (!result.ok) {
      const reply = refusal(result.error)
      return { ...reply, json: { ...(reply.json as object), ...(Array.isArray(value) ? { done } : {}) } }
    }
    done.push({ atMs: result.value.atMs, record: result.value.record })
  }
  return { status: 200, json: Array.isArray(value) ? { atMs: done.at(-1)?.atMs, done } : done[0] }
}

function clockJson({ session, clock }: Cluster): object {
  return { now: session.now, ...clock.state }
}

/** Advances virtual time in steps, between which other requests are answered. */
function* advancing(cluster: Cluster, session: Session, byMs: number, setClock: () => void): Generator<void, Reply> {
  const until = session.now + byMs
  while (!session.isOver && !session.advance(until, EVENTS_A_STEP)) yield
  setClock()
  return { status: 200, json: clockJson(cluster) }
}

function setClock(cluster: Cluster, value: unknown, wallMs: number): Response {
  const request = isPlainObject(value) ? value : {}
  const { speed, paused, advanceMs, ...rest } = request
  const isSpeed = speed === undefined || (typeof speed === 'number' && speed > 0 && speed <= FASTEST)
  const isJump =
    advanceMs === undefined ||
    (Number.isInteger(advanceMs) && Number(advanceMs) >= 0 && Number(advanceMs) <= LONGEST_JUMP_MS)
  const isPaused = paused === undefined || typeof paused === 'boolean'
  if (!isSpeed || !isJump || !isPaused || Object.keys(rest).length > 0 || Object.keys(request).length === 0)
    return message(
      422,
      `expected { "speed": above 0 to ${FASTEST} }, { "paused": true or false } or { "advanceMs": 0 to ${LONGEST_JUMP_MS} }`,
    )
  const { clock, session } = cluster
  clock.change(wallMs, {
    ...(speed === undefined ? {} : { speed: Number(speed) }),
    ...(paused === undefined ? {} : { paused: paused === true }),
  })
  if (advanceMs === undefined) return { status: 200, json: clockJson(cluster) }
  return { steps: advancing(cluster, session, Number(advanceMs), () => clock.setAt(wallMs, session.now)) }
}

function ready(cluster: Cluster): Reply {
  const isReady = cluster.isReady
  const full = cluster.session.isFull ? { full: true, message: FULL } : {}
  return { status: isReady ? 200 : 503, json: { ready: isReady, ...full, ...clockJson(cluster) } }
}

function reset(cluster: Cluster, value: unknown, wallMs: number): Reply {
  const done = cluster.reset(value, wallMs)
  return done.ok
    ? { status: 200, json: clockJson(cluster) }
    : message(422, issuesText(done.error), { issues: done.error })
}

function sessionState(cluster: Cluster): object {
  const { session, journal, clock, isStarted } = cluster
  return {
    ...clockJson(cluster),
    paused: clock.state.paused || !isStarted,
    full: session.isFull,
    edits: session.actions.length,
    talks: journal.recent,
  }
}

function read(cluster: Cluster, path: string): Response | null {
  switch (path) {
    case '/live':
      return { status: 200, json: cluster.session.document() }
    case '/live/ready':
      return ready(cluster)
    case '/live/clock':
      return { status: 200, json: clockJson(cluster) }
    case '/live/events':
      return cluster.journal.open(() => sessionState(cluster))
    default:
      return null
  }
}

export function controlApi(cluster: Cluster, asked: Asked, wallMs: number): Response {
  const { method, path } = asked
  if (method === 'GET' || method === 'HEAD') return read(cluster, path) ?? message(404, 'There is no such path')
  if (method !== 'POST') return message(405, 'Method Not Allowed')
  const json = jsonOf(asked)
  if (!json) return message(400, 'This is not JSON')
  cluster.start(wallMs)
  const response = changed(cluster, path, json.value, wallMs)
  const status = 'status' in response ? response.status : 200
  cluster.journal.talk({ atMs: cluster.session.now, who: programOf(asked), what: `POST ${path}`, status })
  return response
}

function changed(cluster: Cluster, path: string, value: unknown, wallMs: number): Response {
  switch (path) {
    case '/live/actions':
      return perform(cluster, value)
    case '/live/clock':
      return setClock(cluster, value, wallMs)
    case '/live/reset':
      return reset(cluster, value, wallMs)
    default:
      return message(404, 'There is no such path')
  }
}
