/**
 * The master's v1 scheduler API in JSON, for real schedulers. Source: master/http.cpp, scheduler. It uses four ids:
 * - `mesosId`: the framework id that the master assigns.
 * - `scenarioId`: the framework's id in the scenario, such as `spark`.
 * - `instance`: one scheduler process of the framework: `spark`, or `spark~2` for the second one during a failover.
 * - `component`: the simulated connection of an instance. Its state is null once it has ended.
 */
import { parseOrUndefined } from '#base/json.ts'
import { makeRng, nextUuid, type RngState } from '#base/rng.ts'
import { readCall, type SchedulerCall } from '#model/scheduler/calls.ts'
import { withoutNulls } from '#model/scheduler/reader.ts'
import { connectionOf, nextInstance } from '#sim/components/external/external.ts'
import { masterView } from '#sim/components/master/answers/view.ts'
import type { MasterData } from '#sim/components/master/data.ts'
import { sendRequest } from '../sendRequest.ts'
import type { HttpRequest, Reply, Response, Sink } from '../http.ts'
import { refusalReply } from '../master/perform.ts'
import { serverInfoFor } from '../served.ts'
import { SESSION_FULL_MESSAGE, type Session } from '../session.ts'
import { acceptsJson, JSON_ONLY_MESSAGE, NOT_JSON, textReply, methodOrTypeRefusal } from '../v1.ts'
import { Connection } from './connection.ts'
import { frameworkIdFor } from './names.ts'

/** Maximum virtual time that a subscription waits for its first event. */
const MAX_WAIT_MS = 10_000
/** Maximum virtual time that an answer waits until the end of a connection is noticed. */
const DETECT_CLOSE_MS = 100

type Subscribe = Extract<SchedulerCall, { readonly type: 'SUBSCRIBE' }>

const instancesOf = (scenarioId: string): readonly string[] => [`${scenarioId}~2`, scenarioId]

export class SchedulerApi {
  private readonly session: Session
  private readonly connections = new Set<Connection>()
  private readonly streamIdRng: RngState
  private isMasterUp = true

  constructor(session: Session) {
    this.session = session
    // A resumed session must not give out the stream ids of its earlier run.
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
    if (call.value?.type === 'SUBSCRIBE') return this.subscribe(request, this.scenarioIdFor(call.value, data), callJson)
    const isSimulated = call.value !== null
    return this.call(request, callJson, data, isSimulated)
  }

  /** Closes the streams of connections that ended in the simulated cluster. */
  closeStaleStreams(): void {
    this.noticeMasterCrash()
    const view = this.session.view()
    for (const connection of this.connections) {
      if (view.stateOf(connection.component) !== null) continue
      this.connections.delete(connection)
      connection.close()
    }
  }

  /** The schedulers detect the end of the master at once, even if the clock is paused. */
  private noticeMasterCrash(): void {
    const { session, isMasterUp: wasUp } = this
    this.isMasterUp = session.view().stateOf('master') !== null
    if (!wasUp || this.isMasterUp) return
    const isEnded = ({ component }: Connection) => session.view().stateOf(component) === null
    session.advanceUntil(() => [...this.connections].every(isEnded), DETECT_CLOSE_MS)
  }

  /** Closes every stream, because the cluster restarts. */
  end(): void {
    for (const connection of this.connections) connection.close()
    this.connections.clear()
  }

  private readonly isConnected = (instance: string): boolean =>
    this.session.view().stateOf(connectionOf(instance)) !== null

  /** Ends the connections of a resumed session, whose programs have lost their streams. */
  disconnectAll(): void {
    for (const { id, kind } of this.session.view().scenario.frameworks)
      if (kind === 'external') for (const instance of instancesOf(id)) this.disconnect(id, connectionOf(instance))
  }

  /** The master detects a closed connection at once, even if the clock is paused. */
  private disconnect(scenarioId: string, component: string): void {
    const state = this.session.view().stateOf(component)
    if (state === null || state === 'closed') return
    this.session.disconnect(scenarioId)
    this.session.advanceUntil(() => !(this.masterData()?.frameworkIdsByPid.has(component) ?? false), DETECT_CLOSE_MS)
  }

  private masterData(): MasterData | undefined {
    return masterView(this.session.view())?.data
  }

  /** Several frameworks can have the same scenario id, one after the other. This is the Mesos id of the last. */
  private latestMesosId(scenarioId: string): string | undefined {
    const { scenarioIdByMesosId } = this.session.launches
    return [...scenarioIdByMesosId.keys()].findLast((mesosId) => scenarioIdByMesosId.get(mesosId) === scenarioId)
  }

