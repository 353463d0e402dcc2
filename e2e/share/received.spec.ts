import type { Browser, BrowserContextOptions, Page } from '@playwright/test'
import { withIntro } from '#model/link/intro.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const NOTE = '<b>This</b> hit us on Tuesday.'
const STEP = '/#/s/first-app?v=1&at=240&view=overview'

async function newVisitor(browser: Browser, options: BrowserContextOptions): Promise<Page> {
  return (await browser.newContext(options)).newPage()
}

test('a note reaches its recipient, above the result, and survives a reload', async ({ mesoscope, page, browser }) => {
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

  const phone = await newVisitor(browser, { viewport: { width: 390, height: 664 } })
  const recipient = new Mesoscope(phone)
  await phone.goto(await field.inputValue())
  const introduction = phone.locator('[data-shared-run]')
  const watch = introduction.getByRole('button', { name: 'Watch how it happened' })
  await expect(introduction).toContainText('Shared run of a simulated Mesos cluster')
  await expect(watch).toBeInViewport({ ratio: 1 })
  await expect(phone.locator('[data-caption] > [aria-live]')).toBeInViewport({ ratio: 0.99 })
  await expect(phone.locator('[data-preview]')).toHaveCount(0)
  const { record } = await recipient.state()

  await recipient.goto(50)
  await expect(phone).toHaveURL(/at=50&/)
  await phone.reload()
  await watch.click()
  await expect(recipient.button('transport.pause')).toBeVisible()
  await expect(introduction).toContainText(NOTE)
  await new Overview(recipient).skipToResult()
  await expect.poll(() => recipient.state()).toMatchObject({ record, playing: false })
  await introduction.getByRole('button', { name: 'Close this introduction' }).click()
  await expect(introduction).toHaveCount(0)
  await phone.context().close()
})

test('a link shows its words before any script file, but none of a lesson', async ({ browser, baseURL }) => {
  const link = withIntro(STEP, { headline: '/web was down', note: NOTE })
  const cases = [
    ['en', link, /^\s*\/web was down\s+This is a simulation.*\s+The sender writes: <b>This<\/b>/],
    ['zh-CN', link, /^\s*\/web was down\s+这是模拟.*\s+分享者留言： <b>This<\/b>/],
    ['en', `${link}&lesson=twelve-steps`, /^\s*This is a simulation[^.]*\.\s*$/],
    ['en', `${STEP}&h=%E4&say=_w`, /^\s*This is a simulation[^.]*\.\s*$/],
  ] as const
  for (const [locale, address, text] of cases) {
    const page = await newVisitor(browser, { locale })
    await page.route('**/assets/**', () => undefined)
    await page.goto(`${baseURL}${address}`, { waitUntil: 'commit' })
    await expect(page.locator('[data-preview]')).toBeInViewport()
    await expect(page.locator('[data-preview]')).toHaveText(text)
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
