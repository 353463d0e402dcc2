import type { Page } from '@playwright/test'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { Opening } from '../pages/opening.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const SLOW = { timeout: 30_000 }

/** The kinds of the scenario's actions. Null while the page reloads. */
const actionsIn = (page: Page) =>
  page
    .evaluate(async () => {
      await window.mesoscope.ready
      return (window.mesoscope.getState().scenario.actions ?? []).map((action) => action.do)
    })
    .catch(() => null)

async function submitApp({ page, caption }: Mesoscope): Promise<void> {
  await page.locator('form [type=submit]').click()
  await page.getByRole('button', { name: 'Skip to the result' }).click()
  await expect(caption).toContainText('/web is running', SLOW)
  await expect(page).toHaveURL(/[?&]x=/)
}

test('Back passes through the edits to the opening page, and Forward returns to the work', async ({
  page,
  mesoscope,
}) => {
  test.slow()
  const opening = new Opening(page)
  await opening.open()
  await opening.link('lab').first().click()
  await submitApp(mesoscope)
  await page.goBack()
  await expect.poll(() => actionsIn(page)).toEqual([])
  await page.goBack()
  await expect(opening.question).toBeVisible(SLOW)
  await page.evaluate(() => window.mesoscope.ready)
  await page.goForward()
  await expect(page.locator('form [type=submit]')).toBeVisible(SLOW)
  await page.goForward()
  await expect.poll(() => actionsIn(page), SLOW).toEqual(['submitApp'])
  // It is still the user's own playground.
  await page.reload()
  await mesoscope.ready()
  await mesoscope.run('command.startAgain')
  await expect.poll(() => actionsIn(page)).toEqual([])
})