  /** An external framework's id is free again once the master has removed that framework. */
  private isIdTaken(scenarioId: string, { completedFrameworks }: MasterData): boolean {
    const { frameworks, agents } = this.session.view().scenario
    const simulated = [...agents, ...frameworks.filter(({ kind }) => kind !== 'external')]
    const mesosId = this.latestMesosId(scenarioId)
    const mayReturn = mesosId !== undefined && !completedFrameworks.has(mesosId)
    return mayReturn || simulated.some(({ id }) => id === scenarioId) || instancesOf(scenarioId).some(this.isConnected)
  }

  /** A returning scheduler keeps its scenario id. Any other gets a free one, derived from the framework's name. */
  private scenarioIdFor(call: Subscribe, data: MasterData): string {
    const { id: mesosId, name } = call.body.frameworkInfo
    const scenarioId = this.session.launches.scenarioIdByMesosId.get(mesosId ?? '')
    const isReturning = scenarioId !== undefined && this.latestMesosId(scenarioId) === mesosId
    return isReturning ? scenarioId : frameworkIdFor(name, (id) => this.isIdTaken(id, data))
  }

  private subscribe(request: HttpRequest, scenarioId: string, json: unknown): Response {
    if (request.headers['mesos-stream-id'] !== undefined)
      return textReply(400, "Subscribe calls should not include the 'Mesos-Stream-Id' header")
    if (!acceptsJson(request)) return textReply(406, JSON_ONLY_MESSAGE)
    const instance = nextInstance(this.isConnected, scenarioId)
    if (instance === null) return textReply(503, 'This framework is being failed over already')
    if (!this.session.view().scenario.frameworks.some(({ id }) => id === scenarioId)) {
      if (this.session.isFull) return textReply(507, SESSION_FULL_MESSAGE)
      const added = this.session.addFramework({ id: scenarioId, kind: 'external' })
      if (!added.ok) return textReply(400, added.error.map(({ message }) => message).join('; '))
    }
    const served = serverInfoFor(request, this.session)
    const connection = new Connection(scenarioId, connectionOf(instance), nextUuid(this.streamIdRng), served)
    const stopListening = this.session.listen(connection.component, connection.onEvent)
    const reply = sendCall(this.session, connection, json)
    if (reply.status !== 200) {
      stopListening()
      return reply
    }
    // The master's first event, SUBSCRIBED or ERROR, arrives a millisecond after its HTTP status.
    this.session.advanceUntil(() => connection.hasReceivedEvent, MAX_WAIT_MS)
    // A connection that was taken over ends before the new one sends its calls.
    this.session.advanceUntil(() => !instancesOf(scenarioId).every(this.isConnected), DETECT_CLOSE_MS)
    this.closeStaleStreams()
    return {
      status: 200,
      headers: { 'content-type': 'application/json', 'mesos-stream-id': connection.streamId },
      open: (sink) => this.attachStream(connection, sink, stopListening),
    }
  }

  /** Starts sending events to the HTTP response. Returns the function to call when the client closes it. */
  private attachStream(connection: Connection, sink: Sink, stopListening: () => void): () => void {
    this.connections.add(connection)
    connection.open(sink)
    return () => {
      stopListening()
      if (this.connections.delete(connection)) this.disconnect(connection.scenarioId, connection.component)
    }
  }

  private call(request: HttpRequest, json: unknown, data: MasterData, isSimulated: boolean): Reply {
    const mesosId = (json as { readonly framework_id: { readonly value: string } }).framework_id.value
    if (!data.frameworks.has(mesosId)) return textReply(400, 'Framework cannot be found')
    const connection = [...this.connections].find(
      (one) => one.mesosId === mesosId && this.session.view().stateOf(one.component) === 'subscribed',
    )
    if (!connection) return textReply(403, 'Framework is not subscribed')
    const stream = request.headers['mesos-stream-id']
    if (stream === undefined)
      return textReply(400, "All non-subscribe calls should include the 'Mesos-Stream-Id' header")
    if (stream !== connection.streamId)
      return textReply(
        400,
        `The stream ID '${stream}' included in this request didn't match the stream ID currently associated with framework ID ${mesosId}`,
      )
    // A valid call that the simulation does not model is accepted and ignored.
    return isSimulated ? sendCall(this.session, connection, json) : textReply(202)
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
