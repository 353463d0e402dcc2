/** Break, then defend: a host takes an app down, and the same fault is replayed with the app spread out. */
import { nightlyIf } from '../nightly.ts'
import { ComparePage } from '../pages/compare.ts'
import { Overview } from '../pages/overview.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

for (const [name, viewport] of Object.entries({ laptop: LAPTOP, phone: PHONE })) {
  test.describe(`on a ${name}${nightlyIf(viewport === LAPTOP)}`, () => {
    test.use({ viewport })

    test('submit, power off, replay spread out, compare', async ({ mesoscope, page }) => {
      test.setTimeout(150_000)
      const [overview, compare, screen] = [new Overview(mesoscope), new ComparePage(mesoscope), new ScreenCheck(page)]
      const choose = async (label: string): Promise<void> => {
        await overview.experiment(label).click()
        await expect(overview.experiment(label)).toBeHidden()
      }
      await overview.open()
      await mesoscope.setSpeed('16×')
      await overview.openForm()
      await overview.formButton('submit').click()
      await overview.skipToResult()
      await expect(overview.caption.locator('[data-phases]')).toContainText('waiting for an offer')
      await expect(overview.caption.locator('[data-impact]')).toHaveCount(0)

      await choose('Power off agent-1')
      const impact = overview.caption.locator('[data-impact="/web"]')
      await overview.skipToResult()
      await expect(impact).toHaveText(/^\/web was down for \d+ s$/)
      const downMs = Number(await overview.caption.locator('h2[data-impact]').getAttribute('data-down-ms'))
      await expect(impact).toContainText(String(Math.round(downMs / 1000)))
      await expect(overview.caption.getByText('until the master noticed')).toBeInViewport({ ratio: 1 })
      const replay = overview.experiment('Replay with /web spread out')
      await expect(replay).toBeVisible({ timeout: 30_000 })
      await screen.look('the outage', [impact, replay])

      await choose('Replay with /web spread out')
      await overview.skipToResult()
      await expect(impact).toHaveText('/web stayed up', { timeout: 50_000 })
      await expect(impact).toHaveAttribute('data-down-ms', '0')
      const costs = overview.caption.locator('[data-spread]')
      await expect(costs.getByRole('definition')).toHaveText([/^down for [\d.]+ s$/, 'never down'], { timeout: 30_000 })
      await screen.look('the replay', [impact, costs, overview.experiment('Compare with before')])

      await choose('Compare with before')
      await expect(compare.outcomes.getByRole('heading')).toHaveText(
        /, \/web is never down, but degraded for [\d.]+\ss; in “Before”, it is down for [\d.]+\ss$/,
      )
      const figures = compare.outcomes.locator('[data-figures="/web"]')
      const cellsOf = (label: string) => figures.filter({ hasText: label }).getByRole('definition')
      await expect(cellsOf(compare.word('figure.serving'))).toHaveCount(0)
      await expect(cellsOf(compare.word('figure.down'))).toHaveText(['never', /^[\d.]+ s$/])
      await expect(figures.first().locator('[data-worse]').getByRole('term')).toHaveText('Before')
      const causes = await compare.outcomes.locator('[data-cause]').all()
      expect(causes).toHaveLength(2)
      await screen.look('the comparison', [figures.first(), ...causes])
      screen.expectNothingBroken()
    })
  })
}
