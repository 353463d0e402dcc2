import type { Browser, BrowserContextOptions, Page } from '@playwright/test'
import { withIntro } from '#model/link/intro.ts'
import { MACHINES, OUTAGE, WAIT } from '#ui/reader/links.fixture.ts'
import { held } from '../pages/held.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { Reader, WORDS } from '../pages/reader.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const NOTE = WORDS.note

async function newVisitor(browser: Browser, options: BrowserContextOptions): Promise<Page> {
  return (await browser.newContext(options)).newPage()
}

test('a link from Share opens a page to read, and Back returns to it from the lab', async ({
  mesoscope,
  page,
  browser,
}) => {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  await overview.experiment('Power off').click()
  await expect(overview.caption).not.toContainText('/web is running')
  await overview.skipToResult()
  await expect(page).toHaveTitle(/^\/web was down for/)
  await mesoscope.button('top.share').click()
  await mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('share.note') }).fill(NOTE)
  const field = mesoscope.dialog.getByRole('textbox', { name: 'Link', exact: true })
  await expect(field).toHaveValue(/&h=.*&say=/)

  const phone = await newVisitor(browser, { viewport: PHONE, reducedMotion: 'reduce' })
  const recipient = new Mesoscope(phone)
  const reader = new Reader(phone)
  await phone.goto(await field.inputValue())
  const watch = reader.button('Watch how it happened')
  await expect(reader.title).toHaveText(/^\/web was down for/)
  for (const part of [reader.note, reader.answer, watch]) await expect(part).toBeInViewport({ ratio: 0.99 })
  const { record } = await recipient.state()

  await recipient.goto(50)
  await expect(phone).toHaveURL(/at=50&/)
  await phone.reload()
  await reader.button('Back to what was shared').click()
  await expect(reader.note).toHaveText(NOTE)
  await watch.click()
  await expect(recipient.button('transport.pause')).toBeVisible()
  await reader.button('Skip to the result').click()
  await expect.poll(() => recipient.state()).toMatchObject({ record, playing: false })

  await reader.openLab()
  await expect(reader.note).toHaveCount(0)
  await expect(phone).not.toHaveURL(/say=/)
  expect(await recipient.state()).toMatchObject({ record })
  await phone.goBack()
  await expect(reader.note).toHaveText(NOTE)
  await phone.context().close()
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true })

  test('the first paint has the words in their final places, and the lab does not load', async ({ page, context }) => {
    const requested: string[] = []
    context.on('request', (request) => requested.push(request.url()))
    const release = await held(context, '**/assets/page-*.js')
    const heading = { above: 'After agent-1 lost power', headline: '/shop was down for 86\u00A0s' }
    await page.goto(`/${withIntro(OUTAGE, { ...WORDS, ...heading })}`, { waitUntil: 'commit' })
    const placesIn = (root: string) =>
      page.locator(root).evaluate(async (element) => {
        await document.fonts.load('12px Geist')
        return [...element.querySelectorAll('h1, .reader-note, .reader-answer h2')].map((text) => {
          const { x, y, height } = text.getBoundingClientRect()
          return { x, y, height, text: text.textContent.replaceAll(/\s/g, ' ') }
        })
      })
    await expect(page.locator('[data-preview] .reader-note')).toHaveText(NOTE)
    const first = await placesIn('[data-preview]')
    release()
    await new Reader(page).complete()
    expect(first).toHaveLength(3)
    expect(await placesIn('[data-reader]')).toEqual(first)
    expect(requested.filter((url) => /\/assets\/(lab|diagramView|flow)-/.test(url))).toEqual([])
    // The page scrolls, and not the diagram.
    expect(await page.locator('[data-scroll-area]').evaluate((area) => area.scrollHeight - area.clientHeight)).toBe(0)
  })

  test('all four rows of “Who knows what” fit above Next', async ({ page }) => {
    const reader = new Reader(page)
    await reader.open(MACHINES)
    const rows = page.locator('[data-machine-row]')
    await expect(rows).toHaveCount(4)
    const last = await rows.last().boundingBox()
    expect(last.y + last.height).toBeLessThan((await reader.button('Next').boundingBox()).y)
  })

  test('nothing moves while the fixes are tested', async ({ page }) => {
    await page.goto(`/${withIntro(WAIT, WORDS)}`)
    const hosts = page.locator('[data-hosts]')
    const before = await hosts.boundingBox()
    await expect(page.locator('[data-fixes] li')).toHaveCount(2, { timeout: 60_000 })
    expect((await hosts.boundingBox()).y).toBe(before.y)
  })
})

test('the first paint is in the reader’s language, and a lesson’s link has none', async ({ browser, baseURL }) => {
  const link = withIntro('/#/s/first-app?v=1&at=240&view=overview', WORDS)
  const cases = [
    ['zh-CN', link, [/模拟的 Mesos 集群\s+What happened/]],
    ['en', '/#/s/first-app?v=1&h=%E4&say=_w', [/A simulated Mesos cluster\s+Shared run\s*$/]],
    ['en', `${link}&lesson=twelve-steps`, []],
  ] as const
  for (const [locale, address, texts] of cases) {
    const page = await newVisitor(browser, { locale })
    await page.route('**/assets/**', () => undefined)
    await page.goto(`${baseURL}${address}`, { waitUntil: 'commit' })
    await expect(page.getByRole('progressbar')).toBeVisible()
    await expect(page.locator('[data-preview]')).toHaveText([...texts])
    await page.context().close()
  }
})

test('the QR code fills the window, from Share and from a presentation', async ({ mesoscope, page }) => {
  const code = page.locator('[data-qr-window] svg[shape-rendering]')
  const expectLargeCode = async (minPx: number): Promise<void> => {
    await expect.poll(async () => (await code.boundingBox())?.width).toBeGreaterThan(minPx)
    await expect(code).toBeInViewport({ ratio: 1 })
    const squares = Number((await code.getAttribute('viewBox'))?.split(' ')[2])
    expect(((await code.boundingBox())?.width ?? NaN) % squares).toBe(0)
    await expect(page.locator('[data-qr-window]')).toContainText('/?lesson=twelve-steps')
    await page.keyboard.press('Escape')
    await expect(code).toHaveCount(0)
  }
  await page.setViewportSize({ width: 1280, height: 720 })
  await mesoscope.open('', '?lesson=twelve-steps')
  await mesoscope.openExports()
  const embed = mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('share.embed') })
  await expect(embed).toHaveValue(/\?embed=1&lesson=twelve-steps".*max-width:100%/)
  await mesoscope.button('share.enlargeQr').click()
  await expectLargeCode(600)
  await mesoscope.button('command.present').click()
  await page.getByRole('button', { name: 'QR code', exact: true }).click()
  await expectLargeCode(480)
  await expect(page.locator('[data-presenting]')).toBeVisible()
})
