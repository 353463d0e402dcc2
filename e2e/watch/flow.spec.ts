/** The view Flow in a browser. `store/playback/flowMoves.test.ts` has the tests of its playback. */
import { readFile } from 'node:fs/promises'
import { pathToFileURL } from 'node:url'
import type { Page } from '@playwright/test'
import { expectAccessible } from '../pages/accessible.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const LINK = '#/s/running-cluster?v=1'
const NOTE = 'Look at agent-1.'

const rowsOf = (page: Page) => page.locator('[data-flow] [data-records]')
const selectedRowOf = (page: Page) => page.locator('[data-flow] [aria-selected=true]')
const tasksOn = (page: Page, host: string) => page.locator(`[data-host="${host}"] [data-task]`)
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })

/** Opens the running cluster, paused at the moment that /web and /db are serving. */
async function openFlow(mesoscope: Mesoscope, search = ''): Promise<void> {
  const { page } = mesoscope
  await page.goto(`/${search}${LINK}`)
  await mesoscope.ready()
  await expect(page.locator('[data-flow]')).toBeVisible()
  // Firefox ignores the option `reducedMotion`, so Flow plays there.
  const isMotionReduced = await page.evaluate(() => matchMedia('(prefers-reduced-motion: reduce)').matches)
  await expect.poll(() => mesoscope.state()).toMatchObject({ view: 'flow', playing: !isMotionReduced })
  const lines = (await page.evaluate(() => window.mesoscope.lines(0, 3000))).trim().split('\n')
  await mesoscope.goto(lines.map((line) => JSON.parse(line)).findLast(({ at }) => at < 35_000).i)
  await expect(page.locator('[data-flow] [data-task][data-look=serving]')).toHaveCount(4)
}

async function powerOffAndWait(mesoscope: Mesoscope): Promise<void> {
  await mesoscope.setSpeed('16×')
  await mesoscope.page.locator('[data-host="agent-1"]').getByRole('button', { name: 'Power off agent-1' }).click()
  await expect(mesoscope.caption).toContainText(/After agent-1.* (was|were) (down|degraded)/, { timeout: 30_000 })
}

test('the user scales an app and breaks a host while it plays @smoke', async ({ mesoscope, page }) => {
  await openFlow(mesoscope)
  await mesoscope.button('transport.play').click()
  await button(page, 'Add an instance of /db').dblclick()
  await mesoscope.setSpeed('16×')
  await expect(page.getByRole('img', { name: '/db: serving' })).toHaveCount(3, { timeout: 30_000 })

  await powerOffAndWait(mesoscope)
  await expect(page.locator('[data-host="agent-1"]')).toContainText('powered off')
  await expect(tasksOn(page, 'agent-1').and(page.locator('[data-look=serving]'))).toHaveCount(0)
  await page
    .locator('[data-host="agent-1"]')
    .getByRole('button', { name: /^Restart/ })
    .click()
  await expect(page.locator('[data-host="agent-1"]')).not.toHaveAttribute('data-trouble')
  expect(await mesoscope.state()).toMatchObject({ playing: true })
  await expect(page.getByRole('button', { name: /^Branch:/ })).toHaveCount(0)
})

