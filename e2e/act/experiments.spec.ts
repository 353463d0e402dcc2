/** After an action, playing pauses at its result, and the caption offers what to try next. */
import type { Locator, Page, Route } from '@playwright/test'
import { CountCheck } from '../pages/counts.ts'
import { Keyboard } from '../pages/keyboard.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

/** Chromium counts two taps in one place as a double tap if they are at most 400 ms apart. */
const DOUBLE_TAP_MS = 500

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const TOUR = [
  'Ship a broken version',
  'Roll back /web',
  'Power off agent-1',
  'Restart agent-1',
  'Crash the master',
  'Restart the master',
  'Let two teams compete',
  'Raise the weight of builds',
]

/** Sentences and clauses of five words or more that the left column shares with the page. Two fixes may have the same timing. */
async function repeatedSentences(page: Page): Promise<readonly string[]> {
  const whole = await page.locator('body').innerText()
  const texts = await page
    .locator('[data-caption] :is(h2, p, small, fieldset), [data-app], [data-framework]')
    .allInnerTexts()
  const sentences = texts.flatMap((text) => text.split(/[.;]\s|\.$|\n/m)).map((one) => one.trim())
  const isTiming = (one: string) => / running within /.test(one)
  return sentences.filter((one) => !isTiming(one) && one.split(' ').length >= 5 && whole.split(one).length > 2)
}

/** The diagram's top, left and right stay where they are. Returns its last place. */
async function takeTour(mesoscope: Mesoscope, press: (button: Locator) => Promise<void>) {
  const { page } = mesoscope
  const [overview, counts] = [new Overview(mesoscope), new CountCheck(mesoscope)]
  await overview.open()
  await mesoscope.setSpeed('16×')
  const diagram = page.locator('[data-diagram]')
  const { x, y, width } = await diagram.boundingBox()
  await overview.openForm()
  for (const button of [overview.formButton('submit'), ...TOUR.map((name) => overview.experiment(name))]) {
    await press(button)
    await expect(button).toBeHidden()
    await overview.skipToResult()
    expect(await diagram.boundingBox()).toMatchObject({ x, y, width })
    await expect(page.locator('[data-timeline] [data-track=actions] [data-layer=marks] > *').first()).toBeAttached()
    expect.soft(await repeatedSentences(page)).toEqual([])
    await counts.expectAgreement(button.toString())
  }
  await expect(overview.caption).toContainText(/Typically \d tasks for builds, \d for reports.*Before.*After/)
  return diagram.boundingBox()
}

test.describe('on a laptop', () => {
  test('the experiments make a tour by keyboard, and the diagram keeps its place', async ({ mesoscope, page }) => {
    test.setTimeout(180_000)
    const keyboard = new Keyboard(page)
    const place = await takeTour(mesoscope, async (button) => {
      if ((await button.getAttribute('type')) === 'submit') await button.focus()
      await keyboard.tabTo(button, 'Tab', 10)
      await keyboard.press('Enter')
    })
    expect(place?.height).toBeGreaterThanOrEqual(450)
  })

  test('a fix is near by keyboard, and ends where it has worked, in the same branch', async ({ mesoscope, page }) => {
    const [overview, keyboard] = [new Overview(mesoscope), new Keyboard(page)]
    await overview.open()
    await overview.example('plain')
    await overview.openForm()
    await overview.field('cpus').fill('6')
    await keyboard.press('Enter')
    const fix = overview.caption.getByRole('button', { name: /Add an agent/ })
    await expect(fix).toBeVisible({ timeout: 40_000 })
    await expect(overview.caption).toContainText(/\/api.*6.CPUs/)
    await expect(overview.rows.filter({ hasText: /declines/ }).first()).toContainText('CPUs')
    expect(await repeatedSentences(page)).toEqual([])
    await keyboard.tabTo(fix, 'Tab', 10)
    await keyboard.press('Enter')
    await expect(page.locator('[data-app="/api"]')).toContainText('3 of 3 running')
    await overview.skipToResult()
    await expect(overview.caption).toContainText('/api')
    await expect(mesoscope.dialog).toHaveCount(0)
    await expect(page).not.toHaveURL(/kept=\w+\.b1\./)
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true })

  test('a suggestion stays in its place when others arrive', async ({ mesoscope, page }) => {
    const overview = new Overview(mesoscope)
    const [restart, replay] = [overview.experiment('Restart agent-1'), overview.experiment('Replay with /web')]
    const request = new Promise<Route>((resolve) => void page.route('**/replays-*.js', resolve))
    await overview.open()
    await overview.example('plain')
    await overview.experiment('Power off agent-1').tap()
    await expect(overview.experiment('Power off agent-1')).toBeHidden()
    await overview.skipToResult()
    await expect(restart).toBeVisible()
    await expect(replay).toBeHidden()
    const before = await restart.boundingBox()
    await (await request).continue()
    await expect(replay).toBeVisible({ timeout: 30_000 })
    expect(await restart.boundingBox()).toEqual(before)
  })

  test('a repair stays in its place during the search for fixes', async ({ mesoscope, page }) => {
    const overview = new Overview(mesoscope)
    const restart = overview.experiment('Restart agent').first()
    const request = new Promise<Route>((resolve) => void page.route('**/TryNextWithFixes-*.js', resolve))
    await overview.open()
    await mesoscope.setSpeed('16×')
    await overview.openForm()
    await overview.field('cpus').fill('3')
    await overview.formButton('submit').tap()
    await overview.skipToResult()
    await overview.experiment('Power off agent').tap()
    await expect(restart).toBeVisible({ timeout: 50_000 })
    await overview.paused()
    const places = await overview.caption.evaluateHandle((caption) => {
      const seen = new Set<string>()
      const record = (): void => {
        const box = caption.querySelector('[data-controls] li')?.getBoundingClientRect()
        if (box) seen.add([box.left, box.bottom].map(Math.round).join())
        requestAnimationFrame(record)
      }
      record()
      return seen
    })
    await (await request).continue()
    await expect(overview.caption.locator('[data-has-effect]')).toBeAttached({ timeout: 50_000 })
    expect(await places.evaluate((seen) => [...seen])).toHaveLength(1)
  })

  test('the experiments make the same tour', async ({ mesoscope, page }) => {
    test.setTimeout(180_000)
    let tappedAt = 0
    await takeTour(mesoscope, async (button) => {
      await expect(button).toBeInViewport({ ratio: 1 })
      // The next suggestion often takes the same place, and the list ignores the second tap of a double tap.
      await page.waitForTimeout(Math.max(0, tappedAt + DOUBLE_TAP_MS - Date.now()))
      await button.tap()
      tappedAt = Date.now()
      await expect(page.getByRole('tooltip')).toHaveCount(0)
    })
  })
})
