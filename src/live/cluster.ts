/**
 * The simulated cluster that `mesoscope serve` exposes over HTTP. It advances a session (a running simulation) with the
 * wall clock, and routes each request to the API of Marathon, of the master, or of the simulation itself (`/live`).
 */
import { type Result, ok } from '#base/result.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { Clock } from './clock.ts'
import { controlApi } from './control.ts'
import type { DocumentChange } from './sessionDocument.ts'
import { type HttpRequest, normalizePath, clientName, type Response } from './http.ts'
import { Journal } from './journal.ts'
import { asScript, jsonpCallback } from './jsonp.ts'
import { marathonApi } from './marathon/api.ts'
import { EventStreams } from './marathon/events.ts'
import { endpointAt, masterApi } from './master/api.ts'
import { operatorApi } from './master/operator.ts'
import { OperatorStreams } from './master/streams.ts'
import { SchedulerApi } from './scheduler/api.ts'
import { Session } from './session.ts'
import { isSettled } from './settled.ts'

/** How long a new cluster may take, in virtual time, to settle: until all agents and schedulers are registered. */
const SETTLING_MS = 60_000
const POLL_MS = 250
/** Time until Marathon has received its first offers and has told Mesos whether it needs more. */
const AFTER_SETTLING_MS = 10_000
/** Maximum number of events per tick: a few ms of work, so that requests are not delayed. */
const EVENTS_PER_TICK = 20_000

/** Captures Marathon's own path, after an optional proxy prefix such as DC/OS's `/service/marathon`. */
const MARATHON_PATH = /^(?:\/(?:service\/)?marathon)?(\/(?:v2(?:\/.*)?|ping|metrics))$/
const SCHEDULER_PATH = /^(?:\/mesos)?(?:\/master)?\/api\/v1\/scheduler$/
/** Path of the operator API, including longer paths, as in Mesos. */
const OPERATOR_PATH = /^(?:\/mesos)?(?:\/master)?\/api\/v1(?:\/|$)/
const API_PREFIX = /^\/(?:live|api\/v1|marathon|service\/marathon|master|mesos)(?:\/|$)/

/** Whether the cluster answers a path; all other paths belong to the web UI. */
export function isClusterPath(path: string): boolean {
  const normalized = normalizePath(path)
  return MARATHON_PATH.test(normalized) || endpointAt(normalized) !== null || API_PREFIX.test(normalized)
}

/** All that is needed to resume a cluster. */
export interface SavedCluster {
  /** The scenario that the server began with. A reset without a body returns to it. */
  readonly originalScenario: ScenarioDocument
  /** The scenario that the current session began with. */
  readonly startScenario: ScenarioDocument
  /** The changes of the session's document. The same array is returned each time, and only grows. */
  readonly changes: readonly DocumentChange[]
  readonly now: number
  readonly speed: number
  readonly paused: boolean
}

/** The APIs that keep streams open on a session. */
function createStreams(session: Session) {
  return {
    events: new EventStreams(session),
    schedulers: new SchedulerApi(session),
    operators: new OperatorStreams(session),
  }
}

export class Cluster {
  session: Session
  readonly clock = new Clock()
  readonly journal = new Journal()
  private readonly originalScenario: ScenarioDocument
  private streams: ReturnType<typeof createStreams>
  private isResumed = false
  /** False until `start` is called, as by the first request outside `/live`; virtual time is paused until then. */
  isStarted = false
  /** For the page: Mesoscope's version, and whether to show the cluster at once, as no link can carry it. */
  server: { readonly version?: string; readonly shown: boolean } = { shown: false }

  private constructor(session: Session, originalScenario: ScenarioDocument, time: { speed: number; paused?: boolean }) {
    this.session = session
    this.streams = createStreams(session)
    session.onAction = (action) => this.journal.addAction(action)
    this.originalScenario = originalScenario
    // The wall time 0 is a placeholder until `start` sets the real one.
    this.clock.setAt(0, session.now)
    this.clock.change(0, time)
  }

