/** The layout of a result. `ui/acting/results.test.ts` checks what results say. */
import { deflateRawSync } from 'node:zlib'
import { RACK_RUNS } from '#views/incident/racks.fixture.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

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
})
