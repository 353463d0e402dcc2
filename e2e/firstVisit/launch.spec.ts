/** On a laptop, a launch ends with its numbered steps in view, however many hosts and apps there are. */
import type { Page } from '@playwright/test'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

async function expectAllSteps(page: Page, request: string): Promise<void> {
  const rows = page.locator('[data-row]')
  await expect(rows.first()).toContainText(request)
  await expect(rows.last()).toContainText('health check', { timeout: 50_000 })
  await expect(page.locator('[data-paused]')).toBeAttached()
  await expect(rows.locator('.step')).toHaveText(['4', '5', '6', '7', '8', '9', '10', '11', '12'])
  await expect(rows.filter({ hasText: 'declines' })).toHaveCount(1)
  for (const row of [rows.first(), rows.last()]) await expect(row).toBeInViewport({ ratio: 0.95 })
  // The chapter's line is sticky, and could cover the request.
  const line = page.locator('[data-chapter] [aria-expanded=true]').first()
  const gapPx = async (): Promise<number> => {
    const [above, label] = [await line.boundingBox(), await rows.first().locator('[data-row-label]').boundingBox()]
    return label.y - above.y - above.height
  }
  await expect.poll(gapPx).toBeGreaterThanOrEqual(0)
}

test('four Docker apps with health checks, and a scale-up', async ({ mesoscope, page }) => {
  test.slow()
  const overview = new Overview(mesoscope)
  await overview.open()
  await mesoscope.setSpeed('16×')
  for (const name of ['web', 'api', 'cache', 'search']) {
    await overview.openForm()
    await overview.formButton('example.docker').click()
    await overview.field('name').fill(`/${name}`)
    await overview.field('image').fill(`${name}:1`)
    await overview.form.getByRole('checkbox').check()
    if (name === 'api')
      await overview.form.getByRole('combobox').selectOption({ label: overview.formWord('spread.agents') })
    await overview.formButton('submit').click()
    await expectAllSteps(page, `run /${name}`)
  }
  await mesoscope.button('apps.menu', { name: '/web' }).click()
  await mesoscope.menuItem(mesoscope.word('apps.scale')).click()
  await mesoscope.dialog.getByRole('spinbutton').fill('4')
  await mesoscope.dialog.getByRole('button', { name: mesoscope.word('scale.do') }).click()
  await expectAllSteps(page, 'run /web × 4')
})
