/** A crash at each step of a launch: the table, a row's run, and the comparison of two steps. */
import { axeOn, violationsOf } from '../pages/axe.ts'
import { ComparePage } from '../pages/compare.ts'
import { Overview } from '../pages/overview.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: LAPTOP })

test('finds the worst step for a crash of the master, and compares it with another', async ({ mesoscope, page }) => {
  test.setTimeout(150_000)
  const [overview, compare, screen] = [new Overview(mesoscope), new ComparePage(mesoscope), new ScreenCheck(page)]
  await overview.open()
  await overview.example('docker')
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'RunTaskMessage' }))
  await mesoscope.breakIt('act.crash')
  await mesoscope.menuItem('Crash the master').click()
  await overview.skipToResult()
  await overview.experiment('Restart the master').click()
  await expect(overview.experiment('Restart the master')).toBeHidden()
  await overview.skipToResult()
  await page.getByRole('button', { name: 'What if it happened at another step?' }).click()

  const view = page.locator('[data-what-if=faultStep][aria-busy=false]')
  const [conclusion, worst] = [view.locator('[data-conclusion]'), view.locator('[data-worst]')]
  await expect(conclusion).toHaveText(/^Worst after step 5: \/nginx waits 30\d\ss$/, { timeout: 50_000 })
  await expect(view.locator('[data-cause]')).toContainText('accept was lost')
  await screen.look('the steps', [conclusion, view.locator('[data-value="12"]')])
  expect(await violationsOf(axeOn(page))).toEqual([])

  const [time] = /30\d/.exec(await worst.innerText())
  await worst.click()
  await overview.skipToResult()
  await expect(overview.caption.getByRole('heading')).toContainText(`after waiting ${time}`)
  await expect(page.getByRole('button', { name: 'Branch: After step 5: Crash the master' })).toBeVisible()
  await overview.experiment('Compare with before').click()
  await expect(compare.outcomes.locator('[data-cause]')).toHaveText([
    /^After step 5.*accept was lost/,
    /^After step [67]/,
  ])
  screen.expectNothingBroken()
})
