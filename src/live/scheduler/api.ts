/**
 * The master's v1 scheduler API in JSON, for real schedulers. Source: master/http.cpp, scheduler.
 *
 * A framework has a `mesosId` that the master assigns, and a `scenarioId` such as `spark`. Each subscription is a
 * `Connection`, which joins a real HTTP stream to a simulated `component`, such as `driver:spark`, that talks to the
 * master. During a failover a framework has two components at once; the second is `driver:spark~2`.
 *
 * The simulation runs in virtual time, so to wait for something we advance it (`advanceUntil`), even if it is paused.
 */
import { parseOrUndefined } from '#base/json.ts'
import { err, ok, type Result } from '#base/result.ts'
import { makeRng, nextUuid, type RngState } from '#base/rng.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { readCall } from '#model/scheduler/calls.ts'
import { withoutNulls } from '#model/scheduler/reader.ts'
import { driverIdOf, freeInstanceId } from '#sim/components/external/external.ts'
import { masterView } from '#sim/components/master/answers/view.ts'
import type { MasterData } from '#sim/components/master/data.ts'
import { sendRequest } from '../sendRequest.ts'
import type { HttpRequest, Reply, Response, Sink } from '../http.ts'
import { refusalReply } from '../master/perform.ts'
import { serverInfoFor } from '../served.ts'
import { SESSION_FULL_MESSAGE, type Session } from '../session.ts'
import { acceptsJson, JSON_ONLY_MESSAGE, NOT_JSON, textReply, methodOrTypeRefusal } from '../v1.ts'
import { Connection } from './connection.ts'
import { bothDriverIdsOf, scenarioIdFor } from './names.ts'

/** Maximum virtual time that a subscription waits for its first event. */
const MAX_WAIT_MS = 10_000
/** Maximum virtual time that we wait for one end of a simulated connection to notice that the other has closed. */
const DETECT_CLOSE_MS = 100

export class SchedulerApi {
  private readonly session: Session
  private readonly connections = new Set<Connection>()
  private readonly streamIdRng: RngState
  private wasMasterUp = true

  constructor(session: Session) {
    this.session = session
    // The seed is the number of changes so far, so that a resumed session does not repeat its earlier stream ids.
    this.streamIdRng = makeRng(session.changes.length, 'streams')
  }

  answer(request: HttpRequest): Response {
    const refusal = methodOrTypeRefusal(request)
    if (refusal) return refusal
    const data = this.masterData()
    if (!data) return textReply(503, 'Master has not finished recovery')
    const json = parseOrUndefined(request.body)
    if (json === undefined) return NOT_JSON
    const call = readCall(json)
    if (!call.ok) return textReply(400, call.error)
    const callJson = withoutNulls(json)
    if (call.value?.type === 'SUBSCRIBE')
      return this.subscribe(request, scenarioIdFor(this.session, data, call.value.body.frameworkInfo), callJson)
    const sender = this.findSender(request, callJson, data)
    if (!sender.ok) return sender.error
    // `readCall` gives null for a valid call that the simulation does not model. We accept and ignore it.
    return call.value === null ? textReply(202) : sendCall(this.session, sender.value, callJson)
  }

  /** Closes the streams of connections that ended in the simulated cluster. */
  closeStaleStreams(): void {
    this.noticeMasterCrash()
    for (const connection of this.connections) {
      if (this.session.isRunning(connection.component)) continue
      this.connections.delete(connection)
      connection.close()
    }
  }

  /** After a crash of the master, waits until all simulated connections have ended. */
  private noticeMasterCrash(): void {
    const { session, connections } = this
    const hasCrashed = this.wasMasterUp && !session.isRunning('master')
    this.wasMasterUp = session.isRunning('master')
    const areAllEnded = () => ![...connections].some(({ component }) => session.isRunning(component))
    if (hasCrashed) session.advanceUntil(areAllEnded, DETECT_CLOSE_MS)
  }

  /** Closes every stream, because the cluster restarts. */
  end(): void {
    for (const connection of this.connections) connection.close()
    this.connections.clear()
  }

  /** A resumed session still has the simulated connections of its earlier run, but not their streams. Ends them. */
  disconnectAll(): void {
    for (const { id, kind } of this.session.view().scenario.frameworks)
      if (kind === 'external') for (const component of bothDriverIdsOf(id)) this.disconnect(id, component)
  }

