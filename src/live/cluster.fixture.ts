/** A live cluster without sockets, for tests: requests as a client sends them, with time controlled by the test. */
import { ok } from '#base/result.ts'
import type { Reply, Response, Sink, Stream } from './http.ts'
import { Cluster } from './cluster.ts'

export const SMALL = {
  version: 1,
  agents: [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096;disk:10000;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
}

export class TestCluster {
  readonly cluster: Cluster
  private wallMs = 0

  /** `document`: a scenario, or a cluster that was created elsewhere. */
  constructor(document: unknown = SMALL) {
    const made = document instanceof Cluster ? ok(document) : Cluster.of(document)
    if (!made.ok) throw new Error(JSON.stringify(made.error))
    this.cluster = made.value
    this.cluster.start(0)
  }

  raw(method: string, url: string, body: unknown = '', headers: Readonly<Record<string, string>> = {}): Response {
    const { pathname, searchParams } = new URL(url, 'http://localhost')
    const query = new Map<string, string[]>()
    for (const [name, value] of searchParams) query.set(name, [...(query.get(name) ?? []), value])
    const text = typeof body === 'string' ? body : JSON.stringify(body)
    const type = { 'content-type': 'application/json', host: 'localhost:4173', 'user-agent': 'test/1' }
    return this.cluster.answer(
      { method, path: pathname, query, headers: { ...type, ...headers }, body: text },
      this.wallMs,
    )
  }

  ask(method: string, url: string, body?: unknown, headers?: Readonly<Record<string, string>>): Reply {
    const response = this.raw(method, url, body, headers)
    if ('open' in response) throw new Error(`${url} is a stream`)
    if (!('steps' in response)) return response
    for (;;) {
      const { done, value } = response.steps.next()
      if (done === true) return value
    }
  }

  json<T = Record<string, unknown>>(method: string, url: string, body?: unknown): T {
    return this.ask(method, url, body).json as T
  }

  /** Advances wall time, in ms. */
  wait(ms: number): void {
    for (let left = ms; left > 0; left -= 25) {
      this.wallMs += 25
      this.cluster.tick(this.wallMs)
    }
  }

  /** Returns the stream's text so far, and a function that closes the stream. */
  listen(
    method: string,
    url: string,
    body?: unknown,
    headers?: Readonly<Record<string, string>>,
  ): {
    text: (fromPart?: number) => string
    parts: () => number
    stop: () => void
    isClosed: () => boolean
    stream: Stream
  } {
    const stream = this.raw(method, url, body, headers)
    if (!('open' in stream)) throw new Error(`${url} is no stream: ${JSON.stringify(stream)}`)
    const parts: string[] = []
    let isClosed = false
    const sink: Sink = { write: (text) => void parts.push(text), close: () => void (isClosed = true) }
    const stop = stream.open(sink)
    return {
      text: (fromPart) => parts.slice(fromPart).join(''),
      parts: () => parts.length,
      stop,
      isClosed: () => isClosed,
      stream,
    }
  }
}

/** A value parsed from JSON. */
export type Loose = ReturnType<typeof JSON.parse>

/** Parses the records of a stream: a length in bytes, a line end, JSON. */
export function eventsIn(text: string): Loose[] {
  const bytes = new TextEncoder().encode(text)
  const decoder = new TextDecoder()
  const events: Loose[] = []
  for (let at = 0; at < bytes.length;) {
    const end = bytes.indexOf(10, at)
    const length = Number(decoder.decode(bytes.subarray(at, end)))
    events.push(JSON.parse(decoder.decode(bytes.subarray(end + 1, end + 1 + length))))
    at = end + 1 + length
  }
  return events
}
