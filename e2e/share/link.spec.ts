import { expect, test } from '../test.ts'
import { Mesoscope } from '../pages/mesoscope.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test.describe('a link', () => {
  test('opens the same moment in a new browser @smoke @everywhere', async ({ mesoscope, submit, browser }) => {
    await mesoscope.open()
    await submit.open()
    await submit.send()
    await mesoscope.goto(150)
    await mesoscope.chooseDepth(3)
    await mesoscope.page.keyboard.press('y')
    const field = mesoscope.dialog.getByRole('textbox', { name: /^Link/ })
    await expect(field).toHaveValue(/#/)
    const link = await field.inputValue()
    expect(link.length).toBeLessThan(2000)
    const state = await mesoscope.state()

    const fresh = new Mesoscope(await (await browser.newContext({ baseURL: new URL(link).origin })).newPage())
    await fresh.open(new URL(link).hash)
    await expect.poll(async () => (await fresh.state()).record).toBe(state.record)
    const { scenario, record, at, depth } = state
    expect(await fresh.state()).toMatchObject({ scenario, record, at, depth })
    await fresh.page.context().close()
  })

  test('is short for a built-in scenario, and is restored by Back and Forward', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await mesoscope.goto(60)
    await expect(page).toHaveURL(/at=60/)
    expect(new URL(page.url()).hash.length).toBeLessThan(300)
    await mesoscope.chooseDepth(2)
    await expect(page).toHaveURL(/depth=2/)
    await page.goBack()
    await expect.poll(async () => (await mesoscope.state()).depth).toBe(1)
    await page.goForward()
    await expect.poll(async () => (await mesoscope.state()).depth).toBe(2)
  })
})

test('the page reports an unknown scenario, and has an API for programs', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/no-such-scenario?v=1')
  await expect(mesoscope.notices).toContainText('no built-in scenario “no-such-scenario”')
  expect((await mesoscope.state()).scenario).toBe('first-app')
  await page.evaluate(() => window.mesoscope.load('decline-then-launch'))
  expect((await mesoscope.state()).scenario).toBe('decline-then-launch')
  await expect(page.evaluate(() => window.mesoscope.load({ version: 1 }))).rejects.toThrow('/agents')
  await page.evaluate(() => window.mesoscope.play())
  await expect(mesoscope.button('transport.pause')).toBeVisible()
  await page.evaluate(() => window.mesoscope.pause())
  await expect(mesoscope.button('transport.play')).toBeVisible()
})

test('an embedded page shows only the diagram and the transport bar', async ({ mesoscope, page }) => {
  await mesoscope.open('', '?embed=1')
  for (const width of [1440, 800, 390]) {
    await page.setViewportSize({ width, height: 700 })
    await expect(page.getByRole('banner')).toHaveCount(0)
    await expect(mesoscope.button('act.app')).toHaveCount(0)
  }
  await expect(mesoscope.button('transport.play')).toBeVisible()
  await expect(mesoscope.diagram).toBeVisible()
})

test('a scenario from the menu waits at its premise, which the menu shows again later', async ({ mesoscope, page }) => {
  const title = 'BlueKing BCS: a process starts'
  await mesoscope.open()
  await mesoscope.button('scenario.menu', { title: 'First app: the 12 steps' }).click()
  await page.getByRole('link', { name: 'Another scheduler: Tencent BCS' }).click()
  await expect(page.locator('[data-caption]')).toContainText('BlueKing Container Service')
  expect(await mesoscope.state()).toMatchObject({ record: -1, playing: false })
  await mesoscope.goto(50)
  await mesoscope.button('scenario.menu', { title }).click()
  await mesoscope.menuItem(mesoscope.word('scenario.about')).click()
  await expect(mesoscope.dialog).toContainText('BlueKing Container Service')
})

test('a link to a late moment shows the progress of the replay, which can be stopped', async ({ mesoscope, page }) => {
  // The worker is asked for only a part of the run, so that the replay cannot end before the click.
  await page.addInitScript(() => {
    const post = Worker.prototype.postMessage
    Worker.prototype.postMessage = function (message) {
      post.call(this, message.type === 'goal' ? { ...message, records: Math.min(message.records, 10_000) } : message)
    }
  })
  await page.goto('/#/s/large?v=1&at=600000')
  await mesoscope.ready()
  await expect(page.getByText(/^Replaying the run: event [\d,]+ of 600,001$/)).toBeVisible()
  await expect(mesoscope.diagram).toHaveAttribute('aria-busy', 'true')
  await mesoscope.button('replay.stop').click()
  await expect(mesoscope.button('replay.stop')).toBeHidden()
  const { record } = await mesoscope.state()
  expect(record).toBeGreaterThanOrEqual(0)
  expect(record).toBeLessThan(600_000)
  await mesoscope.drawn()
})
