import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page, Request } from '@playwright/test'
import { LiveServer, root } from '../pages/liveServer.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

const WEB = { id: '/web', cmd: 'sleep 600', cpus: 1, mem: 64, instances: 2 }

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

  /** Opens a session that was changed before, which the opening page offers. */
  async function openLab(page: Page): Promise<void> {
    const session = page.waitForResponse((response) => response.url().endsWith('/live'))
    await page.goto(server.url)
    await page.getByRole('button', { name: 'Open the live cluster' }).click()
    await session
  }

  test('does not replace what was open before a reload, and frees its connection in a hidden tab', async ({
    page,
    mesoscope,
  }) => {
    const live = page.getByRole('region', { name: 'Live cluster' })
    await server.post('v2/apps', WEB)
    await page.goto(`${server.url}#/s/playground?v=1`)
    await mesoscope.ready()
    await page.reload()
    const watch = mesoscope.notices.getByRole('button', { name: 'Watch' })
    await expect(watch).toBeVisible()
    await expect(live).toHaveCount(0)
    await watch.click()
    await expect(page).toHaveURL(/#\/kept\//)
    const streams = new Set<Request>()
    page.on('request', (request) => request.url().endsWith('/live/events') && streams.add(request))
    page.on('requestfailed', (request) => streams.delete(request))
    await page.reload()
    await expect(live).toBeVisible()

    // A headless browser treats every tab as visible.
    const setHidden = (isHidden: boolean) =>
      page.evaluate((value) => {
        Object.defineProperty(document, 'hidden', { value, configurable: true })
        document.dispatchEvent(new Event('visibilitychange'))
      }, isHidden)
    // A browser has only six connections to a server, so a seventh tab would not load.
    await expect.poll(() => streams.size).toBe(1)
    await setHidden(true)
    await expect.poll(() => streams.size).toBe(0)
    await server.post('v2/apps', { ...WEB, id: '/while-hidden' })
    await setHidden(false)
    await expect(page.locator('#root')).toContainText('/while-hidden', { timeout: 30_000 })
  })

  test('is shown in Flow, whose buttons act on the server', async ({ page }) => {
    await server.open(page)
    await server.post('v2/apps', WEB)
    await expect(page).toHaveURL(/#\/kept\//)
    await page.keyboard.press('v')
    const serving = page.getByRole('img', { name: '/web: serving' })
    await expect(serving).toHaveCount(2, { timeout: 30_000 })
    await page.getByRole('button', { name: 'Add an instance of /web' }).click()
    await expect(serving).toHaveCount(3, { timeout: 30_000 })
    expect(await server.get('v2/apps/web')).toMatchObject({ app: { instances: 3 } })
    await page.getByRole('button', { name: 'Add an instance of /web' }).dblclick()
    await expect.poll(() => server.get('v2/apps/web')).toMatchObject({ app: { instances: 5 } })
  })

  test('shows a launch requested by a client, immediately if the user has not touched the page @smoke', async ({
    page,
  }) => {
    await server.open(page)
    await server.post('v2/apps', WEB)
    const live = page.getByRole('region', { name: 'Live cluster' })
    await expect(live).toContainText('curl: POST /v2/apps')
    await expect(page.getByText('/web', { exact: true }).first()).toBeVisible()
  })

  test('explains a result and a row while its clock is running, keeps the fixes in Why?, and applies one', async ({
    page,
    mesoscope,
  }) => {
    await server.post('v2/apps', { id: '/big', cmd: 'sleep 600', cpus: 9 })
    await server.post('live/clock', { advanceMs: 30_000 })
    await openLab(page)
    await expect(mesoscope.caption).toContainText(/is waiting.*9.CPUs/)
    await mesoscope.rows.locator('[data-row-label]').filter({ hasText: 'run /big' }).click()
    await expect(mesoscope.caption.locator('[data-why]')).toBeVisible()
    await expect(mesoscope.button('transport.pause')).toBeVisible()
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'Why is /big waiting?' }).click()
    const fix = await mesoscope.dialog
      .getByRole('button', { name: /apply this fix/ })
      .first()
      .elementHandle()
    const { at } = await mesoscope.state()
    await expect.poll(async () => (await mesoscope.state()).at).toBeGreaterThan(at + 3000)
    await fix.click() // This fails if a new search has replaced the button.
    await expect.poll(() => server.get('v2/apps/big')).toMatchObject({ app: { tasksRunning: 1 } })
  })

  test('is offered to a user who is busy, continues while the user looks back, and returns to the present', async ({
    page,
  }) => {
    await server.open(page, '#/s/first-app?v=1')
    await page.keyboard.press('Shift')
    await server.post('v2/apps', WEB)
    await page.getByRole('region', { name: 'Notices' }).getByRole('button', { name: 'Watch' }).click()
    const live = page.getByRole('region', { name: 'Live cluster' })
    await expect(live).toBeVisible()
    await page.getByRole('button', { name: 'Pause' }).click()
    await server.post('live/clock', { advanceMs: 30_000 })
    await live.getByRole('button', { name: 'Back to now' }).click()
    await expect(live).toContainText('Live')
    await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible()
  })

  test("performs the user's actions and imports at its present, and the bar says when it is gone", async ({ page }) => {
    await server.open(page, '#/s/first-app?v=1')
    // The link has begun to play by itself, which does not count as a use of the page.
    await expect.poll(async () => (await new Mesoscope(page).state()).record).toBeGreaterThan(0)
    await server.post('v2/apps', WEB)
    const live = page.getByRole('region', { name: 'Live cluster' })
    await expect(live).toBeVisible()
    await new Mesoscope(page).breakIt('act.crash')
    await page
      .getByRole('menuitem', { name: /Crash private-1/ })
      .first()
      .click()
    await expect
      .poll(async () => JSON.stringify(await (await fetch(new URL('live', server.url))).json()))
      .toContain('"do":"crashAgent"')

    const paste = (text: string) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', text)
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    }
    await page.evaluate(paste, JSON.stringify({ ...WEB, id: '/imported' }))
    await expect(page.getByRole('region', { name: 'Notices' })).toContainText('Submitted: /imported')
    await expect.poll(() => server.get('v2/apps')).toMatchObject({ apps: [{ id: '/web' }, { id: '/imported' }] })
    await server.stop()
    await expect(live).toContainText('Disconnected')
  })

  test('has a bar that covers nothing, is up to date when quiet, and says that the session is full', async ({
    page,
  }) => {
    await server.post('v2/apps', { ...WEB, instances: 0 })
    await server.post('live/clock', { advanceMs: 60_000 })
    await openLab(page)
    const live = page.getByRole('region', { name: 'Live cluster' })
    await expect(live.getByText('Live', { exact: true })).toBeVisible()
    const overlap = await live.evaluate(
      (bar) => (bar.previousElementSibling?.getBoundingClientRect().bottom ?? 0) - bar.getBoundingClientRect().top,
    )
    expect(overlap).toBeLessThanOrEqual(0)
    await server.post('live/clock', { advanceMs: 60_000 })
    // The second request exceeds the session's size.
    const body = { id: '/Invalid', cmd: 'x'.repeat(1_100_000) }
    for (let i = 0; i < 2; i += 1) await server.post('v2/apps', body)
    await expect(live.getByRole('alert')).toContainText('This session is full')
  })

  test('is saved when it is stopped, and loses nothing in a kill once it has a state file', async () => {
    await server.post('v2/apps', WEB)
    const file = /serve --state '?([^'\n]+)/.exec(await server.stop('SIGINT'))?.[1] ?? ''
    server = await LiveServer.start('--state', file)
    await server.post('live/clock', { paused: true })
    await server.post('v2/apps', { ...WEB, id: '/api' })
    const before = [await server.get('live/clock'), await server.get('v2/apps')]
    await server.stop('SIGKILL')
    server = await LiveServer.start('--state', file)
    expect([await server.get('live/clock'), await server.get('v2/apps')]).toEqual(before)
    expect(before[1]).toMatchObject({ apps: [{ id: '/web' }, { id: '/api' }] })
  })

  test('follows a scheduler that subscribes later, and opens from its link without the server, with the same bytes', async ({
    page,
  }) => {
    await server.post('v2/apps', WEB)
    await openLab(page)
    await expect(page.getByRole('region', { name: 'Live cluster' })).toBeVisible()
    await schedule(new URL('api/v1/scheduler', server.url))
    await expect
      .poll(() => page.evaluate(async () => (await window.mesoscope.lines(0, 1_000_000)).includes('TASK_FINISHED')))
      .toBe(true)
    await server.post('live/clock', { advanceMs: 10_000 })
    const session = await (await fetch(new URL('live', server.url))).text()
    await server.stop()
    const [output, link] = [
      ['run', '-', '--format', 'jsonl'],
      ['link', '-', '--no-redact'],
    ].map((words) => headless(words, session))
    expect(output).toContain('"task":"hello","agent":"private-')
    expect(output).toContain('"state":"TASK_FINISHED"')
    expect(output).toContain('"name":"POST /v2/apps"')
    await page.goto(`/${link?.trim() ?? ''}`)
    await page.evaluate(() => window.mesoscope.ready)
    const lines = await page.evaluate(() => window.mesoscope.lines(0, 1_000_000))
    expect(lines.trimEnd() === output?.trimEnd()).toBe(true)
  })
})

