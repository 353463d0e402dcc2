import { Deciding } from '../pages/decide.ts'
import { Keyboard } from '../pages/keyboard.ts'
import { expect, test } from '../test.ts'

test('by mouse, with the same decisions as Marathon and Mesos: one app is dragged, another clicked', async ({
  page,
}) => {
  const deciding = new Deciding(page)
  await deciding.open()
  await expect(deciding.button('accept.empty')).toBeDisabled()
  await deciding.button('decline').click()
  await expect(deciding.title('differs.title')).toBeVisible()
  await deciding.button('tryAgain').click()
  await deciding.app('/report').dragTo(deciding.offer)
  await expect(deciding.app('/report')).toHaveAttribute('aria-pressed', 'true')
  await expect(deciding.app('/train')).toContainText(deciding.word('lack.cpus'))
  await deciding.app('/web').click()
  await deciding.button('accept', { apps: '/report and /web' }).click()
  await expect(deciding.title('agrees.title')).toBeVisible()
  await expect(page.getByText(deciding.word('later.running', { s: 10, apps: '/web and /report' }))).toBeVisible()
  await deciding.button('toAllocator').click()
  await deciding.button('ask', { framework: 'analytics' }).click()
  await expect(page.getByText(deciding.word('allocator.right', { framework: 'analytics' }))).toBeVisible()
  await expect(page.getByText(deciding.word('conclusion'))).toBeInViewport()
})

test('by keyboard, with different decisions: the run continues from the answer', async ({ page }) => {
  const deciding = new Deciding(page)
  const keyboard = new Keyboard(page)
  await deciding.open()
  await keyboard.use(deciding.app('/search'))
  await expect(page.getByRole('status').filter({ hasText: '/search' })).toContainText('2 CPUs, 5 GB')
  await keyboard.use(deciding.button('accept', { apps: '/search' }))
  await expect(deciding.title('differs.title')).toBeVisible()
  await expect(
    page.getByText(deciding.word('they.accepted', { framework: 'Marathon', apps: '/report and /web' })),
  ).toBeVisible()
  await expect(page.getByText(deciding.word('later.offeredAgain', { apps: '/web' }))).toBeVisible()
  await keyboard.use(deciding.button('toAllocator'))
  // With only /search, Marathon has a smaller share than analytics.
  await keyboard.use(deciding.button('ask', { framework: 'analytics' }))
  await expect(page.getByText(deciding.word('allocator.wrong', { framework: 'Marathon' }))).toBeVisible()
  await keyboard.use(deciding.button('weight', { framework: 'analytics', weight: 2 }))
  await expect(page.getByText(deciding.word('weight.done', { framework: 'analytics', weight: 2 }))).toBeVisible()
  await keyboard.use(deciding.button('seeRunInLab'))
  await expect(page.locator('[data-chapter]').first()).toBeVisible()
})

test('opens from Learn, keeps its address through a reload, and fits a laptop', async ({ mesoscope, page }) => {
  const deciding = new Deciding(page)
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto('/#/story/learn')
  await page.getByRole('button', { name: `Start: ${mesoscope.word('learn.decide')}`, exact: true }).click()
  await deciding.button('decline').click()
  await expect(page.getByText(deciding.word('later.revived'))).toBeVisible()
  await expect(page.getByText(deciding.word('master.hasAnswer'))).toBeInViewport({ ratio: 1 })
  await expect(page).toHaveURL(/#\/story\/decide$/)
  await page.reload()
  await expect(deciding.title('scheduler.title')).toBeVisible({ timeout: 30_000 })
  await expect(page.getByText(deciding.word('master.awaitsAnswer'))).toBeInViewport({ ratio: 1 })
  await expect(page).toHaveURL(/#\/story\/decide$/)
  await deciding.button('closeToLab').click()
  await expect(page).not.toHaveURL(/story/)
})
