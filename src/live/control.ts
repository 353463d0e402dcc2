/** The routes under `/live`, with which the page and tests inject actions, set the clock and reset the simulation. */
import { isPlainObject, parseOrUndefined } from '#base/json.ts'
import { crashes } from '#model/actions/traits.ts'
import type { Cluster } from './cluster.ts'
import { type HttpRequest, messageReply, type Reply, type Response, jsonReply } from './http.ts'
import {
  type ActionRequest,
  type PerformedAction,
  SESSION_FULL_MESSAGE,
  issuesText,
  type Refusal,
  type Session,
} from './session.ts'

/** Virtual ms per real ms. The cluster is designed for 1 to 100; a thousand is as fast as the machine allows. */
const MAX_SPEED = 1000
const MAX_ADVANCE_MS = 24 * 60 * 60 * 1000
const EVENTS_PER_STEP = 20_000
/** Minimum virtual time between the crash of a scheduler and its restart. */
const RESTART_MS = 100

const GET_ROUTES = new Map<string, (cluster: Cluster) => Response>([
  ['/live', ({ session }) => jsonReply(session.document())],
  ['/live/ready', ready],
  ['/live/clock', (cluster) => jsonReply(clockJson(cluster))],
  ['/live/events', (cluster) => cluster.journal.open(() => sessionState(cluster))],
])

const POST_ROUTES = new Map<string, (cluster: Cluster, value: unknown, wallMs: number) => Response>([
  ['/live/actions', perform],
  ['/live/clock', setClock],
  ['/live/reset', reset],
])

const NO_PATH = messageReply(404, 'There is no such path')

export function controlApi(cluster: Cluster, request: HttpRequest, wallMs: number): Response {
  const { method, path, body } = request
  if (method === 'GET' || method === 'HEAD') return GET_ROUTES.get(path)?.(cluster) ?? NO_PATH
  if (method !== 'POST') return messageReply(405, 'Method Not Allowed')
  const value = body.trim() === '' ? null : parseOrUndefined(body.replace(/^\uFEFF/, ''))
  if (value === undefined) return messageReply(400, 'This is not JSON')
  cluster.start(wallMs) // The clock waits for the first request; later calls do nothing.
  return cluster.logRequest(request, POST_ROUTES.get(path)?.(cluster, value, wallMs) ?? NO_PATH)
}

function refusal(error: Refusal, more: object = {}): Reply {
  if (error.why === 'invalid') return messageReply(422, issuesText(error.issues), { issues: error.issues, ...more })
  return messageReply(error.why === 'full' ? 507 : 422, error.message, more)
}

function isActionRequest(value: unknown): value is ActionRequest {
  return isPlainObject(value) && typeof value['do'] === 'string' && !Object.hasOwn(value, 'atMs')
}

/** Delays a restart: the master's last message to the crashed scheduler would abort a new one at the same address. */
function delayRestart(session: Session, { framework }: ActionRequest): void {
  const crash = session.actions.findLast((action) => crashes(action, 'scheduler') && action['framework'] === framework)
  if (crash) session.advance(Math.max(session.now, crash.atMs + RESTART_MS))
}

/** Performs a list of actions in order. The first refused action ends it; the earlier ones stay done. */
function perform(cluster: Cluster, value: unknown): Reply {
  const { session } = cluster
  const requests = Array.isArray(value) ? (value as readonly unknown[]) : [value]
  if (requests.length === 0 || !requests.every(isActionRequest))
    return messageReply(
      422,
      'expected an action of a scenario without atMs, or a list of them: { "do": "crashAgent", "agent": "private-1" }',
    )
  const done: PerformedAction[] = []
  for (const request of requests) {
    if (request.do === 'restartScheduler') delayRestart(session, request)
    const result = session.perform(request)
    if (!result.ok) return refusal(result.error, Array.isArray(value) ? { done } : {})
    done.push(result.value)
  }
  return { status: 200, json: Array.isArray(value) ? { atMs: done.at(-1)?.atMs, done } : done[0] }
}

function clockJson({ session, clock }: Cluster): object {
  return { now: session.now, ...clock.state }
}

/** Advances in steps, between which other requests are answered. `session.advance` is true once it has arrived. */
function* advanceInSteps(cluster: Cluster, session: Session, byMs: number, wallMs: number): Generator<void, Reply> {
  const until = session.now + byMs
  while (!session.isTraceFull && !session.advance(until, EVENTS_PER_STEP)) yield
  cluster.clock.setAt(wallMs, session.now)
  return jsonReply(clockJson(cluster))
}

function setClock(cluster: Cluster, value: unknown, wallMs: number): Response {
  const request = isPlainObject(value) ? value : {}
  const { speed, paused, advanceMs, ...unknownFields } = request
  const isSpeedValid = speed === undefined || (typeof speed === 'number' && speed > 0 && speed <= MAX_SPEED)
  const isAdvanceValid =
    advanceMs === undefined ||
    (Number.isInteger(advanceMs) && Number(advanceMs) >= 0 && Number(advanceMs) <= MAX_ADVANCE_MS)
  const isPausedValid = paused === undefined || typeof paused === 'boolean'
  const areKeysValid = Object.keys(request).length > 0 && Object.keys(unknownFields).length === 0
  if (!isSpeedValid || !isAdvanceValid || !isPausedValid || !areKeysValid)
    return messageReply(
      422,
      `expected { "speed": above 0 to ${MAX_SPEED} }, { "paused": true or false } or { "advanceMs": 0 to ${MAX_ADVANCE_MS} }`,
    )
  const { clock, session } = cluster
  clock.change(wallMs, { speed, paused })
  if (advanceMs === undefined) return jsonReply(clockJson(cluster))
  return { steps: advanceInSteps(cluster, session, Number(advanceMs), wallMs) }
}

function ready(cluster: Cluster): Reply {
  const isReady = cluster.isReady
  const full = cluster.session.isFull ? { full: true, message: SESSION_FULL_MESSAGE } : {}
  return { status: isReady ? 200 : 503, json: { ready: isReady, ...full, ...clockJson(cluster) } }
}

function reset(cluster: Cluster, value: unknown, wallMs: number): Reply {
  const done = cluster.reset(value, wallMs)
  return done.ok ? jsonReply(clockJson(cluster)) : refusal({ why: 'invalid', issues: done.error })
}

/** First event of `/live/events`. `edits` counts the actions; `talks` lists the latest API requests. */
function sessionState(cluster: Cluster): object {
  const { session, journal, clock, isStarted } = cluster
  return {
    ...clockJson(cluster),
    paused: clock.state.paused || !isStarted,
    full: session.isFull,
    edits: session.actions.length,
    talks: journal.recent,
    ...cluster.server,
  }
}
