/** The page on a static host: below a sub-path, as on GitHub Pages, and beside other pages. */
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Opening } from '../pages/opening.ts'
import { expect, test } from '../test.ts'

const DIST = path.resolve(import.meta.dirname, '../..', process.env['E2E_DIST'] ?? 'dist')
const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
}

/** Runs in the page. */
const hasFont = () => [...document.fonts].some(({ family, status }) => family === 'Geist' && status === 'loaded')

/**
 * Serves the page below each prefix, without rewrite rules. Records every other request, and answers it with its path.
 * A prefix must come before those that contain it.
 */
async function staticHost(...prefixes: string[]) {
  const missing: string[] = []
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost')
    const prefix = prefixes.find((one) => pathname.startsWith(one))
    const name = prefix ? pathname.slice(prefix.length) || 'index.html' : ''
    readFile(path.join(DIST, name)).then(
      (bytes) => response.writeHead(200, { 'content-type': TYPES[path.extname(name)] ?? 'text/plain' }).end(bytes),
      () => {
        missing.push(pathname)
        response.writeHead(404, { 'content-type': 'text/plain' }).end(pathname)
      },
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const url = `http://localhost:${(server.address() as AddressInfo).port}${prefixes[0]}`
  return { url, missing, close: () => server.close().closeAllConnections() }
}

test.use({ serviceWorkers: 'allow', contextOptions: { reducedMotion: 'reduce' } })

test('below a sub-path the story, the lab, links, licences and offline use work', async ({ mesoscope, page }) => {
  const host = await staticHost('/tools/mesoscope/')
  try {
    await page.goto(host.url)
    await mesoscope.ready()
    await expect(new Opening(page).question).toBeVisible()

    await page.goto('about:blank')
    await page.goto(`${host.url}#/s/first-app?v=1&at=240`)
    await mesoscope.ready()
    await expect.poll(async () => (await mesoscope.state()).record).toBe(240)

    await mesoscope.run('command.help')
    const href = await mesoscope.dialog.getByRole('link', { name: /licences/ }).getAttribute('href')
    const licenses = await page.request.get(new URL(href ?? '', page.url()).href)
    expect(await licenses.text()).toMatch(/^react \S+ \(MIT\)$/m)
    expect(await licenses.text()).toMatch(/^@fontsource-variable\/geist \S+ \(OFL-1.1\)$/m)
    await mesoscope.alone()

    expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(host.url)
    host.close()
    await page.reload()
    await mesoscope.ready()
    expect(await page.evaluate(hasFont)).toBe(true)
    await mesoscope.run('command.share')
    const link = mesoscope.dialog.getByRole('textbox', { name: /^Link/ })
    await expect.poll(() => link.inputValue()).toContain(`${host.url}#/s/first-app`)
    expect(host.missing).toEqual([])
  } finally {
    host.close()
  }
})

test('below a sub-path the opening page and Help lead to the manual, which is not stored offline', async ({ page }) => {
  const host = await staticHost('/tools/mesoscope/')
  try {
    await page.goto(host.url)
    await page.getByRole('banner').getByRole('link', { name: 'Manual' }).click()
    await page.getByRole('navigation', { name: 'All pages' }).getByRole('link', { name: 'Warnings' }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Warnings')
    await page.waitForFunction(hasFont)
    await page.getByRole('link', { name: 'Open Mesoscope' }).click()
    await expect(new Opening(page).question).toBeVisible()

    const mesoscope = new Mesoscope(page, 'zh')
    await page.goto('about:blank')
    await page.goto(`${host.url}#/s/first-app?v=1&at=240&lang=zh`)
    await mesoscope.ready()
    await mesoscope.run('command.help')
    const [tutorial] = await Promise.all([
      page.context().waitForEvent('page'),
      mesoscope.dialog.getByRole('link', { name: '十分钟教程' }).click(),
    ])
    await expect(tutorial.getByRole('heading', { level: 1 })).toHaveText('入门教程')
    expect(host.missing).toEqual([])
    expect(await readFile(path.join(DIST, 'sw.js'), 'utf8')).not.toContain('docs/')
  } finally {
    host.close()
  }
})

test('at the root, the page answers offline for itself only, and an earlier copy in a subfolder still works', async ({
  mesoscope,
  page,
}) => {
  const host = await staticHost('/course/', '/')
  const root = new URL('..', host.url).href
  try {
    for (const url of [host.url, root]) {
      await page.goto(url)
      await mesoscope.ready()
      await page.evaluate(async () => void (await navigator.serviceWorker.ready))
      await expect
        .poll(() => page.evaluate(async () => (await navigator.serviceWorker.ready).active?.state))
        .toBe('activated')
    }
    const other = await page.context().newPage()
    for (const address of ['/other-project/', '/other-project/index.html', '/v2/apps/']) {
      await other.goto(new URL(address, host.url).href)
      expect(await other.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true)
      await expect(other.locator('body')).toHaveText(address)
    }
    host.close()
    for (const address of ['?from=mail', 'index.html']) {
      await page.goto(root + address)
      await mesoscope.ready()
    }
    await page.goto(host.url)
    await expect(new Opening(page).question).toBeVisible()
  } finally {
    host.close()
  }
})
