import { createReadStream, cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test.use({ serviceWorkers: 'allow' })

const DIST = path.resolve(import.meta.dirname, '../..', process.env['E2E_DIST'] ?? 'dist')
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
}

/** Creates a copy of the build with another version: a different page and a service worker with its new revision. */
function nextVersion(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-next-'))
  cpSync(DIST, folder, { recursive: true })
  const page = path.join(folder, 'index.html')
  writeFileSync(page, readFileSync(page, 'utf8').replace('</head>', '<meta name="version" content="next"></head>'))
  const worker = path.join(folder, 'sw.js')
  const text = readFileSync(worker, 'utf8')
  const changed = text.replace(/(url:.index\.html.,revision:.)[0-9a-f]+/, '$1next')
  expect(changed).not.toBe(text)
  writeFileSync(worker, changed)
  return folder
}

/** A server whose folder can be replaced while it is running. */
interface Served {
  readonly server: Server
  readonly url: string
  readonly from: (folder: string) => void
  /** Removes the files that match a pattern, like those of an older build after an update. */
  readonly without: (gone: RegExp | null) => void
}

async function serve(): Promise<Served> {
  let root = DIST
  let gone: RegExp | null = null
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost')
    const file = path.join(root, pathname === '/' ? 'index.html' : decodeURIComponent(pathname))
    if (!file.startsWith(root) || !existsSync(file) || gone?.test(file)) {
      response.writeHead(404).end()
      return
    }
    const type = TYPES[path.extname(file)] ?? 'application/octet-stream'
    response.writeHead(200, { 'content-type': type, 'cache-control': 'no-cache' })
    createReadStream(file).pipe(response)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return {
    server,
    url: `http://localhost:${port}/`,
    from: (folder) => (root = folder),
    without: (files) => (gone = files),
  }
}

test('a new version is reported, never reloads by itself, and is activated on request, in each tab', async ({
  page,
}) => {
  const mesoscope = new Mesoscope(page)
  const { server, url, from } = await serve()
  const next = nextVersion()
  const isNext = () => page.evaluate(() => document.querySelector('meta[name=version]') !== null)
  const opened = async (): Promise<void> => {
    await mesoscope.ready()
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  }
  try {
    await page.goto(url)
    await opened()
    from(next)
    await page.reload()
    await opened()
    await page.evaluate(() => window.mesoscope.goto(100))
    await page.evaluate(() => document.documentElement.setAttribute('data-same', 'page'))
    const second = new Mesoscope(await page.context().newPage())
    await second.page.goto(`${url}#/s/first-app?v=1`)
    await second.ready()
    const noticeIn = ({ notices, word }: Mesoscope) =>
      notices.getByRole('listitem').filter({ hasText: word.call(mesoscope, 'notice.fresh') })
    await expect(noticeIn(second)).toBeVisible({ timeout: 30_000 })
    const notice = mesoscope.notices.getByRole('listitem').filter({ hasText: mesoscope.word('notice.fresh') })
    await expect(notice).toBeVisible({ timeout: 30_000 })
    await expect(page.locator('html[data-same=page]')).toHaveCount(1)
    expect(await isNext()).toBe(false)
    expect((await mesoscope.state()).record).toBe(100)

    await notice.getByRole('button', { name: mesoscope.word('notice.fresh.use') }).click()
    await expect(page.locator('html[data-same=page]')).toHaveCount(0)
    await opened()
    expect(await isNext()).toBe(true)
    await expect.poll(async () => (await mesoscope.state()).record).toBe(100)

    // The first tab has already activated the new version.
    await noticeIn(second)
      .getByRole('button', { name: mesoscope.word('notice.fresh.use') })
      .click()
    await expect(second.page.locator('meta[name=version]')).toHaveCount(1)
  } finally {
    server.closeAllConnections()
    server.close()
    rmSync(next, { recursive: true, force: true })
  }
})

