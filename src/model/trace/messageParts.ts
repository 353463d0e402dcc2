/**
 * Reads single members from the body of a message without parsing it: a list of offers may be megabytes long. The only
 * place that searches the JSON text of messages for keys. `sent` is the message's index in the run's trace.
 */
import { getOrAdd } from '#base/collections.ts'
import type { MessageBodies } from '../messages/bodies.ts'
import type { DriverCalls } from '../messages/driverBodies.ts'
import type { StatusUpdateEvent } from '../messages/marathonBodies.ts'
import type { Offer, TaskStatus } from '../messages/objects.ts'
import type { RecordColumns } from './readable.ts'
import type { Grant } from './records.ts'

/** The keys that may be searched for. They come from the bodies' types, so that a misspelt key does not compile. */
type Key =
  | keyof (TaskStatus & Offer & Grant & MessageBodies['DECLINE'] & DriverCalls['declineOffer'])
  | keyof Pick<StatusUpdateEvent, 'taskStatus'>
  | 'instanceId'
  | 'latestState'
  | 'type'

/** Captures the string value of any of the keys, at any depth: `a` in `"key":"a"` and in `"key":["a","b"]`. */
function valuePattern(...keys: readonly Key[]): RegExp {
  return new RegExp(`"(?:${keys.join('|')})":\\[?"([^"]+)"`, 'g')
}

const WORK_ID = valuePattern('taskId', 'executorId', 'instanceId')
const STATE = valuePattern('state', 'taskStatus')
const OFFER = valuePattern('offerId', 'offerIds')
/** Captures the name of an app or BCS process: 1. as a JSON value, or 2. in a URL such as `/v2/apps/NAME/restart`. */
const APP_IDS =
  /"(?:appId|runSpecId|app|id|name)":"([^"]+)"|\/(?:v2\/apps|v2\/queue|processes)\/([^"?]+?)(?:\/(?:restart|reload|delay))?["?]/g

function allCaptures(pattern: RegExp, text: string): string[] {
  pattern.lastIndex = 0
  return Array.from(text.matchAll(pattern), ([, value = '']) => value)
}

function firstCapture(pattern: RegExp, text: string): string | undefined {
  pattern.lastIndex = 0
  return pattern.exec(text)?.[1]
}

/** Ids of the tasks, executors and Marathon instances that a message names. The app can be read from each id. */
export function workIdsIn(trace: RecordColumns, sent: number): readonly string[] {
  return allCaptures(WORK_ID, trace.bodyText(sent))
}

/** Texts that may be the id of an app or of a BCS process, in a message from or to the client. */
export function appNamesIn(trace: RecordColumns, sent: number): readonly string[] {
  return Array.from(trace.bodyText(sent).matchAll(APP_IDS), ([, id, inPath]) => id ?? inPath ?? '')
}

/** The state of a task in a status update, or in Marathon's event for one. */
export function reportedState(trace: RecordColumns, sent: number): string | undefined {
  return firstCapture(STATE, trace.bodyText(sent))
}

/** The first offer that a call answers. */
export function answeredOffer(trace: RecordColumns, sent: number): string | undefined {
  return firstCapture(OFFER, trace.bodyText(sent))
}

const PATTERNS_BY_KEY = new Map<Key, RegExp>()

/** The string values of a key, at any depth. */
export function textsIn(trace: RecordColumns, sent: number, key: Key): readonly string[] {
  const pattern = getOrAdd(PATTERNS_BY_KEY, key, () => valuePattern(key))
  return allCaptures(pattern, trace.bodyText(sent))
}

/** Whether the body of a record has exactly this text, under any key. */
export function mentions(trace: RecordColumns, i: number, text: string): boolean {
  return trace.bodyText(i).includes(JSON.stringify(text))
}