test('rows are selected and explained, and open in the Overview @everywhere', async ({ mesoscope, page }) => {
  await openFlow(mesoscope)
  const { record } = await mesoscope.state()
  await page
    .getByRole('option', { name: /^declines 3 offers/ })
    .last()
    .click()
  await expect(selectedRowOf(page)).toHaveCount(1)
  const clicked = await selectedRowOf(page).getAttribute('data-records')
  await expect(page).toHaveURL(/view=flow.*sel=ev|sel=ev.*view=flow/)
  const address = page.url()
  const headline = await mesoscope.caption.getByRole('heading').innerText()
  await page.keyboard.press('ArrowUp')
  await expect(selectedRowOf(page)).not.toHaveAttribute('data-records', clicked)
  await expect(mesoscope.caption.getByRole('heading')).not.toHaveText(headline)
  await page.keyboard.press('ArrowDown')
  await expect(selectedRowOf(page)).toHaveAttribute('data-records', clicked)

  await expect(page).toHaveURL(address)
  await page.reload()
  await expect(selectedRowOf(page)).toHaveAttribute('data-records', clicked)
  await button(page, 'Open in the Overview').click()
  await expect(mesoscope.rowOf(Number.parseInt(clicked))).toBeInViewport()
  await expect(mesoscope.caption.getByRole('heading')).toHaveText(headline)

  await page.keyboard.press('v')
  await expect(rowsOf(page).first()).toBeVisible()
  const first = await rowsOf(page).first().getAttribute('data-records')
  await page.locator('[data-flow] [role=listbox]').hover()
  await page.mouse.wheel(0, -400)
  await expect(rowsOf(page).first()).not.toHaveAttribute('data-records', first)
  await button(page, 'Back to the newest message').click()
  await expect(rowsOf(page).first()).toHaveAttribute('data-records', first)
  expect(await mesoscope.state()).toMatchObject({ view: 'flow', record })
  await expectAccessible(page, { name: 'Flow' }, 'all')
})

test('an outage is shared as a link, a picture and a web page, and has the figure for DC/OS in both views', async ({
  mesoscope,
  page,
  browser,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openFlow(mesoscope)
  await powerOffAndWait(mesoscope)
  await mesoscope.button('transport.pause').click()
  const headline = await mesoscope.caption.getByRole('heading').first().innerText()
  await mesoscope.openExports()
  const { record } = await mesoscope.state()
  await mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('share.note') }).fill(NOTE)
  const field = mesoscope.dialog.getByRole('textbox', { name: 'Link', exact: true })
  await expect(field).toHaveValue(/view=flow.*&say=/)
  const save = async (key: 'share.svg' | 'share.webPage', name: string): Promise<string> => {
    const [download] = await Promise.all([page.waitForEvent('download'), mesoscope.button(key).click()])
    await download.saveAs(test.info().outputPath(name))
    return test.info().outputPath(name)
  }
  const svg = await readFile(await save('share.svg', 'flow.svg'), 'utf8')
  for (const text of ['agent-4', 'powered off', NOTE]) expect(svg).toContain(text)
  expect(svg).not.toContain('>Restart<')
  await mesoscope.button('share.copyImage').click()
  const copiedTypes = () => page.evaluate(async () => (await navigator.clipboard.read())[0]?.types)
  await expect.poll(copiedTypes).toEqual(['image/png'])

  const addresses = [pathToFileURL(await save('share.webPage', 'flow.html')).href, await field.inputValue()]
  const phone = await (await browser.newContext({ viewport: { width: 390, height: 664 } })).newPage()
  const recipient = new Mesoscope(phone)
  for (const address of addresses) {
    await phone.goto(address)
    await expect(phone.locator('[data-shared-run]')).toContainText(NOTE)
    await expect(recipient.caption).toContainText(headline)
    await expect(rowsOf(phone).last()).toBeVisible()
    expect(await recipient.state()).toMatchObject({ view: 'flow', record, playing: false })
  }
  await button(phone, 'Watch how it happened').click()
  await expect.poll(async () => (await recipient.state()).record).toBeLessThan(record)
  expect(await recipient.state()).toMatchObject({ view: 'flow', playing: true })
  await phone.context().close()

  await page.keyboard.press('Escape')
  const link = mesoscope.caption.getByRole('button', { name: /limit of 20: down for 3\d\d\ss/ })
  await expect(link).toBeVisible({ timeout: 30_000 })
  await button(page, 'Open in the Overview').click()
  await expect(page.locator('[data-flow]')).toHaveCount(0)
  await expect(link).toBeVisible({ timeout: 30_000 })

  // A reload shows an old row.
  await page.keyboard.press('v')
  await page.locator('[data-flow] [role=listbox]').hover()
  await page.mouse.wheel(0, -100_000)
  await page.getByRole('option', { name: /^Submit \/web/ }).click()
  await expect(page).toHaveURL(/sel=ev/)
  await page.reload()
  await expect(selectedRowOf(page)).toBeInViewport()
})

