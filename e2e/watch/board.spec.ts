import { axeOn, violationsOf } from '../pages/axe.ts'
import { Overview } from '../pages/overview.ts'
import { notWhole } from '../pages/whole.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1366, height: 650 } })

const SUBMITTED = '#/s/docker-app?v=1&at=181&view=overview'

test('a lane head opens the machines of a launch, which stay in place and lead to messages and charts', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open(SUBMITTED)
  await page.locator('[data-lane=master]').getByRole('button').click()
  const board = page.getByRole('toolbar', { name: 'State machines' })
  await expect(board.locator('[data-emphasised]')).toContainText('Master')
  const lines = board.locator('[data-state]')
  const tops = () => lines.evaluateAll((all) => all.map((line) => line.getBoundingClientRect().top))
  const before = await tops()
  await mesoscope.goto((await mesoscope.find({ type: 'sent', name: 'StatusUpdateMessage' })) + 3)
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  const task = board.locator('[data-machine-row^="master/task:"]')
  await expect(task).toHaveAttribute('data-state', 'live.starting')
  await expect(task).toContainText('TASK_STARTING')
  await expect(board.locator('[data-machine-row^="master/offer:"]')).toContainText('agent-1')
  expect(await tops()).toEqual(before)
  expect(await notWhole(lines)).toEqual([])
  expect(await violationsOf(axeOn(page).include('[data-machines]'))).toEqual([])

  await task.getByRole('button').first().focus()
  await page.keyboard.press('ArrowRight')
  await expect(page.getByText('Accepted; no update has arrived yet.')).toBeVisible()
  await expect(board.locator('button:not([tabindex="-1"])')).toHaveText(['staging'])
  await page.keyboard.press('Enter')
  await expect(task).toHaveAttribute('data-state', 'live.staging')
  await expect(page.locator('[data-caption]')).toContainText('step 6')
  for (const key of ['ArrowLeft', 'ArrowDown', 'Enter']) await page.keyboard.press(key)
  await expect(page).toHaveURL(/panel=chart/)
  await page.reload()
  await expect(page.locator('[data-machine="master/agent:agent-1"]').getByRole('figure')).toBeVisible()
  await page.getByRole('button', { name: 'All machines' }).click()
  await expect(page).toHaveURL(/panel=machines/)
})

test('a link opens the machines on a phone, where each step brings a lit line into view', async ({
  mesoscope,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await page.goto('/#/s/docker-app?v=1&at=237&view=overview&panel=machines')
  await expect(page.locator('[data-machines]')).toBeVisible()
  for (const state of ['registering.pulling', 'running', 'Starting']) {
    await page.getByRole('button', { name: 'Next', exact: true }).click()
    const lit = page.locator('[data-machines] [data-changed]').first()
    await expect(lit).toHaveAttribute('data-state', state)
    await expect(lit).toBeInViewport({ ratio: 0.95 })
  }
  await mesoscope.button('beside.close').click()
  await expect(page).not.toHaveURL(/panel=/)
})

test('a phone shows the line that the row has changed, if not all lit lines fit', async ({ mesoscope, page }) => {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('docker')
  await page.getByRole('button', { name: 'All machines' }).click()
  await page.getByRole('radio', { name: 'Messages' }).check()
  // A reconciliation during the pull also lights Marathon's instance.
  await mesoscope.diagram.getByText(/^docker pull .*·/).click()
  await page.setViewportSize({ width: 390, height: 664 })
  const lit = page.locator('[data-machines] [data-changed]')
  await expect(lit).toContainText(['TASK_STAGING', 'pull ends'])
  await expect(lit.filter({ hasText: 'pull ends' })).toBeInViewport({ ratio: 0.95 })
})
