/** Implements the actions of `libraryMachine.ts`: the v1 scheduler library, which talks HTTP to the master. */
import type { SentBy } from '#model/messages/channels.ts'
import { nextInt } from '#base/rng.ts'
import type { Api, Definition, Effects } from '../../kernel/definition.ts'
import { on, type MessageEvent, type Received } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import { findLeader, MASTER } from '../detector.ts'
import type { DriverInput } from './data.ts'
import { libraryMachine } from './libraryMachine.ts'

/** connection_delay_max. Source: src/scheduler/constants.hpp. */
export const CONNECT_DELAY_MS = 500

interface LibraryData {
  readonly scheduler: string
  /** Unanswered calls, oldest first: a connection returns responses in order. */
  unansweredCalls: string[]
}

type LibraryApi = Api<LibraryData, SentBy['driver']>

function sendToMaster(api: LibraryApi, event: Received<'driver', 'send'>): void {
  const { type, body } = event.body
  if (type !== 'SUBSCRIBE') api.data.unansweredCalls.push(type) // SUBSCRIBE is answered on its own connection.
  api.send(MASTER, type, body)
}

function sendToScheduler(api: LibraryApi, type: string, body: unknown): void {
  api.send(api.data.scheduler, 'received', { events: [{ type, body }] })
}

type Refusal = MessageEvent<'400' | '401' | '403', { readonly message?: string }>

/** Source: libprocess, http.cpp. */
const STATUS_LINES = { 400: '400 Bad Request', 401: '401 Unauthorized', 403: '403 Forbidden' } as const

/** Turns a response that a retry cannot change into an ERROR event. Source: scheduler.cpp, __send. */
function reportRefusal(api: LibraryApi, { type, body }: Refusal, call: string): void {
  const message = `Received unexpected '${STATUS_LINES[type]}' (${body.message ?? ''}) for ${call}`
  sendToScheduler(api, 'ERROR', { message })
}

export const LIBRARY_EFFECTS = {
  findLeader,
  startConnectDelay: (api) => api.startTimer('connectDelay', nextInt(api.rng, 0, CONNECT_DELAY_MS)),
  /** Opens both connections (one for the event stream, one for calls) at once, or fails if the master does not run. */
  connect: (api) => api.sendEvent(api.id, { type: api.isUp(MASTER) ? 'bothUp' : 'connectFailed' }),
  linkMaster: (api) => {
    api.data.unansweredCalls = []
    api.link(MASTER) // The library gets the event `exited` if the master ends.
  },
  notifyConnected: (api) => api.send(api.data.scheduler, 'connected', {}),
  notifyDisconnected: (api) => api.send(api.data.scheduler, 'disconnected', {}),
  sendToMaster: on('send', sendToMaster),
  passToScheduler: (api, event) => sendToScheduler(api, event.type, event.body),
  forgetAnsweredCall: (api) => void api.data.unansweredCalls.shift(),
  reportRefusedSubscribe: on(['400', '401', '403'], (api: LibraryApi, event: Refusal) =>
    reportRefusal(api, event, 'SUBSCRIBE'),
  ),
  /** The master refuses calls of a removed framework; the scheduler learns of its removal only this way. */
  reportRefusedCall: on(['400', '401', '403'], (api: LibraryApi, event: Refusal) =>
    reportRefusal(api, event, api.data.unansweredCalls.shift() ?? ''),
  ),
} satisfies Effects<LibraryApi>

export const LIBRARY: Definition = defineComponent<LibraryApi>({
  kind: 'library',
  machine: libraryMachine,
  data: (input) => ({ scheduler: (input as DriverInput).scheduler, unansweredCalls: [] }),
  effects: LIBRARY_EFFECTS,
})