test('a fix applies while it plays, and its result opens in the Overview', async ({ mesoscope, page }) => {
  await openFlow(mesoscope)
  await mesoscope.setSpeed('16×')
  await button(page, 'Add an instance of /web').click()
  await expect(page.getByRole('img', { name: '/web: serving' })).toHaveCount(4, { timeout: 30_000 })
  await button(page, 'Add an instance of /web').click()
  await expect(mesoscope.caption).toContainText(/After \/web was scaled to 5/, { timeout: 30_000 })
  await mesoscope.caption
    .getByRole('button', { name: /^(Add|Remove) .*(agent|constraint)/ })
    .first()
    .click()
  await expect(page.getByRole('img', { name: '/web: serving' })).toHaveCount(5, { timeout: 30_000 })
  await expect(mesoscope.caption).toContainText(/^After .*\/web is running/, { timeout: 30_000 })
  expect(await mesoscope.state()).toMatchObject({ view: 'flow', playing: true })
  await expect(page.getByRole('button', { name: /^Branch:/ })).toHaveCount(0)
  const headline = await mesoscope.caption.getByRole('heading').first().innerText()
  await mesoscope.button('transport.pause').click()
  await button(page, 'Open in the Overview').click()
  await expect(page.locator('[data-flow]')).toHaveCount(0)
  await expect(mesoscope.caption).toContainText(headline)
  expect(await mesoscope.state()).toMatchObject({ view: 'overview', playing: false })
})

test('it works in a handout, in a presentation and in an embedded page', async ({ mesoscope, page }) => {
  const expectNextRow = async (): Promise<void> => {
    const host = page.locator('[data-host="agent-4"]')
    // In Present's scaled page, Chromium rounds a whole box's ratio to 0.9999997. Its edges are exact.
    await expect(host).toBeInViewport({ ratio: 0.999_999 })
    const { left, top, right, bottom } = await host.evaluate((box) => box.getBoundingClientRect().toJSON())
    const { width, height } = page.viewportSize()
    expect(Math.min(left, top, width - right, height - bottom)).toBeGreaterThanOrEqual(0)
    const last = await rowsOf(page).last().getAttribute('data-records')
    await page.keyboard.press('ArrowRight')
    await expect(rowsOf(page).last()).not.toHaveAttribute('data-records', last)
  }
  await openFlow(mesoscope)
  const headline = await mesoscope.caption.getByRole('heading').innerText()
  await mesoscope.run('command.handout')
  const handout = page.getByRole('dialog', { name: 'Handout' })
  await expect(handout.getByRole('button', { name: 'Print', exact: true })).toBeEnabled({ timeout: 30_000 })
  await expect(handout.getByRole('article').getByRole('heading').first()).toHaveText(headline)
  const picture = decodeURIComponent(await handout.locator('image').first().getAttribute('href'))
  for (const text of ['>agent-1<', '>agent-4<', '>Submit /db']) expect(picture).toContain(text)
  await page.keyboard.press('Escape')
  await expect(handout).toHaveCount(0)

  await mesoscope.run('command.present')
  await expect(mesoscope.button('top.share')).toHaveCount(0)
  await expectNextRow()
  await page.keyboard.press('Escape')
  await page.setViewportSize({ width: 1000, height: 500 })
  await openFlow(mesoscope, '?embed=1')
  await expectNextRow()
})

test('its code loads only when it is opened', async ({ mesoscope, page }) => {
  const scripts: Promise<string>[] = []
  page.on('response', (response) => response.url().endsWith('.js') && scripts.push(response.text()))
  const hasFlowCode = async () => (await Promise.all(scripts)).some((text) => text.includes('data-flow-apps'))
  await mesoscope.open('#/s/playground?v=1')
  expect(await hasFlowCode()).toBe(false)
  await page.keyboard.press('v')
  await expect(page.locator('[data-host]')).toHaveCount(3)
  expect(await hasFlowCode()).toBe(true)
})
