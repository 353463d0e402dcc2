import { Cluster } from '../pages/cluster.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a click on a chapter shows its outcome, its triangle only unfolds it, and a reload keeps the caption', async ({
  mesoscope,
  page,
}) => {
  const overview = new Overview(mesoscope)
  const text = overview.caption.locator('[aria-live]').first()
  const expectSameAfterReload = async () => {
    await expect(page).toHaveURL(new RegExp(`at=${(await mesoscope.state()).record}&`))
    const before = String(await text.textContent())
    await page.reload()
    await mesoscope.ready()
    await expect(text).toHaveText(before)
  }
  await overview.open()
  await overview.example('plain')
  const launched = await mesoscope.state()
  await new Cluster(mesoscope).add('do.addAgent')
  await expect(overview.region).toContainText('4 active')
  await overview.skipToResult()
  await expectSameAfterReload()
  const [added, headline] = [await mesoscope.state(), await overview.caption.getByRole('heading').first().innerText()]
  const launch = overview.chapters.filter({ hasText: 'Submit' })
  await launch.locator('svg').click()
  await expect(launch).toHaveAttribute('aria-expanded', 'true')
  await expect(overview.region.locator('.row.current')).toHaveCount(0)
  await expect(overview.caption.getByRole('heading').first()).toHaveText(headline)
  expect((await mesoscope.state()).record).toBe(added.record)
  await launch.click()
  await expect(overview.caption.getByRole('heading').first()).toContainText('is running')
  expect((await mesoscope.state()).record).toBe(added.record)
  await launch.dblclick()
  expect((await mesoscope.state()).record).toBe(launched.record)

  await page.getByRole('radio', { name: mesoscope.word('depth.1') }).check()
  await mesoscope.button('narration.back').click()
  await expect(overview.caption.locator('[data-why]')).toBeVisible()
  await expect(page).toHaveURL(/follow=one/)
  await expect(page).toHaveURL(/sel=ev/)
  await expectSameAfterReload()
})
