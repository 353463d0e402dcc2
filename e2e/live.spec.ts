import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import path from 'node:path'
import { Mesoscope } from './pages/mesoscope.ts'
import { expect, test } from './test.ts'

const root = path.resolve(import.meta.dirname, '..')
const WEB = { id: '/web', cmd: 'sleep 600', cpus: 1, mem: 64, instances: 2 }

/** A `mesoscope serve` process on a free port. */
class LiveServer {
  readonly url: string
  private readonly child: ChildProcess

  private constructor(child: ChildProcess, url: string) {
    this.child = child
    this.url = url
  }

  static async start(...options: readonly string[]): Promise<LiveServer> {
    // The server uses the tests' build, and saves its session among their results.
    const env = { E2E_DIST: 'dist', ...process.env, XDG_STATE_HOME: test.info().outputPath() }
    const args = ['tools/mesoscope.mjs', 'serve', '--port', '0', ...options]
    const child = spawn(process.execPath, args, { cwd: root, env })
    const line = await new Promise<string>((resolve) => child.stdout.once('data', (text) => resolve(String(text))))
    return new LiveServer(child, /http:\S+/.exec(line)?.[0] ?? '')
  }

  async post<T = Record<string, unknown>>(where: string, body: unknown): Promise<T> {
    const headers = { 'content-type': 'application/json', 'user-agent': 'curl/8.1' }
    const response = await fetch(new URL(where, this.url), { method: 'POST', headers, body: JSON.stringify(body) })
    return (await response.json()) as T
  }

  stop(): void {
    this.child.kill()
  }
}

/** Output of the command line for a document on its standard input. */
function headless(words: readonly string[], input: string): string {
  const options = { cwd: root, input, encoding: 'utf8', maxBuffer: 1 << 28 } as const
  return spawnSync(process.execPath, ['tools/mesoscope.mjs', ...words], options).stdout
}

type Id = { readonly value: string }
interface Event {
  readonly type: string
  readonly subscribed?: { readonly framework_id: Id }
  readonly offers?: { readonly offers: readonly { readonly id: Id; readonly agent_id: Id }[] }
  readonly update?: {
    readonly status: { readonly state: string; readonly uuid?: string; readonly agent_id: Id; readonly task_id: Id }
  }
}

/** A scheduler that launches one task on an offer, waits for its end, and exits. */
async function schedule(master: URL): Promise<void> {
  const post = (call: object, more: Readonly<Record<string, string>> = {}) =>
    fetch(master, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...more },
      body: JSON.stringify(call),
    })
  const stream = await post({ type: 'SUBSCRIBE', subscribe: { framework_info: { user: 'root', name: 'outside' } } })
  const headers = { 'mesos-stream-id': stream.headers.get('mesos-stream-id') ?? '' }
  let framework_id: Id | undefined
  let isLaunched = false
  const answer = async ({ subscribed, offers, update }: Event): Promise<boolean> => {
    framework_id ??= subscribed?.framework_id
    const offer = offers?.offers[0]
    if (offer && !isLaunched) {
      isLaunched = true
      const resources = [{ name: 'cpus', type: 'SCALAR', scalar: { value: 0.5 } }]
      const task = {
        name: 'hello',
        task_id: { value: 'hello' },
        agent_id: offer.agent_id,
        resources,
        command: { value: 'sleep 1' },
      }
      const operations = [{ type: 'LAUNCH', launch: { task_infos: [task] } }]
      await post({ framework_id, type: 'ACCEPT', accept: { offer_ids: [offer.id], operations } }, headers)
    }
    if (!update) return false
    const { state, uuid, agent_id, task_id } = update.status
    if (uuid) await post({ framework_id, type: 'ACKNOWLEDGE', acknowledge: { agent_id, task_id, uuid } }, headers)
    return state === 'TASK_FINISHED'
  }
  let text = ''
  for await (const part of stream.body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += part
    for (let end = text.indexOf('\n'); end > 0; end = text.indexOf('\n')) {
      const length = Number(text.slice(0, end))
      if (text.length < end + 1 + length) break
      const event = JSON.parse(text.slice(end + 1, end + 1 + length)) as Event
      text = text.slice(end + 1 + length)
      if (await answer(event)) return void (await post({ framework_id, type: 'TEARDOWN' }, headers))
    }
  }
}

test.describe('a live cluster', () => {
  let server: LiveServer
  test.beforeEach(async () => {
    server = await LiveServer.start()
  })
  test.afterEach(() => server.stop())

  test('shows a launch requested by a client, immediately if the reader has not touched the page @smoke', async ({
    page,
  }) => {
    const events = page.waitForResponse((response) => response.url().endsWith('/live/events'))
    await page.goto(server.url)
    await events
    await server.post('v2/apps', WEB)
    const live = page.getByRole('region', { name: 'Live cluster' })
    await expect(live).toContainText('curl: POST /v2/apps')
    await expect(page.getByText('/web', { exact: true }).first()).toBeVisible()
  })

  test('is offered to a reader who is busy, continues while the reader looks back, and returns to the present', async ({
    page,
  }) => {
    const events = page.waitForResponse((response) => response.url().endsWith('/live/events'))
    await page.goto(`${server.url}#/s/first-app?v=1`)
    await events
    await page.keyboard.press('Shift')
    await server.post('v2/apps', WEB)
    await page.getByRole('button', { name: 'Watch', exact: true }).click()
    const live = page.getByRole('region', { name: 'Live cluster' })
    await expect(live).toBeVisible()
    await page.getByRole('button', { name: 'Pause' }).click()
    await server.post('live/clock', { advanceMs: 30_000 })
    await live.getByRole('button', { name: 'Back to now' }).click()
    await expect(live).toContainText('Live')
    await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
  })

  test("performs the reader's actions at its present", async ({ page }) => {
    const events = page.waitForResponse((response) => response.url().endsWith('/live/events'))
    await page.goto(`${server.url}#/s/first-app?v=1`)
    await events
    await server.post('v2/apps', WEB)
    const live = page.getByRole('region', { name: 'Live cluster' })
    await expect(live).toBeVisible()
    await new Mesoscope(page).breakIt('act.crash')
    await page
      .getByRole('menuitem', { name: /private-1/ })
      .first()
      .click()
    await expect
      .poll(async () => JSON.stringify(await (await fetch(new URL('live', server.url))).json()))
      .toContain('"do":"crashAgent"')
  })

  test('a session with an external scheduler opens from its link without the server, with the same bytes', async ({
    page,
  }) => {
    await schedule(new URL('api/v1/scheduler', server.url))
    await server.post('v2/apps', WEB)
    await server.post('live/clock', { advanceMs: 10_000 })
    const session = await (await fetch(new URL('live', server.url))).text()
    server.stop()
    const [told, link] = [
      ['run', '-', '--format', 'jsonl'],
      ['link', '-'],
    ].map((words) => headless(words, session))
    expect(told).toContain('"task":"hello","agent":"private-')
    expect(told).toContain('"state":"TASK_FINISHED"')
    expect(told).toContain('"name":"POST /v2/apps"')
    await page.goto(`/${link?.trim() ?? ''}`)
    await page.evaluate(() => window.mesoscope.ready)
    const lines = await page.evaluate(() => window.mesoscope.lines(0, 1_000_000))
    expect(lines.trimEnd() === told?.trimEnd()).toBe(true)
  })
})
