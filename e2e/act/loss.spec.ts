import { readFile } from 'node:fs/promises'
import { APP } from '#analysis/loss/launches.fixture.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ prefersDetails: true, contextOptions: { reducedMotion: 'reduce' } })

const LATER = { atMs: 40_000, do: 'crashMaster' }
const SLOW = { timeout: 30_000 }

const button = ({ page }: Mesoscope, name: string) => page.getByRole('button', { name, exact: true })

async function openAt(mesoscope: Mesoscope, name: string): Promise<void> {
  await mesoscope.open()
  const scenario = { ...APP, actions: [...(APP.actions ?? []), LATER] }
  await mesoscope.page.evaluate((document) => window.mesoscope.load(document), scenario)
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name }))
}

test('the caption answers before the click, and the branch keeps its promise', async ({ mesoscope }) => {
  await openAt(mesoscope, 'ACCEPT')
  const answer = mesoscope.caption.locator('[data-if-lost]')
  await expect(answer).toHaveAttribute('data-delay-ms', /^305\d{3}$/, SLOW)
  await expect(answer).toContainText('agent-1 stays open')
  const before = await mesoscope.state()
  await button(mesoscope, 'Lose this message').click()
  await expect.poll(async () => (await mesoscope.state()).playing, SLOW).toBe(true)
  await expect(answer).toHaveCount(0)
  await button(mesoscope, 'Skip to the result').click()
  await expect(mesoscope.caption).toContainText('1 later action is left out', SLOW)
  await expect(mesoscope.caption).toContainText('launch timeout')
  await expect(mesoscope.caption).toContainText(/is running after waiting 306\ss/)
  await expect(button(mesoscope, 'Compare the two runs')).toBeVisible()
  await button(mesoscope, 'Back to the run with it').click()
  expect(await mesoscope.state()).toMatchObject({ at: before.at, scenario: before.scenario })
})

test('the map survives a reload, is exported, and plays a run', async ({ mesoscope, page }) => {
  await openAt(mesoscope, 'deployment_success')
  await page.getByRole('radio', { name: 'Overview' }).check()
  await mesoscope.run('command.transcript')
  await button(mesoscope, 'What if a message is lost?').click()
  const answers = page.locator('[data-if-lost][data-delay-ms]')
  await expect(answers).toHaveCount(16, SLOW)
  await expect(answers.first(), 'the transcript must not cover the map').toBeVisible()
  await expect(page).toHaveURL(/sel=lost/)
  await page.reload()
  await expect(answers).toHaveCount(16, SLOW)
  await mesoscope.openExports()
  const download = page.waitForEvent('download')
  await mesoscope.dialog.getByRole('button', { name: /SVG/ }).click()
  expect(await readFile(await (await download).path(), 'utf8')).toContain('305 s later')
  await page.keyboard.press('Escape')
  await answers.filter({ hasText: 'reconciliation' }).click()
  await expect(mesoscope.caption).toContainText('reconciliation at 15 s', SLOW)
  await button(mesoscope, 'Back to the run with it').click()
  await expect(answers).toHaveCount(16)
  await button(mesoscope, 'Done').click()
  await expect(page.locator('[data-loss-map]')).toHaveCount(0)
})

test('a link opens the map, and a step closes it', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/first-app?v=1')
  const submit = await mesoscope.find({ type: 'action' })
  const at = await mesoscope.find({ type: 'delivered', name: 'deployment_success' })
  await page.goto('about:blank')
  await page.goto(`/#/s/first-app?v=1&at=${at}&lang=zh&sel=lost:action-${submit}.0`)
  await expect(page.locator('[data-loss-map] [data-if-lost]').last()).toContainText('准时', SLOW)
  await mesoscope.goto(submit)
  await expect(page.locator('[data-loss-map]')).toHaveCount(0)
})

test('the lesson on lost messages ends with the map of its run', async ({ mesoscope, page }) => {
  test.slow()
  await mesoscope.open('', '?lesson=two-acknowledgements')
  await expect(async () => {
    await page.keyboard.press('PageDown')
    await expect(button(mesoscope, 'What if a message is lost?')).toBeVisible({ timeout: 300 })
  }).toPass({ intervals: [0] })
  await button(mesoscope, 'What if a message is lost?').click(SLOW)
  await expect(page.locator('[data-if-lost]').last()).toHaveAttribute('data-delay-ms', /^\d+$/, SLOW)
})
