import { Cluster } from '../pages/cluster.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ prefersDetails: true, viewport: PHONE, contextOptions: { reducedMotion: 'reduce' } })

test.describe('on a phone', () => {
  test('the caption explains the steps, and the play bar’s menu opens the panels', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await mesoscope.nextStep()
    await mesoscope.nextStep()
    await expect(mesoscope.caption).toContainText(/offer/)
    await mesoscope.more('transport.details')
    await page.getByRole('tab', { name: mesoscope.word('sheet.cluster') }).click()
    await expect(new Cluster(mesoscope).picture).toContainText('agent-1')
    await page.getByRole('tab', { name: mesoscope.word('sheet.details') }).click()
    await expect(page.getByRole('tabpanel')).toContainText(mesoscope.word('message.resourceOffer'))
  })

  test('an app is submitted @smoke', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await mesoscope.button('act.app').click()
    await mesoscope.dialog.getByRole('button', { name: 'Docker', exact: true }).click()
    await mesoscope.dialog.getByRole('button', { name: 'Submit app' }).click()
    expect(JSON.stringify((await mesoscope.state()).scenario)).toMatch(/nginx.*healthChecks/)
    await expect(page.getByRole('contentinfo')).toBeVisible()
  })
})

test.describe('at 320 px', () => {
  test.use({ viewport: { width: 320, height: 256 } })

  test('no content is lost, and the page scrolls in one direction only', async ({ mesoscope, page }) => {
    await mesoscope.open()
    const wide = await page.evaluate(() => document.documentElement.scrollWidth)
    expect(wide).toBeLessThanOrEqual(320)
    await mesoscope.button('transport.play').scrollIntoViewIfNeeded()
    await expect(mesoscope.button('transport.play')).toBeInViewport()
    await mesoscope.button('narration.next').scrollIntoViewIfNeeded()
    await expect(mesoscope.button('narration.next')).toBeInViewport()
  })
})

test('on a phone, fixes leave room for the explanation, and More shows them', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/no-room?v=1&view=overview')
  await mesoscope.scrubber.press('End')
  const fixes = mesoscope.caption.locator('[data-controls] li:has(small)')
  await expect(fixes).toHaveCount(2, { timeout: 30_000 })
  await expect(fixes.first()).toBeInViewport({ ratio: 1 })
  await expect(fixes.last()).toBeHidden()
  await expect(page.locator('[data-result]')).toBeInViewport({ ratio: 1 })
  await page.locator('[data-words] > [aria-expanded]').click()
  await expect(fixes.last()).toBeInViewport({ ratio: 1 })
})

test('on a phone, the state machines leave the headline in view, and Apps leaves the diagram', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open('#/s/dead-host?v=1&view=overview')
  await mesoscope.scrubber.press('End')
  await expect(mesoscope.caption.locator('[data-controls] li').first()).toBeVisible({ timeout: 30_000 })
  await mesoscope.openSheet()
  await expect(page.getByRole('main')).toBeVisible()
  await page.goBack()
  await mesoscope.run('command.machine')
  await expect(page.locator('[data-covered-view]')).toBeVisible()
  await mesoscope.caption.getByRole('heading').first().click({ trial: true, timeout: 5000 })
})
