import { Cluster } from '../pages/cluster.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('two taps on a phone power off a rack, and its heading in the sheet has the repair', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await page.goto('./')
  await page.getByRole('link', { name: 'Three racks, three apps' }).click()
  await page.getByRole('button', { name: 'Power off rack a' }).click()
  await expect(page.getByText('Rack a loses power').first()).toBeVisible()
  const mesoscope = new Mesoscope(page)
  await mesoscope.openSheet()
  await page.getByRole('tab', { name: 'Cluster' }).click()
  const cluster = new Cluster(mesoscope)
  await expect(cluster.agent('a-3')).toHaveAccessibleName(/down|powered off|unreachable/)
  await cluster.picture.getByRole('button', { name: 'Rack a' }).click()
  await expect(page.getByRole('menuitem', { name: 'Restart rack a' })).toBeVisible()
})

test('a rack’s heading opens its menu by keyboard, above all four state machines', async ({ page }) => {
  const cluster = new Cluster(new Mesoscope(page))
  await cluster.open('racks')
  for (const viewport of [
    { width: 1920, height: 950 },
    { width: 1366, height: 650 },
  ]) {
    await page.setViewportSize(viewport)
    await expect(cluster.agent('c-3')).toBeInViewport({ ratio: 0.99 })
    await expect(page.getByRole('tabpanel').getByText('its process')).toBeInViewport({ ratio: 0.99 })
  }
  const heading = cluster.picture.getByRole('button', { name: 'Rack b' })
  await heading.press('Enter')
  await expect(page.getByRole('menuitem', { name: 'Power off rack b' })).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(heading).toBeFocused()
  await page.keyboard.press('Space')
  await page.getByRole('menuitem', { name: 'Power off rack b' }).press('Enter')
  await expect(cluster.agent('b-3')).toHaveAccessibleName(/powered off/)
})
