/** Web server of the live cluster: reads bodies, limits the streams and advances the clock. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Cluster } from '#live/cluster.ts'
import { guard, type HostNames } from '#live/guard.ts'
import type { Asked, Query, Reply, Response, Stream } from '#live/http.ts'
import type { Answer } from './files.ts'
import { targetOf } from './target.ts'

const TICK_MS = 25
/**
 * `streams`: maximum number of open event streams, including schedulers; `requests`: maximum number of other
 * simultaneous requests.
 */
const LIMITS = { body: 10 * 1024 * 1024, streams: 500, requests: 1000 }
/**
 * Interval of heartbeats in an event stream; readers with a timeout would otherwise close it. Source: Jetty,
 * EventSourceServlet, heartBeatPeriod.
 */
const BEAT_MS = 10_000
/** Maximum number of unsent bytes for a slow reader; above it the stream is closed. */
const MAX_BEHIND = 4 * 1024 * 1024

function queryOf(params: URLSearchParams): Query {
  const query = new Map<string, string[]>()
  for (const [name, value] of params) query.set(name, [...(query.get(name) ?? []), value])
  return query
}

function decoded(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

function headersOf({ headers }: IncomingMessage): Asked['headers'] {
  return Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name, Array.isArray(value) ? value.join(', ') : value]),
  )
}

/** Reads the body; null if it is too long. */
async function bodyOf(request: IncomingMessage, most: number): Promise<string | null> {
  if (Number(request.headers['content-length'] ?? 0) > most) return null
  const parts: Buffer[] = []
  let length = 0
  for await (const part of request as AsyncIterable<Buffer>) {
    length += part.length
    if (length > most) return null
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

/** Serves the cluster's answers. `names`: accepted host names of this machine. */
export class LiveServer {
  private readonly cluster: Cluster
  private readonly names: HostNames
  private readonly timer: NodeJS.Timeout
  private readonly limits: typeof LIMITS
  private streams = 0
  private requests = 0

  constructor(cluster: Cluster, names: HostNames, limits: Partial<typeof LIMITS> = {}) {
    this.cluster = cluster
    this.names = names
    this.limits = { ...LIMITS, ...limits }
    this.timer = setInterval(() => cluster.tick(performance.now()), TICK_MS)
  }

  close(): void {
    clearInterval(this.timer)
  }

  readonly answer: Answer = async (request, response) => {
    const { pathname, searchParams } = targetOf(request)
    const asked = {
      method: request.method ?? 'GET',
      path: decoded(pathname),
      query: queryOf(searchParams),
      headers: headersOf(request),
      body: '',
    }
    const refusal = guard(asked, this.names)
    if (refusal) return writeReply(response, refusal)
    if (this.requests >= this.limits.requests) return refuse(response, 503, 'Too many requests at once')
    this.requests += 1
    try {
      const body = await bodyOf(request, this.limits.body)
      if (body === null) return refuse(response, 413, `A body may have ${this.limits.body} bytes`)
      await this.write(response, this.cluster.answer({ ...asked, body }, performance.now()))
    } catch (error) {
      // A client that disconnects while it sends its body is not a fault of the server.
      if (error !== request.errored) throw error
    } finally {
      this.requests -= 1
    }
  }

  private async write(response: ServerResponse, answer: Response): Promise<void> {
    if ('steps' in answer) return writeReply(response, await finished(answer.steps))
    if ('open' in answer) return this.stream(response, answer)
    writeReply(response, answer)
  }

  private stream(response: ServerResponse, { status, headers, open }: Stream): void {
    if (this.streams >= this.limits.streams) return refuse(response, 503, 'Too many open streams')
    response.writeHead(status, headers)
    if (response.req.method === 'HEAD') return void response.end()
    this.streams += 1
    response.flushHeaders()
    const stop = open({
      write: (text) => {
        if (response.destroyed) return
        response.write(text)
        if (response.writableLength > MAX_BEHIND) response.destroy()
      },
      close: () => response.end(),
    })
    const isEvents = headers['content-type']?.startsWith('text/event-stream') ?? false
    const beat = isEvents ? setInterval(() => response.write('\r\n'), BEAT_MS) : undefined
    response.once('close', () => {
      clearInterval(beat)
      this.streams -= 1
      stop()
    })
  }
}

async function finished(steps: Generator<void, Reply>): Promise<Reply> {
  for (;;) {
    const { done, value } = steps.next()
    if (done === true) return value
    await new Promise((resolve) => {
      setImmediate(resolve)
    })
  }
}
