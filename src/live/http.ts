/** HTTP requests and answers of the live cluster as plain data; the command-line program owns the sockets. */
export type Query = ReadonlyMap<string, readonly string[]>

export interface HttpRequest {
  readonly method: string
  /** Decoded path without the query. */
  readonly path: string
  readonly query: Query
  /** Headers by lower-case name. */
  readonly headers: Readonly<Record<string, string | undefined>>
  readonly body: string
  /** IP address at which the client reaches the server; default: loopback. */
  readonly ip?: string
}

type Headers = Readonly<Record<string, string>>

export interface Reply {
  readonly status: number
  readonly headers?: Headers
  /** Body that is sent as JSON; absent if `text` is used. */
  readonly json?: unknown
  readonly text?: string
}

/** Receives the text of a stream. */
export interface Sink {
  readonly write: (text: string) => void
  readonly close: () => void
}

/** An answer that stays open. */
export interface Stream {
  readonly status: number
  readonly headers: Headers
  /** Called after the headers are sent. Returns a function that is called when the reader disconnects. */
  readonly open: (sink: Sink) => () => void
}

/** An answer that takes longer. It is computed step by step, so that other requests are answered in between. */
export interface IncrementalReply {
  readonly steps: Generator<void, Reply>
}

export type Response = Reply | Stream | IncrementalReply

export function jsonReply(json: unknown): Reply {
  return { status: 200, json }
}

/** An answer with a sentence, usually a refusal. */
export function messageReply(status: number, text: string, more: object = {}): Reply {
  return { status, json: { message: text, ...more } }
}

/** Headers of server-sent events. */
export const EVENT_STREAM = { 'content-type': 'text/event-stream;charset=utf-8', 'cache-control': 'no-cache' }

export function queryValue(query: Query, name: string): string | undefined {
  return query.get(name)?.[0]
}

/** Parses a body of the type `application/x-www-form-urlencoded`; null if its percent-encoding is invalid. */
export function parseForm({ body }: HttpRequest): ReadonlyMap<string, string> | null {
  const decode = (text = '') => decodeURIComponent(text.replaceAll('+', ' '))
  try {
    const pairs = body.split('&').map((pair) => pair.split(/=(.*)/s))
    return new Map(pairs.map(([name, value]) => [decode(name), decode(value)]))
  } catch {
    return null
  }
}

/** Parses a boolean query value in any case; every other word is false, as in Java. */
export function queryFlag(query: Query, name: string): boolean | undefined {
  const value = queryValue(query, name)
  return value === undefined ? undefined : value.toLowerCase() === 'true'
}

/** Name of the program that sent a request: `curl/7.88.1` → `curl`; `browser` for every browser. */
export function clientName({ headers }: HttpRequest): string {
  const userAgent = headers['user-agent'] ?? ''
  if (userAgent.startsWith('Mozilla/')) return 'browser'
  return /^[\w.-]{1,40}/.exec(userAgent)?.[0] ?? 'a program'
}

/** Path without double and trailing slashes: `/v2/apps//web` → `/v2/apps/web`. */
export function normalizePath(path: string): string {
  const collapsed = path.replace(/\/{2,}/g, '/')
  return collapsed.length > 1 ? collapsed.replace(/\/$/, '') : collapsed
}
