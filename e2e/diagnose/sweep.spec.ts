import { nightlyIf } from '../nightly.ts'
import { SweepDialog } from '../pages/sweep.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { axeOn } from '../pages/axe.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Searches twelve runs with lost messages for one in which the app waits longer than five seconds. */
async function searched(find: SweepDialog): Promise<void> {
  await find.open()
  await find.box('seconds').fill('5')
  await find.box('to').fill('12')
  await find.button('addParameter').click()
  await find.choice('parameter').selectOption({ label: find.say('parameter.losses') })
  await find.search()
}

for (const lang of ['en', 'zh'] as const) {
  test(`a run is found, shrunk and opened at its moment, and its link opens the same (${lang})${nightlyIf(lang === 'en')}`, async ({
    page,
    context,
  }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    const mesoscope = new Mesoscope(page, lang)
    const find = new SweepDialog(mesoscope)
    await mesoscope.open(`#/s/docker-app?v=1&lang=${lang}`)
    await searched(find)
    await expect(find.hits.first()).toBeVisible()
    const { violations } = await axeOn(page).include('[role=dialog]').analyze()
    expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])

    const title = await find.hits.first().getByRole('heading').textContent()
    const seed = Number(/\d+/.exec(title ?? '')?.[0])
    await find.button('shrinkOf', { seed }).click()
    await expect(find.hits.first().getByRole('status')).toContainText(find.say('shrunk').slice(0, 8), {
      timeout: 30_000,
    })
    await find.button('linkOf', { seed }).click()
    await expect(find.hits.first().getByRole('button', { name: mesoscope.word('share.copied') })).toBeVisible()
    const link = await page.evaluate(() => navigator.clipboard.readText())

    await find.button('openOf', { seed }).click()
    await expect(find.dialog).toHaveCount(0)
    await expect.poll(async () => (await mesoscope.state()).scenario).toMatchObject({ seed })
    await mesoscope.drawn()
    // The clock first shows the time of the hit; then the cursor moves to the record before it.
    const isOnRecord = async (): Promise<boolean> => {
      const { record, at } = await mesoscope.state()
      if (at <= 5000) return false
      const line = await page.evaluate((n) => window.mesoscope.lines(n, n), record)
      return (JSON.parse(line) as { at: number }).at === at
    }
    await expect.poll(isOnRecord).toBe(true)
    const { record, at } = await mesoscope.state()

    await page.goto('about:blank')
    // The link contains no language, so the browser's is used.
    const other = new Mesoscope(page)
    await other.open(link.slice(link.indexOf('#')))
    await expect.poll(async () => (await other.state()).record).toBe(record)
    expect(await other.state()).toMatchObject({ at, scenario: { seed } })
  })
}

test('a long search does not block the page, and stops immediately', async ({ mesoscope, page }) => {
  const find = new SweepDialog(mesoscope)
  await mesoscope.open('#/s/docker-app?v=1')
  await find.open()
  await find.box('to').fill('9000')
  await find.button('start').click()
  const progress = find.dialog.getByRole('progressbar', { name: find.say('progress') })
  await expect.poll(async () => Number(await progress.getAttribute('value'))).toBeGreaterThan(0)
  await page.keyboard.press('Escape')
  await mesoscope.goto(100)
  await mesoscope.drawn()
  await find.open()
  await find.button('stop').click()
  await expect(find.dialog.getByRole('status').first()).toContainText(find.say('stopped'))
  const tried = Number(await progress.getAttribute('value'))
  expect(tried).toBeLessThan(9000)
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE })
  test('the search is in the menu and fits the screen', async ({ mesoscope, page }) => {
    const find = new SweepDialog(mesoscope)
    await mesoscope.open('#/s/docker-app?v=1')
    await mesoscope.run('command.find')
    await find.dialog.waitFor()
    const wide = await page.evaluate(() => document.documentElement.scrollWidth)
    expect(wide).toBeLessThanOrEqual(390)
    const { violations } = await axeOn(page).include('[role=dialog]').analyze()
    expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
  })
})