test.describe('with the service worker', () => {
  test.use({ serviceWorkers: 'allow' })
  let server: LiveServer
  test.afterEach(() => server.stop())

  test('the stored page shows the app of the next server on its port', async ({ page }) => {
    test.slow()
    server = await LiveServer.start()
    const { port } = new URL(server.url)
    await page.goto(`${server.url}#/s/playground?v=1`)
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
    await page.goto('about:blank')
    await server.stop()

    const file = test.info().outputPath('app.json')
    writeFileSync(file, JSON.stringify({ ...WEB, id: '/from-file' }))
    server = await LiveServer.start(file, '--port', port)
    expect(new URL(server.url).hash).toBe('')
    await page.goto(server.url)
    expect(await page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true)
    await expect(page.locator('[data-chapter]', { hasText: '/from-file' }).first()).toBeVisible()
  })
})

test.describe('jsonp', () => {
  const pages: Server[] = []
  let server: LiveServer
  test.afterEach(async () => {
    for (const one of pages.splice(0)) one.close().closeAllConnections()
    await server.stop()
  })

  /** Serves an empty page on a free port, and returns its origin. */
  async function emptyPage(): Promise<string> {
    const one = createServer((_, response) => response.setHeader('content-type', 'text/html').end('<title>x</title>'))
    pages.push(one)
    await once(one.listen(0, '127.0.0.1'), 'listening')
    return `http://127.0.0.1:${(one.address() as AddressInfo).port}`
  }

  test('is read by the page of --jsonp, and by no page on another local port', async ({ page }) => {
    const [allowed, other] = [await emptyPage(), await emptyPage()]
    server = await LiveServer.start('--jsonp', allowed)
    /** Loads the state as a script, and returns the version in it, or null. */
    const read = (host: string, referrerPolicy = '') =>
      page.evaluate(
        (script) =>
          new Promise((resolve) => {
            Object.assign(window, { take: (state: { version: string }) => resolve(state.version) })
            const done = () => resolve(null)
            document.head.append(
              Object.assign(document.createElement('script'), script, { onload: done, onerror: done }),
            )
          }),
        { referrerPolicy, src: `http://${host}:${new URL(server.url).port}/master/state?jsonp=take` },
      )
    await page.goto(allowed)
    expect([await read('localhost'), await read('127.0.0.1')]).toEqual(['1.12.0', '1.12.0'])
    await page.goto(`${other}/${allowed}/`)
    for (const host of ['localhost', '127.0.0.1'])
      for (const policy of ['', 'no-referrer', 'unsafe-url']) expect(await read(host, policy)).toBeNull()
  })
})

