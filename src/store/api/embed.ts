/**
 * Lets a page that embeds the simulator in an iframe call its scripting API (`PageApi`, also `window.mesoscope`)
 * through postMessage. Messages from windows other than the parent are ignored. Described in docs/embed.md.
 */
import { isPlainObject } from '#base/json.ts'
import { errorText } from '#model/errors/text.ts'
import { plainDataError } from '#model/scenario/plain.ts'
import type { PageApi } from './pageApi.ts'

/** Longest text or document that is accepted, in characters. */
const MAX_SCENARIO_LENGTH = 2 * 1024 * 1024
const MAX_ID_LENGTH = 200
/** Most trace records that one call of `lines` returns. */
export const MAX_LINES = 100_000

export interface Call {
  readonly id: string | number
  /** Name of the function. */
  readonly call: string
  readonly args: unknown
}

/** `mesoscope: 1` marks the messages of this protocol, in both directions. */
export type Answer =
  | { readonly mesoscope: 1; readonly id: string | number; readonly ok: true; readonly value: unknown }
  | { readonly mesoscope: 1; readonly id: string | number; readonly ok: false; readonly error: string }

/** Parses a message; returns null if it is not a call, or has no valid id to answer to. */
export function parseCall(data: unknown): Call | null {
  if (!isPlainObject(data) || data['mesoscope'] !== 1) return null
  const { id, call, args = [] } = data
  const isId = typeof id === 'string' ? id.length <= MAX_ID_LENGTH : typeof id === 'number'
  return isId && typeof call === 'string' ? { id: id as string | number, call, args } : null
}

function checkedInteger(value: unknown): number {
  if (typeof value !== 'number' || !Number.isSafeInteger(value)) throw new Error('expected a whole number')
  return value
}

/** Checks a scenario argument. Unlike JSON, a message can contain cycles and dates. */
function checkedScenario(value: unknown): unknown {
  const problem = plainDataError(value)
  if (problem !== null) throw new Error(`/: ${errorText(problem)}`) // `/` is the error's path: the root.
  const text = typeof value === 'string' ? value : JSON.stringify(value ?? null)
  if (text.length > MAX_SCENARIO_LENGTH) throw new Error('too large')
  return value
}

const CALLS = new Map<string, (page: PageApi, args: readonly unknown[]) => unknown>([
  ['getState', (page) => page.getState()],
  ['goto', (page, [recordNumber]) => page.goto(checkedInteger(recordNumber))],
  ['play', (page) => page.play()],
  ['pause', (page) => page.pause()],
  ['load', (page, [scenario]) => page.load(checkedScenario(scenario))],
  [
    'lines',
    (page, [from, to]) =>
      page.lines(checkedInteger(from), Math.min(checkedInteger(to), checkedInteger(from) + MAX_LINES - 1)),
  ],
])

function performCall(page: PageApi, { call, args }: Call): unknown {
  if (!Array.isArray(args) || args.length > 2) throw new Error('args: expected a list of at most two')
  const handler = CALLS.get(call)
  if (handler) return handler(page, args)
  throw new Error(`unknown call ${JSON.stringify(call.slice(0, 100))}: expected one of ${[...CALLS.keys()].join(', ')}`)
}

export async function answerCall(page: PageApi, call: Call): Promise<Answer> {
  const { id } = call
  try {
    return { mesoscope: 1, id, ok: true, value: (await performCall(page, call)) ?? null }
  } catch (error) {
    return { mesoscope: 1, id, ok: false, error: error instanceof Error ? error.message : String(error) }
  }
}

/** Handles calls from the parent of an embedded page, and sends it a `ready` event once. */
export function serveParent(frame: Window, page: PageApi): void {
  const { parent } = frame
  if (parent === frame) return
  frame.addEventListener('message', (event: MessageEvent<unknown>) => {
    if (event.source !== parent) return
    const call = parseCall(event.data)
    if (!call) return
    // A page without an origin (a file, a sandboxed frame) can only be addressed as `*`.
    const target = event.origin === 'null' || event.origin === '' ? '*' : event.origin
    void answerCall(page, call).then((answer) => parent.postMessage(answer, target))
  })
  void page.ready.then(() => parent.postMessage({ mesoscope: 1, event: 'ready' }, '*'))
}
