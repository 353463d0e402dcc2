/** A fault lands at the step at which its menu was opened. */
import { nightlyIf } from '../nightly.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

for (const [name, viewport] of Object.entries({ laptop: LAPTOP, phone: PHONE, presentation: LAPTOP }))
  test(`a ${name} crashes the master at step 7 of a launch that is playing${nightlyIf(name === 'laptop')}`, async ({
    mesoscope,
    page,
  }) => {
    const overview = new Overview(mesoscope)
    const openMenu = () =>
      name === 'presentation' ? page.keyboard.press('x') : page.locator('[data-command=break]:visible').click()
    const isPlaying = async () => (await mesoscope.state()).playing
    await page.setViewportSize(viewport)
    await page.clock.install()
    await overview.open()
    await mesoscope.setSpeed('1/4×')
    await overview.openForm()
    await overview.formButton('submit').click()
    if (name === 'presentation') {
      await mesoscope.run('command.present')
      await mesoscope.button('transport.play').click()
    }

    await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1000))
    await openMenu()
    await expect.poll(isPlaying).toBe(false)
    await page.keyboard.press('Escape')
    const hasReachedStep7 = async () => {
      await page.clock.runFor(800)
      return page.locator('.row .step', { hasText: '7' }).count()
    }
    await expect.poll(hasReachedStep7, { intervals: [0], timeout: 50_000 }).toBe(1)
    expect(await isPlaying()).toBe(true)

    await openMenu()
    await expect.poll(isPlaying).toBe(false)
    await page.clock.runFor(10_000)
    await page.clock.resume()
    await expect(page.getByText('step 7 of 12').first()).toBeVisible()
    const { record } = await mesoscope.state()
    await page.getByRole('menuitem', { name: mesoscope.word('act.crash'), exact: true }).click()
    await page.getByRole('menuitem', { name: 'Crash the master' }).click()
    await expect(page.locator('[data-diagram]')).toContainText('The master crashes')
    const lines = await page.evaluate((from) => window.mesoscope.lines(from, from + 100), record)
    const records = lines
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    expect(records.find(({ type }) => type === 'action').at - records[0].at).toBe(1)
  })

test('a presented crash stays in view, and has its result once', async ({ mesoscope, page }) => {
  const overview = new Overview(mesoscope)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.setViewportSize({ width: 1280, height: 720 })
  await overview.open()
  await overview.example('plain')
  await mesoscope.run('command.present')
  const press = async (key: string, headline: string) => {
    await page.keyboard.press(key)
    await expect(page.getByRole('heading', { name: headline })).toBeVisible()
  }
  await page
    .locator('.row', { has: page.locator('.step', { hasText: '7' }) })
    .locator('[data-row-label]')
    .click()
  await page.keyboard.press('x')
  await page.getByRole('menuitem', { name: mesoscope.word('act.crash'), exact: true }).click()
  await page.getByRole('menuitem', { name: 'Crash the master' }).click()
  await expect(page.getByText('the process dies')).toBeVisible()
  await press('ArrowRight', 'agent-1 starts 3 instances')
  await press('ArrowRight', 'The executor reports')
  await press('ArrowRight', 'Marathon does not know')
  await press('ArrowRight', 'A status update is stuck')
  const isOnTop = (line: Element) => {
    const { x, y, width, height } = line.getBoundingClientRect()
    return line.contains(document.elementFromPoint(x + width / 2, y + height / 2))
  }
  await expect.poll(() => page.getByRole('button', { name: 'The master crashes' }).evaluate(isOnTop)).toBe(true)
  await press('ArrowRight', 'Marathon exits')
  await press('ArrowLeft', 'A status update is stuck')
})