test('Edit and Roll back replace the definition in the live cluster', async ({ page }) => {
  const server = await LiveServer.start('--speed', '10')
  try {
    const mesoscope = new Mesoscope(page)
    const stored = async () => (await server.get('v2/apps/web')).app
    const choose = async (name: string, nextVersion: number) => {
      await expect.poll(() => server.get('v2/deployments')).toEqual([])
      await expect(async () => {
        await page.keyboard.press('Escape')
        await page.locator('[data-app="/web"] [aria-haspopup=menu]').click()
        // The page plays behind the server. This entry shows that it has reached the end of the last deployment.
        await expect(mesoscope.menuItem(`Upgrade to version ${nextVersion}`)).toBeVisible({ timeout: 1000 })
        await mesoscope.menuItem(name).click({ timeout: 1000 })
      }).toPass()
    }
    await server.open(page, '#/s/playground')
    await server.post('v2/apps', { id: '/web', container: { type: 'DOCKER', docker: { image: 'nginx' } } })
    await choose('Edit…', 2)
    await mesoscope.dialog.getByLabel('Command', { exact: true }).fill('./serve')
    await mesoscope.dialog.getByRole('button', { name: 'Update app' }).click()
    await expect.poll(stored).toMatchObject({ cmd: './serve' })
    await choose('Roll back /web', 3)
    await expect.poll(stored).not.toHaveProperty('cmd')
  } finally {
    await server.stop()
  }
})