  /** Ends a simulated connection, and waits until the master has noticed. */
  private disconnect(scenarioId: string, component: string): void {
    const state = this.session.view().stateOf(component)
    if (state === null || state === 'closed') return
    this.session.disconnect(scenarioId)
    this.session.advanceUntil(() => !this.masterData()?.frameworkIdsByPid.has(component), DETECT_CLOSE_MS)
  }

  private masterData(): MasterData | undefined {
    return masterView(this.session.view())?.data
  }

  private subscribe(request: HttpRequest, scenarioId: string, json: unknown): Response {
    if (request.headers['mesos-stream-id'] !== undefined)
      return textReply(400, "Subscribe calls should not include the 'Mesos-Stream-Id' header")
    if (!acceptsJson(request)) return textReply(406, JSON_ONLY_MESSAGE)
    const component = this.freeComponent(scenarioId)
    if (component === null) return textReply(503, 'This framework is being failed over already')
    if (!this.session.view().scenario.frameworks.some(({ id }) => id === scenarioId)) {
      if (this.session.isFull) return textReply(507, SESSION_FULL_MESSAGE)
      const added = this.session.addFramework({ id: scenarioId, kind: 'external' })
      if (!added.ok) return textReply(400, added.error.map(({ message }) => message).join('; '))
    }
    const serverInfo = serverInfoFor(request, this.session)
    const connection = new Connection(scenarioId, component, nextUuid(this.streamIdRng), serverInfo, () => {
      const { scenario, now } = this.session.view()
      return hostnamesAt(scenario, now)
    })
    return this.sendSubscribe(connection, json)
  }

  /** The id for a new component of the framework; null if both of its ids are in use. */
  private freeComponent(scenarioId: string): string | null {
    const name = freeInstanceId((candidate) => this.session.isRunning(driverIdOf(candidate)), scenarioId)
    return name === null ? null : driverIdOf(name)
  }

  /** Sends the SUBSCRIBE call to the simulated master. If that accepts it, returns the event stream. */
  private sendSubscribe(connection: Connection, json: unknown): Response {
    const stopListening = this.session.listen(connection.component, connection.onEvent)
    const reply = sendCall(this.session, connection, json)
    if (reply.status !== 200) {
      stopListening()
      return reply
    }
    // The master's first event, SUBSCRIBED or ERROR, arrives a millisecond after its HTTP status.
    this.session.advanceUntil(() => connection.hasReceivedEvent, MAX_WAIT_MS)
    // In a failover, wait for the old connection to end before the new one can send calls.
    const areBothRunning = () => bothDriverIdsOf(connection.scenarioId).every(this.session.isRunning)
    this.session.advanceUntil(() => !areBothRunning(), DETECT_CLOSE_MS)
    this.closeStaleStreams()
    const onClientClose = (): void => {
      stopListening()
      if (this.connections.delete(connection)) this.disconnect(connection.scenarioId, connection.component)
    }
    const open = (sink: Sink) => {
      this.connections.add(connection)
      connection.open(sink)
      return onClientClose
    }
    const headers = { 'content-type': 'application/json', 'mesos-stream-id': connection.streamId }
    return { status: 200, headers, open }
  }

  /** The subscription that a call belongs to, or the reply that refuses the call. */
  private findSender(request: HttpRequest, json: unknown, data: MasterData): Result<Connection, Reply> {
    const mesosId = (json as { readonly framework_id: { readonly value: string } }).framework_id.value
    if (!data.frameworks.has(mesosId)) return err(textReply(400, 'Framework cannot be found'))
    const connection = [...this.connections].find(
      (open) => open.mesosId === mesosId && this.session.view().stateOf(open.component) === 'subscribed',
    )
    if (!connection) return err(textReply(403, 'Framework is not subscribed'))
    const streamId = request.headers['mesos-stream-id']
    if (streamId === connection.streamId) return ok(connection)
    const message =
      streamId === undefined
        ? "All non-subscribe calls should include the 'Mesos-Stream-Id' header"
        : `The stream ID '${streamId}' included in this request didn't match the stream ID currently associated with framework ID ${mesosId}`
    return err(textReply(400, message))
  }
}

/** Sends a call to the simulated master, and converts its answer to text. */
function sendCall(session: Session, { scenarioId, component }: Connection, call: unknown): Reply {
  const outcome = sendRequest(session, { do: 'call', framework: scenarioId, call }, component)
  if (!outcome.ok) return refusalReply(outcome.error, 503)
  if (outcome.value === null)
    return textReply(504, 'The simulated master did not answer: the call or its answer was lost')
  const { status, body } = outcome.value
  return textReply(status, (body as { readonly message?: string } | undefined)?.message ?? '')
}