  /** Creates a settled cluster. Its virtual time is paused until the first request. */
  static of(document: unknown, speed = 1): Result<Cluster, readonly ParseIssue[]> {
    const session = settledSession(document)
    return session.ok ? ok(new Cluster(session.value, session.value.startScenario, { speed })) : session
  }

  /** Replays a saved cluster up to its time, where it stays until the first request. */
  static resume(saved: SavedCluster): Result<Cluster, readonly ParseIssue[]> {
    const session = Session.of(saved.startScenario, saved.changes)
    if (!session.ok) return session
    session.value.advance(saved.now)
    const cluster = new Cluster(session.value, saved.originalScenario, { speed: saved.speed, paused: saved.paused })
    cluster.isResumed = true
    return ok(cluster)
  }

  get saved(): SavedCluster {
    const { startScenario, changes, now } = this.session
    return { originalScenario: this.originalScenario, startScenario, changes, now, ...this.clock.state }
  }

  get isReady(): boolean {
    return !this.session.isFull && isSettled(this.session.view(), this.session.startScenario)
  }

  /** Advances the session to the clock's virtual time. If the session cannot keep up, the clock is set back. */
  tick(wallMs: number): void {
    const { clock, session } = this
    if (!this.isStarted) return
    const targetMs = clock.at(wallMs)
    if (targetMs > session.now && !session.advance(targetMs, EVENTS_PER_TICK)) clock.setAt(wallMs, session.now)
    this.streams.schedulers.closeStaleStreams()
    this.streams.events.closeStaleStreams()
    this.journal.tick({ now: session.now, ...clock.state, full: session.isFull })
  }

  /** Restarts with another scenario, or with the first one. */
  reset(document: unknown, wallMs: number): Result<null, readonly ParseIssue[]> {
    const session = settledSession(document ?? this.originalScenario)
    if (!session.ok) return session
    this.endStreams()
    this.session = session.value
    this.streams = createStreams(this.session)
    this.session.onAction = (action) => this.journal.addAction(action)
    this.clock.setAt(wallMs, this.session.now)
    this.journal.reset(this.session.now)
    return ok(null)
  }

  /** Closes the streams of Marathon and the master, without an effect on the session. */
  endStreams(): void {
    for (const api of Object.values(this.streams)) api.end()
  }

  answer(given: HttpRequest, wallMs: number): Response {
    const request = { ...given, path: normalizePath(given.path) }
    const { path } = request
    if (!path.startsWith('/live')) this.start(wallMs)
    this.tick(wallMs)
    if (/^\/live(?:\/|$)/.test(path)) return controlApi(this, request, wallMs)
    return this.logRequest(request, this.route(request))
  }

  /** Adds a request and the status of its response to the journal. */
  logRequest(request: HttpRequest, response: Response): Response {
    const status = 'status' in response ? response.status : 200
    const what = `${request.method} ${request.path}`
    this.journal.addRequest({ atMs: this.session.now, who: clientName(request), what, status })
    return response
  }

  /** Starts the clock at the first request. The schedulers of a resumed session lose their connections then. */
  start(wallMs: number): void {
    if (this.isStarted) return
    this.isStarted = true
    if (this.isResumed) this.streams.schedulers.disconnectAll()
    this.clock.setAt(wallMs, this.session.now)
  }

  private route(request: HttpRequest): Response {
    const { session, streams } = this
    const marathon = MARATHON_PATH.exec(request.path)?.[1]
    if (marathon !== undefined) return marathonApi(session, streams.events, { ...request, path: marathon })
    if (SCHEDULER_PATH.test(request.path)) return streams.schedulers.answer(request)
    if (OPERATOR_PATH.test(request.path)) return operatorApi(session, streams.operators, request)
    const callback = jsonpCallback(request)
    const reply = masterApi(session, request)
    return callback === undefined ? reply : asScript(reply, callback)
  }
}

function settledSession(document: unknown): Result<Session, readonly ParseIssue[]> {
  const created = Session.of(document)
  if (!created.ok) return created
  const session = created.value
  while (session.now < SETTLING_MS && !isSettled(session.view(), session.startScenario))
    session.advance(session.now + POLL_MS)
  session.advance(session.now + AFTER_SETTLING_MS)
  return ok(session)
}
