/** A link loads only its own view, and the opening page fetches the demo ahead. */
import type { Page } from '@playwright/test'
import { Opening } from '../pages/opening.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** The scripts and styles that the page and its worker request, without their hashes. */
function requestsOf(page: Page): Set<string> {
  const files = new Set<string>()
  page.context().on('request', (request) => {
    const [, name, extension] = /\/assets\/(.*)-[\w-]{8}(\.js|\.css)$/.exec(request.url()) ?? []
    if (name) files.add(name + extension)
  })
  return files
}

const withoutServiceWorker = (page: Page) => page.addInitScript(() => delete Navigator.prototype.serviceWorker)

/** A second after it has opened, a page that is online fetches the common dialogs, and with them the diagram. */
const withoutPreloadedDialogs = (page: Page) =>
  page.addInitScript(() => Object.defineProperty(navigator, 'onLine', { value: false }))

test('a link to Flow loads neither the diagram nor the second dictionary', async ({ page }) => {
  await withoutPreloadedDialogs(page)
  const files = requestsOf(page)
  await page.goto('/#/s/running-cluster?v=1')
  await expect(page.locator('[data-flow] [data-host]').first()).toBeVisible()
  expect([...files].filter((file) => /View\.js|lazy/.test(file))).toEqual(['flowView.js'])
})

test('a link to the Overview does not load Flow', async ({ mesoscope, page }) => {
  const files = requestsOf(page)
  await mesoscope.open()
  expect([...files].filter((file) => file.endsWith('View.js'))).toEqual(['diagramView.js'])
})

test('without a service worker, the opening page fetches what Watch the demo needs', async ({ page }) => {
  await withoutPreloadedDialogs(page)
  await withoutServiceWorker(page)
  const files = requestsOf(page)
  await page.goto('/')
  await expect.poll(() => files.has('demo.js'), { timeout: 40_000 }).toBe(true)
  await page.waitForLoadState('networkidle')
  const ahead = new Set(files)
  await page.evaluate(() => {
    new MutationObserver(() => (window.hasFlashed ||= !!document.querySelector('[data-diagram]'))).observe(document, {
      childList: true,
      subtree: true,
    })
  })
  await page.getByRole('link', { name: 'Watch the demo' }).click()
  await expect(page.locator('[data-flow] [data-callouts]')).toBeVisible()
  const drawing = ['lab.js', 'flowView.js', 'LessonRunner.js', 'en.js', 'en-lazy.js', 'batch.js']
  expect([...ahead]).toEqual(expect.arrayContaining(drawing))
  expect(files).not.toContain('diagramView.js')
  expect(await page.evaluate(() => window.hasFlashed)).toBe(false)
  await page.goBack()
  await expect(new Opening(page).question).toBeVisible()
})

test('it fetches nothing ahead for a browser that saves data', async ({ page }) => {
  await withoutServiceWorker(page)
  await page.addInitScript(() => {
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } })
    document.addEventListener('prefetchdemo', () => setTimeout(() => (window.hasSettled = true)))
  })
  const files = requestsOf(page)
  await page.goto('/')
  await page.waitForFunction(() => window.hasSettled)
  expect(files).not.toContain('lab.js')
})