test('the opening page offers a new version', async ({ page }) => {
  const { server, url, from } = await serve()
  const next = nextVersion()
  try {
    await page.goto(url)
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
    from(next)
    await page.reload()
    await expect(page.locator('meta[name=version]')).toHaveCount(0)
    await page.locator('#story').getByRole('button', { name: 'Use the new version' }).click({ timeout: 30_000 })
    await expect(page.locator('meta[name=version]')).toHaveCount(1)
  } finally {
    server.closeAllConnections()
    server.close()
    rmSync(next, { recursive: true, force: true })
  }
})

test('if the files of an open page are gone, a card explains that and reloads the page at the same moment', async ({
  browser,
}) => {
  const { server, url, without } = await serve()
  const page = await browser.newPage({ locale: 'en-US', serviceWorkers: 'block' })
  const mesoscope = new Mesoscope(page)
  const card = page.getByRole('alert').filter({ hasText: 'A new version is available.' })
  try {
    // Only the page itself is available, as if from a cache.
    without(/assets/)
    await page.goto(`${url}#/s/first-app?v=1`)
    await expect(card).toBeVisible()
    without(null)
    await card.getByRole('button').click()
    await expect(card).toHaveCount(0)
    await mesoscope.ready()
    await expect(new Overview(mesoscope).region).toBeVisible()

    await page.evaluate(() => window.mesoscope.goto(100))
    await expect(page).toHaveURL(/at=100/)
    without(/assets.Share/)
    await page.keyboard.press('y')
    await expect(card).toBeVisible()
    expect((await mesoscope.state()).record).toBe(100)
    without(null)
    await card.getByRole('button').click()
    await expect(card).toHaveCount(0)
    await mesoscope.ready()
    await expect.poll(async () => (await mesoscope.state()).record).toBe(100)
    await page.keyboard.press('y')
    await expect(mesoscope.dialog).toBeVisible()
  } finally {
    await page.close()
    server.closeAllConnections()
    server.close()
  }
})

test('without a network, the palette and the submit form open, and other parts explain why they do not', async ({
  browser,
}) => {
  const { server, url } = await serve()
  const page = await browser.newPage({ locale: 'en-US', serviceWorkers: 'block' })
  const mesoscope = new Mesoscope(page)
  try {
    await page.goto(`${url}#/s/first-app?v=1`)
    await mesoscope.ready()
    await page.waitForLoadState('networkidle')
    await page.waitForFunction(() =>
      ['/Palette', '/en-lazy', '/storyTexts'].every((file) =>
        performance.getEntriesByType('resource').some(({ name }) => name.includes(file)),
      ),
    )
    await page.waitForLoadState('networkidle')
    await page.context().setOffline(true)
    await mesoscope.command('command.submit')
    await expect(mesoscope.dialog).toContainText(mesoscope.word('submit.title'))
    await page.keyboard.press('Escape')
    await expect(mesoscope.dialog).toHaveCount(0)
    await page.keyboard.press('y')
    await expect(page.getByRole('alert')).toContainText('There is no network')
  } finally {
    await page.close()
    server.closeAllConnections()
    server.close()
  }
})

for (const file of ['host', 'questions'])
  test(`if a question needs the worker’s file ${file}, and that is gone, the card offers a reload`, async ({
    browser,
  }) => {
    const { server, url, without } = await serve()
    const page = await browser.newPage({ locale: 'en-US', serviceWorkers: 'block', reducedMotion: 'reduce' })
    const mesoscope = new Mesoscope(page)
    try {
      await page.route('**/*', (route) => route.continue()) // Turns the HTTP cache off.
      await page.goto(`${url}#/s/playground?v=1`)
      await mesoscope.ready()
      without(new RegExp(`assets.${file}`))
      await page.evaluate(() => window.mesoscope.load('first-app'))
      const submit = await mesoscope.find({ type: 'action' })
      const at = await mesoscope.find({ type: 'delivered', name: 'deployment_success' })
      await page.goto(`${url}#/s/first-app?v=1&at=${at}&sel=lost:action-${submit}.0`)
      await expect(page.getByRole('alert').filter({ hasText: 'A new version is available.' })).toBeVisible()
    } finally {
      await page.close()
      server.closeAllConnections()
      server.close()
    }
  })
