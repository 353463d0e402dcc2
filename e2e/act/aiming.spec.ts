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
