/** What a trainer uses in front of a class, besides the lessons. */
import type { Page } from '@playwright/test'
import { withIntro } from '#model/link/intro.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const toolbar = (page: Page) => page.getByRole('toolbar', { name: 'Presentation' })

async function present(mesoscope: Mesoscope): Promise<void> {
  await mesoscope.page.getByRole('button', { name: 'Present', exact: true }).click()
  await expect(toolbar(mesoscope.page)).toBeVisible()
}

test('Escape closes a definition, and leaves its step selected', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/first-app?v=1&at=400&sel=ev:240.step&view=overview')
  const heading = mesoscope.caption.getByRole('heading').first()
  const step = await heading.innerText()
  const term = mesoscope.caption.getByRole('button', { name: 'allocation round' })
  for (const open of [() => term.hover(), () => term.click()]) {
    await open()
    await expect(page.getByRole('tooltip')).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(page.getByRole('tooltip')).toHaveCount(0)
    await expect(heading).toHaveText(step)
  }
  await page.keyboard.press('Escape')
  await expect(heading).not.toHaveText(step)
})

async function expectBackAndNext(mesoscope: Mesoscope): Promise<void> {
  const { page } = mesoscope
  const record = async () => (await mesoscope.state()).record
  for (const name of ['Back', 'Next']) {
    const button = page.getByRole('button', { name, exact: true })
    await expect(button).toBeInViewport({ ratio: 0.99 })
  }
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await page.getByRole('button', { name: 'Back', exact: true }).click()
  await expect.poll(record).toBeLessThan(240)
  const earlier = await record()
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  await expect.poll(record).toBeGreaterThan(earlier)
}

test('Present has Back and Next without a lesson, on a phone', async ({ mesoscope, page }) => {
  await page.setViewportSize(PHONE)
  await mesoscope.open('#/s/first-app?v=1&at=240&view=overview')
  await mesoscope.run('command.present')
  await expect(toolbar(page)).toBeVisible()
  await expectBackAndNext(mesoscope)
})

test('Present has Back and Next, and Escape closes a definition, the notes, and then Present', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open('#/s/first-app?v=1&at=240&view=overview')
  await present(mesoscope)
  await expectBackAndNext(mesoscope)
  await mesoscope.goto(240)
  await page.keyboard.press('s')
  const notes = page.getByRole('region', { name: mesoscope.word('lesson.notes'), exact: true })
  await expect(notes).toBeVisible()
  await mesoscope.caption
    .getByRole('button', { name: /^(offer|master|task|scheduler)$/ })
    .first()
    .click()
  for (const layer of [page.getByRole('tooltip'), notes, toolbar(page)]) {
    await expect(layer).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(layer).toHaveCount(0)
  }
})

test('Present shows a whole result, with the figure for DC/OS', async ({ mesoscope, page }) => {
  test.slow()
  await page.setViewportSize(LAPTOP)
  await page.goto('/#/s/running-cluster?v=1')
  await mesoscope.ready()
  const lines = (await page.evaluate(() => window.mesoscope.lines(0, 3000))).trim().split('\n')
  await mesoscope.goto(lines.map((line) => JSON.parse(line)).findLast(({ at }) => at < 50_000).i)
  await mesoscope.setSpeed('16×')
  await present(mesoscope)
  await page.locator('[data-host="agent-1"]').getByRole('button', { name: 'Power off agent-1' }).click()
  const figure = mesoscope.caption.getByRole('button', { name: /DC\/OS/ })
  await expect(figure).toBeVisible({ timeout: 60_000 })
  await toolbar(page).getByRole('button', { name: 'Pause' }).click()
  await expect(mesoscope.caption.getByRole('button', { name: /Overview/ })).toBeVisible()
  await expect(figure).toBeInViewport({ ratio: 0.99 })
  await expect(mesoscope.caption.locator('[data-result]')).toBeInViewport({ ratio: 0.99 })
})

test('the DC/OS timeouts make a dead host’s outage longer, and Undo takes them back', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/dead-host?v=1')
  await page.getByRole('button', { name: /^Scenario:/ }).click()
  await page.getByRole('menuitemcheckbox', { name: 'Use DC/OS timeouts' }).click()
  await expect(page.locator('[data-edit-remark]')).toContainText('DC/OS')
  await page.keyboard.press('End')
  await expect(new Overview(mesoscope).caption).toContainText(/was down for 5 min|was down for 3\d\d s/)
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await page.getByRole('button', { name: /^Scenario:/ }).click()
  await expect(page.getByRole('menuitemcheckbox', { name: 'Use DC/OS timeouts' })).not.toBeChecked()
})

test('an example keeps its question and Watch in Flow', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/dead-host?v=1')
  await expect(mesoscope.caption).toContainText('How long is my app down?')
  await page.getByRole('banner').getByText('Flow', { exact: true }).click()
  await expect(page.locator('[data-flow]')).toBeVisible()
  await expect(mesoscope.caption).toContainText('How long is my app down?')
  await mesoscope.setSpeed('16×')
  await page.locator('[data-watch]').click()
  await expect(mesoscope.caption).toContainText('/web was down for', { timeout: 40_000 })
})

test.describe('a shared run in Flow, on a phone', () => {
  test.use({ viewport: PHONE })
  const link = (keys: string) =>
    withIntro(`#/s/dead-host?v=1&view=flow&${keys}`, { headline: '', note: 'This hit us on Tuesday.' })

  test('shows the sender’s note beside an open box', async ({ mesoscope, page }) => {
    await page.goto(`/${link('at=2100&open=master')}`)
    await mesoscope.ready()
    await expect(page.locator('[data-component=master]')).toBeVisible()
    await page.locator('[data-shared-note]').click({ trial: true, timeout: 10_000 })
  })
})
