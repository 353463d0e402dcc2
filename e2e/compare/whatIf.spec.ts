/** What if: from a result to all values of a setting, and into the run of one. */
import type { Page } from '@playwright/test'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { Overview } from '../pages/overview.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const viewOf = (page: Page) => page.locator('[data-what-if]')
const rowsOf = (page: Page) => viewOf(page).locator('[data-value]')
const wayIn = (page: Page) => page.getByRole('button', { name: 'What if the missed ping limit changed?' })
const complete = (page: Page) => expect(viewOf(page)).toHaveAttribute('aria-busy', 'false', { timeout: 50_000 })

async function watchDeadHost(overview: Overview): Promise<void> {
  await overview.open('#/s/dead-host?v=1')
  await overview.mesoscope.setSpeed('16×')
  await overview.caption.getByRole('button', { name: 'Watch' }).click()
  await overview.skipToResult()
}

for (const [name, viewport] of Object.entries({ 'laptop @smoke': LAPTOP, phone: PHONE })) {
  test.describe(`on a ${name}`, () => {
    test.use({ viewport })

    test('open from a result, drag, and watch', async ({ mesoscope, page }) => {
      test.setTimeout(150_000)
      const [overview, screen] = [new Overview(mesoscope), new ScreenCheck(page)]
      await watchDeadHost(overview)
      await screen.look('the result', [overview.caption.getByRole('heading')])
      if (viewport === PHONE)
        await page.locator('[data-words]').getByRole('button', { name: 'More', exact: true }).click()
      await expect(wayIn(page)).toBeInViewport({ ratio: 1 })
      await wayIn(page).click()
      await complete(page)
      await expect(rowsOf(page)).toHaveText([/26 s/, /41 s/, /this run.*86 s/, /161 s/, /311 s/])
      const tops = await rowsOf(page).evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().top))
      expect(tops.toSorted((a, b) => a - b)).toEqual(tops)
      await expect(page.getByRole('contentinfo')).toBeHidden()

      const [slider, first] = [page.getByRole('slider'), viewOf(page).getByRole('row').nth(1)]
      const [{ x, y, width, height }, place] = [await slider.boundingBox(), await rowsOf(page).first().boundingBox()]
      await page.mouse.move(x + 10, y + height / 2)
      await page.mouse.down()
      await page.mouse.move(x + 12 + ((width - 24) * 7) / 19, y + height / 2, { steps: 5 })
      await expect(first).toContainText('131 s')
      await page.mouse.up()
      expect(await first.boundingBox()).toEqual(place)
      const watch = page.getByRole('button', { name: 'Watch it with 8' })
      await screen.look('the view', [slider, watch, rowsOf(page).last()])
      expect(await violationsOf(axeOn(page))).toEqual([])

      const downMs = await first.getAttribute('data-down-ms')
      await watch.click()
      await overview.skipToResult()
      await expect(overview.caption.locator('[data-impact="/web"]')).toHaveAttribute('data-down-ms', downMs)
      await expect(page.locator('[data-watched]').getByRole('definition')).toHaveText(
        ['down for 86 s', 'down for 131 s'],
        { timeout: 30_000 },
      )
      screen.expectNothingBroken()
    })
  })
}

test('works by keyboard, in a presentation, and from its link in an embedded page', async ({ mesoscope, page }) => {
  test.setTimeout(150_000)
  const overview = new Overview(mesoscope)
  await watchDeadHost(overview)
  await wayIn(page).press('Enter')
  await expect(page.getByRole('slider')).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await complete(page)
  await expect(rowsOf(page).first()).toHaveAttribute('data-value', '6')
  await expect(page).toHaveURL(/sel=what-if(:|%3A)missedPings/)
  const { hash } = new URL(page.url())
  await page.keyboard.press('Escape')
  await expect(overview.caption).toContainText('/web was down for 86 s')
  await expect(overview.caption).toBeFocused()

  await mesoscope.run('command.present')
  await expect(page.locator('[data-presenting]')).toBeVisible()
  await wayIn(page).click()
  await complete(page)
  await page.getByRole('button', { name: 'Done' }).press('Escape')
  await expect(page.locator('[data-presenting]')).toContainText('/web was down for 86 s')

  await page.goto(`/?embed=1${hash}`)
  await complete(page)
  await expect(rowsOf(page).last()).toContainText('311 s')
})
