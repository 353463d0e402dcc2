/** A result says what happened to the apps, and draws where the time went. */
import { deflateRawSync } from 'node:zlib'
import { RACK_RUNS } from '#derive/incident/racks.fixture.ts'
import { nightlyIf } from '../nightly.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

for (const [name, viewport] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test.describe(`on a ${name}${nightlyIf(viewport === LAPTOP)}`, () => {
    test.use({ viewport, contextOptions: { reducedMotion: 'reduce' } })

    test('a power-off is told as an outage, and its repair as none', async ({ mesoscope }) => {
      test.setTimeout(120_000)
      const overview = new Overview(mesoscope)
      const { caption } = overview
      await overview.open()
      await mesoscope.setSpeed('16×')
      await overview.openForm()
      await overview.formButton('submit').click()
      await overview.skipToResult()
      await expect(caption.locator('[data-phases]')).toContainText('waiting for an offer')
      await expect(caption.locator('[data-impact]')).toHaveCount(0)

      await overview.experiment('Power off agent-1').click()
      const headline = caption.locator('h2[data-impact="/web"]')
      await expect(headline).toHaveText(/\/web was down for \d+\ss/, { timeout: 50_000 })
      await overview.skipToResult()
      const downMs = Number(await headline.getAttribute('data-down-ms'))
      await expect(headline).toContainText(String(Math.round(downMs / 1000)))
      await expect(caption).toContainText('After agent-1 lost power')
      await expect(caption.getByText('until the master noticed')).toBeInViewport({ ratio: 1 })

      await overview.experiment('Restart agent-1').click()
      await expect(caption).toContainText('After agent-1 restarted', { timeout: 50_000 })
      await overview.skipToResult()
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
  await expect(overview.caption.locator('[data-narration]')).toContainText('offer')
  await expect(overview.caption.locator('p')).toHaveCount(0)
  await mesoscope.page.evaluate(() => window.mesoscope.pause())
  await expect(overview.caption.locator('p').first()).toBeVisible()
})

test.describe('in a low window', () => {
  test.use({ viewport: { width: 1366, height: 650 }, contextOptions: { reducedMotion: 'reduce' } })

  test('a rack’s result keeps its track and first suggestion in view', async ({ mesoscope, page }) => {
    test.setTimeout(120_000)
    const { caption } = new Overview(mesoscope)
    const packed = deflateRawSync(JSON.stringify({ ...RACK_RUNS['rack-cut'], untilMs: 340_000 })).toString('base64url')
    await mesoscope.open(`#/d/${packed}?v=1&view=overview`)
    await mesoscope.more('command.toEnd')
    await expect(caption).toContainText('/db had duplicates', { timeout: 50_000 })
    await expect(page.locator('[data-timeline] [data-app="/db"]')).toBeInViewport()
    await expect(caption.locator('[data-impact="/web"]')).toBeInViewport({ ratio: 1 })
    const suggestion = caption.locator('fieldset button').first()
    await expect(suggestion).toBeInViewport({ ratio: 1 })
    // An expanded track leaves less height than the result needs.
    await page.locator('[data-app="/worker"] [aria-expanded]').first().click()
    await expect(caption.locator('fieldset button').last()).not.toBeInViewport()
    await expect(suggestion).toBeInViewport({ ratio: 1 })
  })

  test('a crash loop is rolled back, and a full cluster is freed', async ({ mesoscope, page }) => {
    test.setTimeout(180_000)
    const overview = new Overview(mesoscope)
    const { caption } = overview
    const headline = caption.locator('[data-result] h2')
    const choose = async (app: string, entry: string): Promise<void> => {
      await page.locator(`[data-app="${app}"] [aria-haspopup]`).click()
      await mesoscope.menuItem(entry).click()
    }
    const expectResult = async (after: string, text: string | RegExp, isTrouble: boolean): Promise<void> => {
      await expect(caption).toContainText(after, { timeout: 50_000 })
      await expect(headline).toHaveText(text, { timeout: 50_000 })
      await overview.skipToResult()
      await expect(caption.locator('h2[data-trouble]')).toHaveCount(Number(isTrouble))
    }
    await overview.open()
    await mesoscope.setSpeed('16×')
    await overview.openForm()
    await overview.formButton('submit').click()
    await overview.skipToResult()

    await choose('/web', 'Edit…')
    await mesoscope.dialog.getByLabel('Command', { exact: true }).fill('sleep 2; exit 1')
    await mesoscope.dialog.getByRole('button', { name: 'Update app' }).click()
    await expectResult('was updated', '/web is down', true)
    await choose('/web', 'Roll back /web')
    await expectResult('was rolled back', '/web is running again', false)
    await choose('/web', 'Upgrade to version 4')
    await expectResult('was updated', /^Version 4 of \/web is running(?: after .+)?$/, false)

    await overview.openForm()
    await page.getByLabel('Instances', { exact: true }).fill('11')
    await overview.formButton('submit').click()
    await expectResult('was submitted', '/api is waiting', true)
    await choose('/web', 'Destroy /web')
    await expectResult('request to destroy', /^\/api is running; \d of 11 instances waited [\d.]+\ss$/, false)
  })
})
