/** The demo of the README's “Run a demo”, given in Present with clicks alone. */
import { expect, test } from '../test.ts'

test('Try next leads through the demo in Present', async ({ mesoscope, page }) => {
  test.slow()
  const LONG = { timeout: 60_000 }
  const show = (name: string) => page.getByRole('button', { name, exact: true }).click(LONG)
  const line = (id: string) => page.locator(`[data-flow-apps] :is([data-app="${id}"], [data-job="${id}"])`)
  await page.goto('/#/s/running-cluster?v=1')
  await mesoscope.ready()
  await mesoscope.setSpeed('16×')
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  await expect(mesoscope.button('top.share')).toHaveCount(0)
  for (const name of ['New app', 'Break it']) await expect(page.getByRole('button', { name })).toBeInViewport()

  await show('Power off the host of /db')
  await expect(page.locator('[data-host][data-trouble]')).toContainText('powered off')
  await page.locator('[data-head=master]').getByRole('button').first().click()
  await expect(page.locator('[data-component=master]')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.locator('[data-component]')).toHaveCount(0)
  await expect(mesoscope.button('top.share')).toHaveCount(0)
  await show('Let two schedulers compete')
  await expect(line('train')).toBeVisible()
  await show('Upgrade /web')
  await expect(line('/api')).toContainText('3 of 3', LONG)
  await show('Submit an app that is too big')
  await line('/cache').getByRole('button', { name: /^Why/ }).click(LONG)
  await expect(mesoscope.dialog).toContainText('It needs 6 GB on one agent')
})
