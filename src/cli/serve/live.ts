/** Serves a running simulation to Mesos and Marathon clients: reads bodies, limits streams and advances the clock. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Cluster } from '#live/cluster.ts'
import { refuseForeignRequest, type HostNames } from '#live/guard.ts'
import type { HttpRequest, Query, Reply, Sink, IncrementalReply, Stream } from '#live/http.ts'
import { advertisedIp } from './advertised.ts'
import type { RequestHandler } from './files.ts'
import { requestUrl } from './target.ts'

const TICK_MS = 25
/** Maximum bytes of a request body, open event streams (including schedulers), and other simultaneous requests. */
const LIMITS = { body: 10 * 1024 * 1024, streams: 500, requests: 1000 }
/**
 * Interval of heartbeats in an event stream; readers with a timeout would otherwise close it. Source: Jetty,
 * EventSourceServlet, heartBeatPeriod.
 */
const KEEP_ALIVE_MS = 10_000
/** Maximum number of unsent bytes for a slow reader; above it the stream is closed. */
const MAX_UNSENT_BYTES = 4 * 1024 * 1024

function queryOf(params: URLSearchParams): Query {
  const query = new Map<string, string[]>()
  for (const [name, value] of params) query.set(name, [...(query.get(name) ?? []), value])
  return query
}

function decodePath(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

function headersOf({ headers }: IncomingMessage): HttpRequest['headers'] {
  return Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name, Array.isArray(value) ? value.join(', ') : value]),
  )
}

/** Reads the body; null if it is too long. */
async function bodyOf(request: IncomingMessage, maxBytes: number): Promise<string | null> {
  if (Number(request.headers['content-length'] ?? 0) > maxBytes) return null
  const parts: Buffer[] = []
  let length = 0
  for await (const part of request as AsyncIterable<Buffer>) {
    length += part.length
    if (length > maxBytes) return null
    parts.push(part)
  }
  return Buffer.concat(parts).toString('utf8')
}

function writeReply(response: ServerResponse, { status, headers = {}, json, text }: Reply): void {
  const isJson = json !== undefined
  const body = isJson ? JSON.stringify(json) : (text ?? '')
  const type = isJson ? { 'content-type': 'application/json' } : {}
  response.writeHead(status, {
    ...type,
    'cache-control': 'no-cache, no-store, must-revalidate',
    // Keeps browsers from running an answer as a script of another page.
    'x-content-type-options': 'nosniff',
    ...headers,
    ...(status === 204 ? {} : { 'content-length': Buffer.byteLength(body) }),
  })
  response.end(status === 204 || response.req.method === 'HEAD' ? undefined : body)
}

/** Refuses a request without reading the rest of its body. */
function refuse(response: ServerResponse, status: number, message: string): void {
  response.setHeader('connection', 'close')
  writeReply(response, { status, json: { message } })
}

export interface LiveOptions {
  /** Accepted host names of this machine. */
  readonly names: HostNames
  /** Address that the server is bound to; default: localhost. */
  readonly host?: string
  /** Origin of the page that may read the master with JSONP. */
  readonly jsonp?: string | null
  /** Saves the cluster before anything is sent. Returns the reason if that fails, else null. */
  readonly save?: () => string | null
  /** Shows a line to the user who runs the server. */
  readonly warn?: (line: string) => void
  readonly limits?: Partial<typeof LIMITS>
}

/** Opens and stops a stream at once: a scheduler has already subscribed, and must be disconnected again. */
function discardStream(open: Stream['open']): void {
  const stop = open({ write: () => undefined, close: () => undefined })
  stop()
}

export class LiveServer {
  private readonly cluster: Cluster
  private readonly options: LiveOptions
  private readonly timer: NodeJS.Timeout
  private readonly limits: typeof LIMITS
  private streams = 0
  private requests = 0
  private isClosed = false
  private saveFailure: string | null = null
  /** The session (the log of changes to the cluster) that was already reported as full, so as to warn only once. */
  private fullSession: object | null = null

  constructor(cluster: Cluster, options: LiveOptions) {
    this.cluster = cluster
    this.options = options
    this.limits = { ...LIMITS, ...options.limits }
    this.timer = setInterval(() => {
      cluster.tick(performance.now())
      this.afterChange()
    }, TICK_MS)
  }

