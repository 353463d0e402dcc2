import { nightlyIf } from '../nightly.ts'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { Opening } from '../pages/opening.ts'
import { Overview } from '../pages/overview.ts'
import { settled } from '../pages/settled.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a depth changes only the diagram, and a crashed scheduler looks dead at each', async ({ mesoscope, page }) => {
  await page.setViewportSize(LAPTOP)
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  await expect(overview.rows.first()).toBeInViewport({ ratio: 1 })
  await expect(overview.rows.last()).toBeInViewport({ ratio: 1 })
  await mesoscope.breakIt('act.crash')
  await mesoscope.menuItem(/^Crash Marathon/).click()
  await expect(mesoscope.caption.getByRole('button', { name: /^Restart/ })).toBeVisible()
  const cluster = page.getByRole('complementary', { name: mesoscope.word('shell.right') })
  const parts = [mesoscope.apps, cluster, mesoscope.caption, page.getByRole('contentinfo')]
  const frame = () => Promise.all(parts.map(async (part) => [await part.boundingBox(), await part.innerText()]))
  await expect(page.locator('[data-lane][data-down]')).toContainText('Marathon')
  const before = await frame()
  for (const depth of [1, 2, 3] as const) {
    await mesoscope.chooseDepth(depth)
    await expect(mesoscope.diagram).toBeVisible()
    await expect(page.locator('[data-diagram] [data-down]').first()).toContainText('Marathon')
    await expect.poll(frame).toEqual(before)
  }
})

test('“Submit your own app” leaves the focus in the form', async ({ mesoscope, page }) => {
  const opening = new Opening(page)
  await opening.open()
  await page.getByText(opening.word('submit'), { exact: true }).press('Enter')
  await expect(new Overview(mesoscope).field('name')).toBeFocused()
})

for (const viewport of [LAPTOP, { width: 412, height: 823 }]) {
  test(`a link to the playground shifts nothing, and names match their texts, at ${viewport.width} px${nightlyIf(viewport === LAPTOP)}`, async ({
    mesoscope,
    page,
  }) => {
    await page.setViewportSize(viewport)
    await new Overview(mesoscope).open()
    await expect(page.locator('[data-timeline]')).toBeVisible()
    await settled(page)
    const shift = await page.evaluate(() => {
      const observer = new PerformanceObserver(() => undefined)
      observer.observe({ type: 'layout-shift', buffered: true })
      return observer.takeRecords().reduce((sum, entry) => sum + (entry as unknown as { value: number }).value, 0)
    })
    expect(shift).toBeLessThan(0.02)
    expect(await violationsOf(axeOn(page).withRules(['label-content-name-mismatch', 'target-size']))).toEqual([])
  })
}

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } })

  test('a link without a moment plays, unless it is embedded', async ({ mesoscope, page }) => {
    await page.goto('/?embed=1#/s/first-app?v=1')
    await mesoscope.ready()
    expect(await mesoscope.state()).toMatchObject({ playing: false, record: -1 })
    await page.goto('/#/s/first-app?v=1')
    await mesoscope.ready()
    await expect.poll(async () => (await mesoscope.state()).record).toBeGreaterThan(0)
  })
})
