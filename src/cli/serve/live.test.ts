import { createServer, request, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, describe, expect, it } from 'vitest'
import { Cluster } from '#live/cluster.ts'
import { SMALL } from '#live/cluster.fixture.ts'
import { type LiveOptions, LiveServer } from './live.ts'

const JSON_TYPE = { 'content-type': 'application/json' }

describe('the live cluster as a web server', () => {
  const ends: (() => void)[] = []
  let lastAnswer: Promise<void> | undefined
  afterEach(() => ends.splice(0).forEach((end) => end()))

  async function serve(limits: LiveOptions['limits'] = {}, more: Partial<LiveOptions> = {}): Promise<string> {
    const made = Cluster.of(SMALL)
    if (!made.ok) throw new Error(JSON.stringify(made.error))
    const live = new LiveServer(made.value, { names: new Set(['localhost', '127.0.0.1']), limits, ...more })
    const server: Server = createServer((asked, response) => {
      lastAnswer = live.answer(asked, response)
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    ends.push(() => {
      live.close()
      server.closeAllConnections()
      server.close()
    })
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  }

  /** HTTP status for a request whose path is sent unchanged. */
  function status(url: string, path: string): Promise<number | undefined> {
    const { hostname, port } = new URL(url)
    return new Promise((resolve) => request({ hostname, port, path }, ({ statusCode }) => resolve(statusCode)).end())
  }

  it('accepts the path in the forms that clients and proxies send', async () => {
    const url = await serve()
    const paths = ['//v2/apps', '/v2/apps/', '/service/marathon/v2/apps', `${url}/v2/apps`, '/v2/apps?embed=apps.tasks']
    expect(await Promise.all(paths.map((path) => status(url, path)))).toEqual(paths.map(() => 200))
  })

  it('reads a body in chunks, and refuses one that is too long', async () => {
    const url = await serve({ body: 100 })
    const post = (cmd: string, id: string) => {
      const body = new Blob([JSON.stringify({ id, cmd })]).stream()
      return fetch(`${url}/v2/apps`, { method: 'POST', headers: JSON_TYPE, body, duplex: 'half' } as RequestInit)
    }
    expect((await post('sleep 9', '/short')).status).toBe(201)
    const long = await post('x'.repeat(100), '/long')
    expect([long.status, await long.json()]).toEqual([413, { message: 'A body may have 100 bytes' }])
  })

  it('limits the number of open event streams, and ends one for a HEAD request', async () => {
    const url = `${await serve({ streams: 1 })}/v2/events`
    const head = await fetch(url, { method: 'HEAD' })
    expect(head.headers.get('content-type')).toContain('text/event-stream')
    const open = await fetch(url)
    expect(open.status).toBe(200)
    expect((await fetch(url)).status).toBe(503)
    await open.body?.cancel()
  })

  it('drops a request without an error if its client disconnects before the end of the body', async () => {
    const url = `${await serve({ requests: 1 })}/v2/apps`
    const post = request(url, { method: 'POST', headers: { 'content-length': 9, expect: '100-continue' } })
    await new Promise((resolve) => post.once('continue', () => post.destroy()).once('error', resolve))
    await expect(lastAnswer).resolves.toBeUndefined()
    expect((await fetch(url)).status).toBe(200)
  })

  it('does not confirm a change that it could not save, and warns once', async () => {
    const warnings: string[] = []
    let failure: string | null = 'the disk is full'
    const url = await serve({}, { save: () => failure, warn: (line) => void warnings.push(line) })
    const post = async (id: string) =>
      (
        await fetch(`${url}/v2/apps`, {
          method: 'POST',
          headers: JSON_TYPE,
          body: JSON.stringify({ id, cmd: 'sleep 9' }),
        })
      ).status
    expect([await post('/a'), await post('/b'), warnings]).toEqual([507, 507, ['the disk is full']])
    failure = null
    expect((await fetch(`${url}/v2/apps/b`)).status).toBe(404)
    expect(await post('/b')).toBe(201)
  })

  it('warns once that the session is full', async () => {
    const warnings: string[] = []
    const url = await serve({}, { warn: (line) => void warnings.push(line) })
    for (const id of ['/a', '/b', '/c'])
      await fetch(`${url}/v2/apps`, {
        method: 'POST',
        headers: JSON_TYPE,
        body: JSON.stringify({ id, cmd: 'x'.repeat(1_100_000) }),
      })
    expect(warnings).toEqual([expect.stringContaining('The session is full')])
  })

  it('answers requests above the limit with 503', async () => {
    const url = await serve({ requests: 0 })
    expect((await fetch(`${url}/v2/apps`)).status).toBe(503)
  })
})
