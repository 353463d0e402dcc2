import type { Page } from '@playwright/test'
import { Mesoscope } from '../pages/mesoscope.ts'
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

test('Start again returns to the example of a received link, and the menu to the empty playground', async ({
  page,
  mesoscope,
  browser,
}) => {
  test.slow()
  await mesoscope.open('#/s/playground?v=1')
  await submitApp(mesoscope)
  const receiver = new Mesoscope(
    await browser.newPage({ locale: 'en-US', serviceWorkers: 'block', reducedMotion: 'reduce' }),
  )
  receiver.page.setDefaultTimeout(30_000)
  await receiver.page.goto(page.url())
  await receiver.ready()
  await receiver.breakIt('act.crash')
  await receiver
    .menuItem(/master/i)
    .first()
    .click()
  await receiver.kept('crashMaster')
  await receiver.page.reload()
  await expect.poll(() => actionsIn(receiver.page), SLOW).toEqual(['submitApp', 'crashMaster'])
  await receiver.run('command.startAgain')
  await expect.poll(() => actionsIn(receiver.page)).toEqual(['submitApp'])
  await receiver.page
    .getByRole('banner')
    .getByRole('button', { name: /Playground/ })
    .first()
    .click()
  await receiver.page.getByRole('menuitemradio', { name: 'Playground', exact: true }).click()
  await expect.poll(() => actionsIn(receiver.page)).toEqual([])
  await receiver.page.close()
})

test('a lost message stays lost when its submission is moved', async ({ page, mesoscope }) => {
  test.slow()
  const lostAtMs = async () => {
    await mesoscope.goto(await mesoscope.find({ type: 'lost' }))
    return (await mesoscope.state()).at
  }
  await mesoscope.open('#/s/playground?v=1')
  await submitApp(mesoscope)
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'RunTaskMessage' }))
  await mesoscope.breakIt({ label: 'Lose this message' })
  await expect(page.getByRole('button', { name: 'Back to the run with it' })).toBeVisible(SLOW)
  await mesoscope.button('transport.more').click()
  await mesoscope.menuItem(/^Actions/).click()
  await mesoscope.menuItem(/^Submit \/web/).click()
  await mesoscope.dialog.getByRole('textbox', { name: 'At', exact: true }).fill('20')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  await expect.poll(() => lostAtMs().catch(() => 0), SLOW).toBeGreaterThan(20_000)
  await mesoscope.run('command.undo')
  await expect.poll(() => lostAtMs().catch(() => Infinity), SLOW).toBeLessThan(20_000)
})
