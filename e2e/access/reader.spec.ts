/** The reader's page without a mouse, and at 400% zoom. `screens.spec.ts` checks it with axe. */
import { OUTAGE, WAIT } from '#ui/reader/links.fixture.ts'
import { Keyboard } from '../pages/keyboard.ts'
import { Reader, WORDS } from '../pages/reader.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('by keyboard alone, a reader steps, replays, tries a suggestion, returns and opens the lab', async ({ page }) => {
  const reader = new Reader(page)
  const keyboard = new Keyboard(page)
  await reader.open(OUTAGE)
  await keyboard.use(reader.button('Step by step'))
  await expect(reader.headline).toHaveText(/^The host is down/)
  await keyboard.keepsFocus()
  const first = await reader.headline.innerText()
  await keyboard.press('ArrowRight')
  await expect(reader.headline).not.toHaveText(first)
  await keyboard.use(reader.button('Back to what was shared'))

  await keyboard.use(reader.button('Watch how it happened'))
  await keyboard.tabTo(page.getByRole('slider', { name: 'Position in the replay' }))
  await keyboard.press('Home')
  await expect(reader.answer).toContainText('Replay: /shop was down')
  await keyboard.press('End')
  await expect(reader.headline).toHaveText(/^\/shop was down/)

  await expect(page.locator('[data-next-questions] li').first()).toHaveText(/spread/, { timeout: 60_000 })
  await keyboard.use(page.locator('[data-next-questions] button').first())
  await expect(page.locator('[data-experiment]')).toBeVisible()
  await keyboard.use(reader.button('Back to what was shared'))
  await expect(reader.note).toHaveText(WORDS.note)
  await keyboard.use(reader.button('Edit a copy'))
  await expect(reader.title).toHaveCount(0)
  await keyboard.keepsFocus()
})

test('at 400% zoom the page is one column, and no bar covers it', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 200 })
  const reader = new Reader(page)
  for (const link of [WAIT, OUTAGE]) {
    await reader.open(link)
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320)
    const watch = reader.button('Watch how it happened')
    await expect(watch).not.toBeInViewport()
    for (const button of [watch, reader.button('Step by step'), reader.button('Edit a copy')])
      await button.click({ trial: true })
  }
})