  /** Stops the cluster and ends its streams. Nothing changes the session afterwards. */
  close(): void {
    this.isClosed = true
    clearInterval(this.timer)
    this.cluster.endStreams()
  }

  readonly answer: RequestHandler = async (request, response) => {
    const { pathname, searchParams } = requestUrl(request)
    const httpRequest = {
      method: request.method ?? 'GET',
      path: decodePath(pathname),
      query: queryOf(searchParams),
      headers: headersOf(request),
      body: '',
      ip: advertisedIp(this.options.host ?? 'localhost', request.headers.host, request.socket.localAddress),
    }
    const refusal = refuseForeignRequest(httpRequest, this.options.names, this.options.jsonp)
    if (refusal) return writeReply(response, refusal)
    if (this.requests >= this.limits.requests) return refuse(response, 503, 'Too many requests at once')
    this.requests += 1
    try {
      const body = await bodyOf(request, this.limits.body)
      if (body === null) return refuse(response, 413, `A body may have ${this.limits.body} bytes`)
      await this.respond(response, { ...httpRequest, body })
    } catch (error) {
      // A client that disconnects while it sends its body is not a fault of the server.
      if (error !== request.errored) throw error
    } finally {
      this.requests -= 1
    }
  }

  /**
   * Saves the cluster, and warns of a failure or a full session. Node sends what was written to a stream only after the
   * current callback, so no client sees an event before it is saved.
   */
  private afterChange(): void {
    const { save, warn } = this.options
    const { session } = this.cluster
    const failure = save?.() ?? null
    if (failure !== null && this.saveFailure === null) warn?.(failure)
    this.saveFailure = failure
    if (!session.isFull || this.fullSession === session) return
    this.fullSession = session
    warn?.('The session is full: changes get 507. POST /live/reset begins a new one.')
  }

  private async respond(response: ServerResponse, httpRequest: HttpRequest): Promise<void> {
    if (this.isClosed) return refuse(response, 503, 'The server is stopping')
    const isRead = httpRequest.method === 'GET' || httpRequest.method === 'HEAD'
    if (this.saveFailure !== null && !isRead) return refuse(response, 507, this.saveFailure)
    // The answer is a complete reply, a generator that computes one (`steps`), or a stream (`open`).
    let answer = this.cluster.answer(httpRequest, performance.now())
    if ('steps' in answer) answer = await this.runSteps(answer)
    if (!this.isClosed) this.afterChange()
    if (this.saveFailure !== null && !isRead) {
      if ('open' in answer) discardStream(answer.open)
      return refuse(response, 507, `The request was performed, but not saved. ${this.saveFailure}`)
    }
    return 'open' in answer ? this.stream(response, answer) : writeReply(response, answer)
  }

  private async runSteps({ steps }: IncrementalReply): Promise<Reply> {
    while (!this.isClosed) {
      const { done, value } = steps.next()
      if (done === true) return value
      this.afterChange()
      await new Promise((resolve) => void setImmediate(resolve))
    }
    return { status: 503, json: { message: 'The server is stopping' } }
  }

  private stream(response: ServerResponse, { status, headers, open }: Stream): void {
    if (this.streams >= this.limits.streams) {
      discardStream(open)
      return refuse(response, 503, 'Too many open streams')
    }
    response.writeHead(status, headers)
    if (response.req.method === 'HEAD') return void response.end()
    this.streams += 1
    response.flushHeaders()
    const sink: Sink = {
      write: (text) => {
        if (response.destroyed || response.writableEnded) return
        response.write(text)
        if (response.writableLength > MAX_UNSENT_BYTES) response.destroy()
      },
      close: () => response.end(),
    }
    const stop = open(sink)
    const isEvents = headers['content-type']?.startsWith('text/event-stream') ?? false
    const keepAlive = isEvents ? setInterval(() => sink.write('\r\n'), KEEP_ALIVE_MS) : undefined
    response.once('close', () => {
      clearInterval(keepAlive)
      this.streams -= 1
      stop()
    })
  }
}
