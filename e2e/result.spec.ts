/** A result says what happened to the apps, and draws where the time went. */
import { Overview } from './pages/overview.ts'
import { LAPTOP, PHONE } from './pages/windows.ts'
import { expect, test } from './test.ts'

for (const [name, viewport] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test.describe(`on a ${name}`, () => {
    test.use({ viewport, contextOptions: { reducedMotion: 'reduce' } })

    test('a power-off is told as an outage, and its repair as none', async ({ mesoscope }) => {
      test.setTimeout(120_000)
      const overview = new Overview(mesoscope)
      const { caption } = overview
      await overview.open()
      await mesoscope.setSpeed('16×')
      await overview.openForm()
      await overview.formButton('submit').click()
      await overview.paused()
      await expect(caption.locator('[data-phases]')).toContainText('waiting for an offer')
      await expect(caption.locator('[data-impact]')).toHaveCount(0)

      await overview.experiment('Power off agent-1').click()
      const headline = caption.locator('h2[data-impact="/web"]')
      await expect(headline).toHaveText(/\/web was down for \d+\ss/, { timeout: 50_000 })
      await overview.paused()
      const downMs = Number(await headline.getAttribute('data-down-ms'))
      await expect(headline).toContainText(String(Math.round(downMs / 1000)))
      await expect(caption).toContainText('After agent-1 lost power')
      await expect(caption.getByText('until the master noticed')).toBeInViewport({ ratio: 1 })

      await overview.experiment('Restart agent-1').click()
      await expect(caption).toContainText('After agent-1 restarted', { timeout: 50_000 })
      await overview.paused()
      await expect(caption.locator('[data-impact]')).toHaveCount(0)
      await expect(caption).not.toContainText('fail')
    })
  })
}

test('the reason for a step appears only at rest', async ({ mesoscope }) => {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.openForm()
  await overview.formButton('submit').click()
  await expect(overview.caption.getByRole('heading')).toContainText('offer')
  await expect(overview.caption.locator('p')).toHaveCount(0)
  await mesoscope.page.evaluate(() => window.mesoscope.pause())
  await expect(overview.caption.locator('p').first()).toBeVisible()
})
