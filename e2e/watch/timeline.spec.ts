import type { Page } from '@playwright/test'
import { CUT_OFF, FAILED_UPGRADE } from '../../src/views/timeline/stories.fixture.ts'
import { axeOn, violationsOf } from '../pages/axe.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function openAtEnd(mesoscope: Mesoscope, document: typeof CUT_OFF): Promise<void> {
  await mesoscope.open()
  await mesoscope.page.evaluate((given) => window.mesoscope.load(given), document)
  await mesoscope.scrubber.press('End')
  await expect(mesoscope.scrubber).toHaveAttribute('aria-valuenow', String(document.untilMs))
  await expect.poll(async () => (({ record, records }) => records - record)(await mesoscope.state())).toBe(1)
}

/** The position of a time, in a row or else on the ruler. */
async function pointAt(page: Page, part: number, row = page.getByRole('slider')): Promise<[number, number]> {
  const [ruler, box] = [await page.getByRole('slider').boundingBox(), await row.boundingBox()]
  if (!ruler || !box) throw new Error('the timeline is not drawn')
  return [ruler.x + part * ruler.width, box.y + box.height / 2]
}

async function drag(page: Page, from: [number, number], to: [number, number]): Promise<void> {
  await page.mouse.move(...from)
  await page.mouse.down()
  await page.mouse.move(...to, { steps: 4 })
  await page.mouse.up()
}

test('the timeline scrubs without drawing anew, zooms, and explains a bar', async ({ mesoscope, page }) => {
  await openAtEnd(mesoscope, FAILED_UPGRADE)
  const timeline = page.locator('[data-timeline]')
  const instances = timeline.locator('[data-kind=instance]')
  await expect(instances).toHaveCount(0)
  await timeline.getByRole('button', { name: 'Instances of /shop' }).click()
  await expect(timeline).toContainText('6 killed: health check (v2)')
  await expect(instances).toHaveCount(6)
  expect(await violationsOf(axeOn(page).include('footer'))).toEqual([])

  const changes = await timeline.locator('[data-rows]').evaluateHandle((rows) => {
    const seen: MutationRecord[] = []
    new MutationObserver((records) => seen.push(...records)).observe(rows, { subtree: true, attributes: true })
    return seen
  })
  await drag(page, await pointAt(page, 0.9), await pointAt(page, 0.5))
  expect(Math.round((await mesoscope.state()).at / 1000)).toBe(90)
  await expect(mesoscope.clock).toContainText(/^(89|90)/)
  expect(await changes.evaluate((seen) => seen.length)).toBe(0)

  await page.mouse.move(...(await pointAt(page, 0.25, instances.nth(3))))
  await expect(page.getByRole('tooltip')).toContainText(/version 2, on agent-\d: awaited checks/)
  await page.mouse.click(...(await pointAt(page, 0.25, instances.nth(3))))
  await expect(timeline.getByRole('status')).toContainText('killed for failing its health check')
  await timeline.getByRole('button', { name: 'Go to its messages' }).click()
  expect(Math.round((await mesoscope.state()).at / 10_000)).toBe(6)

  await drag(page, await pointAt(page, 0.25, instances.first()), await pointAt(page, 0.4, instances.first()))
  await expect(timeline).not.toContainText('Roll back')
  await timeline.getByRole('button', { name: 'Whole run' }).click()
  await expect(timeline).toContainText('Roll back /shop')
  await page.mouse.move(...(await pointAt(page, 0.1, instances.first())))
  await page.keyboard.down('Control')
  await page.mouse.wheel(0, -300)
  await expect(timeline).not.toContainText('Roll back')
})

test('the timeline is resized and folded by keys, and read as a table', async ({ mesoscope, page }) => {
  await openAtEnd(mesoscope, CUT_OFF)
  const timeline = page.locator('[data-timeline]')
  const height = async (): Promise<number> => (await timeline.boundingBox())?.height ?? 0
  const before = await height()
  await expect(timeline.locator('[data-kind=workload]')).toHaveCount(2)
  for (let n = 0; n < 4; n += 1) await timeline.getByRole('separator').press('ArrowUp')
  await expect.poll(height).toBe(before + 4 * 32)
  await timeline.getByRole('button', { name: 'Instances of /shop' }).press('Enter')
  await expect(timeline.locator('[data-kind=instance]')).toHaveCount(4)

  await mesoscope.more('timeline.table')
  await expect(mesoscope.dialog.getByRole('row', { name: /the master has not noticed · 76 s/ })).toBeVisible()
  expect(await violationsOf(axeOn(page).include('[role=dialog]'))).toEqual([])
  await page.keyboard.press('Escape')

  await mesoscope.more('timeline.fold')
  await expect.poll(height).toBe(48)

  await mesoscope.more('timeline.keyShort')
  for (const entry of ['launch step', 'serving']) await expect(mesoscope.dialog).toContainText(entry)
  expect(await violationsOf(axeOn(page).include('[role=dialog]'))).toEqual([])
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true })

  test('Apps opens the tracks, a tap unfolds one, and a pinch zooms', async ({ mesoscope, page }) => {
    await openAtEnd(mesoscope, CUT_OFF)
    const instances = page.locator('[data-timeline] [data-kind=instance]')
    await expect(page.locator('[data-app]')).toHaveCount(0)
    await mesoscope.openSheet()
    await page.getByRole('button', { name: 'Instances of /shop' }).tap()
    await expect(instances.first()).toBeInViewport({ ratio: 0.9 })
    const [x, y] = await pointAt(page, 0.5, instances.first().locator('[data-layer=bars]'))
    const client = await page.context().newCDPSession(page)
    const fingers = (gap: number) => [x - gap, x + gap].map((at, id) => ({ x: at, y, id }))
    await client.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(20) })
    await client.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(90) })
    await client.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    // A trial fails if the sheet covers the button.
    await page.getByRole('button', { name: 'Whole run' }).tap({ trial: true })
  })
})
