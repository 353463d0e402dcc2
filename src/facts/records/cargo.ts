/** Says what a message carries, whichever API and whichever hop it is on. */
import { asObjects, fieldOf } from '#base/json.ts'
import type { RunIndex } from './runIndex.ts'

const NAMES = {
  offer: ['offerCallback', 'ResourceOffersMessage', 'OFFERS', 'resourceOffers'],
  accept: ['launchTasks', 'acceptOffers', 'ACCEPT'],
  decline: ['declineOffer', 'DECLINE'],
  launch: [
    'RunTaskMessage',
    'RunTaskGroupMessage',
    'LAUNCH',
    'LAUNCH_GROUP',
    'launchTask',
    'launchTaskGroup',
    'fork',
    'POST /process',
    'StartCmd',
  ],
  kill: ['killTask', 'KILL', 'KillTaskMessage', 'SIGTERM', 'SIGKILL', 'PUT /process/{id}/stop/{timeout}', 'StopCmd'],
  report: ['ReregisterSlaveMessage'],
  status: [
    'sendStatusUpdate',
    'StatusUpdateMessage',
    'UPDATE',
    'update',
    'forward',
    'statusUpdate',
    'status_update_event',
  ],
} as const

type Cargo = keyof typeof NAMES | 'request'

const CARGO_BY_NAME = new Map(
  Object.entries(NAMES).flatMap(([cargo, names]) => names.map((name): [string, Cargo] => [name, cargo as Cargo])),
)
export const CHANGING_REQUEST = /^(?:POST|PUT|PATCH|DELETE) /

/** The library of the HTTP API wraps a call in `send`, and its events in `received`. */
function wrappedIn({ trace }: RunIndex, sent: number): unknown {
  const name = trace.nameAt(sent)
  if (name === 'send') return trace.body(sent)
  return name === 'received' ? asObjects(fieldOf(trace.body(sent), 'events'))[0] : undefined
}

export function cargoOf(run: RunIndex, sent: number): Cargo | undefined {
  const name = run.trace.nameAt(sent)
  if (run.from(sent).role === 'client') return CHANGING_REQUEST.test(name) ? 'request' : undefined
  return CARGO_BY_NAME.get(String(fieldOf(wrappedIn(run, sent), 'type') ?? name))
}

export function payloadOf(run: RunIndex, sent: number): unknown {
  return fieldOf(wrappedIn(run, sent), 'body') ?? run.trace.body(sent)
}

/** The scenario's id of the framework at either end of a message; null between the master, agents and executors. */
export function frameworkOf(run: RunIndex, sent: number): string | null {
  return run.from(sent).framework ?? run.to(sent).framework
}
