import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a card opens its question, and Watch leads to the answer and the lesson', async ({ mesoscope, page }) => {
  const caption = page.locator('[data-caption]')
  await mesoscope.open('#/s/playground?v=1')
  await mesoscope.button('scenario.menu', { title: 'Playground' }).click()
  await expect(page.locator('[data-example]')).toHaveCount(12)
  await page.keyboard.press('Tab')
  await expect(page.locator('[data-example]').first()).toBeFocused()
  await page.locator('[data-example=dead-host]').press('Enter')
  await expect(caption).toContainText('How long is my app down?')
  await expect(page).toHaveURL(/dead-host/)
  await page.reload()
  await mesoscope.setSpeed('16×')
  await caption.getByRole('button', { name: 'Watch', exact: true }).click()
  const lesson = caption.getByRole('button', { name: 'Take the lesson on this' })
  await expect(lesson).toBeVisible({ timeout: 50_000 })
  await expect(caption).toContainText(/How long is my app down\?.*\/web was down for 86\ss/)
  await expect(caption).toBeFocused()
  await lesson.click()
  await expect(page.getByRole('banner')).toContainText('Lesson: lost and found')
})

test('an example with stored work opens at its question again', async ({ mesoscope, page }) => {
  const caption = page.locator('[data-caption]')
  await mesoscope.open('#/s/dead-host?v=1')
  await mesoscope.more('command.toEnd')
  await mesoscope.run('command.branch')
  await mesoscope.button('scenario.menu', { title: 'A host dies' }).click()
  await page.getByRole('menuitemradio', { name: 'Playground' }).click()
  await mesoscope.button('scenario.menu', { title: 'Playground' }).click()
  await page.locator('[data-example=dead-host]').click()
  await expect(caption.getByRole('heading')).toHaveText('How long is my app down?')
  await expect.poll(async () => (await mesoscope.state()).record).toBeGreaterThan(0)
})

test('a scenario about the protocol ends with what it showed, and returns to that row', async ({ mesoscope, page }) => {
  const caption = page.locator('[data-caption]')
  await mesoscope.open('#/s/playground?v=1')
  await mesoscope.button('scenario.menu', { title: 'Playground' }).click()
  await page.getByText('Details of the protocol').click()
  await page.getByRole('link', { name: 'Decline, then launch' }).click()
  await expect(caption).toContainText('has no work at first')
  await mesoscope.more('command.toEnd')
  await expect(caption).toContainText('The task waited 4 s')
  await caption.getByRole('button', { name: 'Show me where' }).click()
  await expect(caption).toContainText('batch declines the offer from agent-1')
})

test('an embedded example opens in the Overview, and a script plays it to its answer', async ({ mesoscope, page }) => {
  await page.goto('/?embed=1#/s/no-room?v=1')
  await expect(page.getByRole('button', { name: 'Watch', exact: true })).toBeVisible({ timeout: 20_000 })
  await page.keyboard.type(']]]]') // 16 times as fast.
  await page.evaluate(() => window.mesoscope.play())
  await expect(page.locator('[data-caption]')).toContainText('Paused at this result', { timeout: 50_000 })
  expect(await mesoscope.state()).toMatchObject({ view: 'overview', playing: false })
})

test('on a phone, Watch stands below the whole premise', async ({ mesoscope, page }) => {
  await page.setViewportSize(PHONE)
  await mesoscope.open('#/s/short-partition?v=1')
  const premise = await page.getByText('about to be cut off').boundingBox()
  const watch = await page.getByRole('button', { name: 'Watch', exact: true }).boundingBox()
  expect(watch!.y).toBeGreaterThanOrEqual(premise!.y + premise!.height)
})
