import type { Locator } from '@playwright/test'
import { Cluster } from '../pages/cluster.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const TITLE = /Waiting with half the cluster free/

function cardOf(mesoscope: Mesoscope): Locator {
  return mesoscope.page.getByRole('region', { name: mesoscope.word('lesson.title'), exact: true })
}

async function open(mesoscope: Mesoscope, id: string): Promise<Locator> {
  await mesoscope.page.goto(`/?lesson=${id}`)
  await mesoscope.ready()
  await expect(cardOf(mesoscope).getByRole('status')).toHaveText(mesoscope.word('goal.open'))
  return cardOf(mesoscope)
}

test('a challenge is solved with the page’s controls, and stays marked in the list', async ({
  mesoscope,
  page,
  browser,
}) => {
  test.slow()
  await mesoscope.open()
  await mesoscope.run('command.gallery')
  await mesoscope.dialog.getByRole('button', { name: TITLE }).click()
  const card = cardOf(mesoscope)
  const status = card.getByRole('status')
  await expect(status).toHaveText(mesoscope.word('goal.open'))
  await expect(card.getByRole('listitem').first()).toContainText('Not met: Goal: /big has a healthy instance')
  await expect(card.getByRole('listitem').last()).toBeInViewport({ ratio: 1 })

  await mesoscope.apps.getByRole('button', { name: /Why/ }).click()
  await expect(mesoscope.dialog).toContainText(mesoscope.word('fixesHidden'))
  await page.keyboard.press('Escape')

  await new Cluster(mesoscope).add('do.addAgent')
  await expect(status).toHaveText(mesoscope.word('goal.ruleBroken'))
  await card.getByRole('button', { name: mesoscope.word('goal.undo') }).click()
  await expect(status).toHaveText(mesoscope.word('goal.open'))

  await page.locator('[data-app="/big"] [aria-haspopup=menu]').click()
  await mesoscope.menuItem(mesoscope.word('apps.edit')).click()
  await mesoscope.dialog.getByLabel(mesoscope.word('submit.cpus'), { exact: true }).fill('1')
  await mesoscope.dialog.getByRole('button', { name: mesoscope.word('submit.update') }).click()
  await expect(status).toHaveText(mesoscope.word('goal.solved'))
  await expect(card).toContainText('CPUs 2 → 1')
  await expect(page.locator('[data-app="/big"]')).toContainText('1 of 1 running')

  // Another user sees the link's solution judged, but has not solved anything.
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await card.getByRole('button', { name: mesoscope.word('goal.copy') }).click()
  const copied = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(copied).toContain('lesson=half-the-cluster-free')
  const other = new Mesoscope(await browser.newPage({ locale: 'en-US', serviceWorkers: 'block' }))
  await other.page.goto(await copied())
  await other.ready()
  await expect(cardOf(other).getByRole('status')).toHaveText(other.word('goal.solved'))
  await other.run('command.gallery')
  await expect(other.dialog).toContainText(other.word('gallery.progress', { solved: 0, total: 17 }))
  await other.page.close()

  await page.reload()
  await mesoscope.ready()
  await expect(card).toBeVisible()
  await mesoscope.run('command.gallery')
  await expect(mesoscope.dialog.getByRole('button', { name: TITLE })).toContainText(mesoscope.word('gallery.solved'))
})

test('on a phone, help comes step by step, and the sample solution does not count', async ({ mesoscope, page }) => {
  await page.setViewportSize(PHONE)
  const card = await open(mesoscope, 'quota-is-a-limit')
  const press = (name: string) => card.getByRole('button', { name, exact: true }).click()
  await expect(page.locator('body')).not.toContainText(/limit|quota/i)
  expect((await card.boundingBox())?.height, 'the card leaves room for the run').toBeLessThan(PHONE.height / 3)
  await press(mesoscope.word('goal.hint', { n: 1, total: 2 }))
  await page.reload()
  await expect(card).toContainText('Which resource is missing')
  await press(mesoscope.word('goal.hint', { n: 2, total: 2 }))
  const chapter = page.locator('[data-chapter]').filter({ hasText: 'waiting:' })
  await expect(chapter).toContainText('can you find out why?')
  await press(mesoscope.word('goal.showCause'))
  await expect(chapter).toContainText('quota limit')
  await expect(card.getByText('Role dev is limited')).toBeInViewport()
  const lines = card.getByRole('listitem').and(page.locator('[data-met]'))
  await expect(lines).toHaveCount(1)
  await press(mesoscope.word('goal.rules', { count: 4 }))
  await expect(lines).toHaveCount(5)
  for (const line of await lines.all()) await expect(line).toBeInViewport({ ratio: 1 })
  await press(mesoscope.word('goal.watch'))
  await expect(card.getByRole('status')).toHaveText(mesoscope.word('goal.watched'))
  await expect(page.locator('[data-app="/web"]')).toContainText('4 of 4 running')

  await press(mesoscope.word('command.startAgain'))
  await expect(card.getByRole('status')).toHaveText(mesoscope.word('goal.open'))
  await expect(page.locator('[data-app="/web"]')).not.toContainText('4 of 4 running')
  await mesoscope.run('command.gallery')
  await expect(mesoscope.dialog).toContainText(mesoscope.word('gallery.progress', { solved: 0, total: 17 }))
})

test('a link that the scenario has cut is named only once the learner has looked, and is healed from the menu', async ({
  mesoscope,
}) => {
  const card = await open(mesoscope, 'never-ready')
  await expect(mesoscope.page.locator('body')).not.toContainText(/\bcut\b/i)
  await mesoscope.page.getByRole('button', { name: /Something happens/ }).click()
  await expect(mesoscope.page.getByText(/^The link between .* is cut/).first()).toBeInViewport()
  await mesoscope.page.locator('[data-command=break]').click()
  await mesoscope.menuItem(/^(Heal|Reconnect)/).click()
  await expect(card.getByRole('status')).toHaveText(mesoscope.word('goal.solved'))
})

test('opening a clue does not move the time of the fix', async ({ mesoscope, page }) => {
  const card = await open(mesoscope, 'early-revive')
  await page
    .getByRole('button', { name: /Something happens/ })
    .first()
    .click()
  await page.locator('[data-timeline] [aria-haspopup=menu][aria-label*=late]').click()
  await mesoscope.menuItem('late revives offers').click()
  await expect(card.getByRole('status')).toHaveText(mesoscope.word('goal.solved'))
  await expect(card).toContainText('late revives offers at 15 s')
  await page.setViewportSize(PHONE)
  const cardHeight = async () => (await card.boundingBox())?.height
  await expect.poll(cardHeight, 'the card leaves room for the result').toBeLessThan(PHONE.height * 0.43)
})

test('an embedded challenge can be started again after it was closed', async ({ mesoscope, page }) => {
  const card = await open(mesoscope, 'wrong-role&embed=1')
  await card.getByRole('button', { name: mesoscope.word('lesson.close') }).click()
  const link = page.getByRole('link', { name: 'Open the full page' })
  await expect(link).toHaveAttribute('href', /\?lesson=wrong-role(#|$)/)
  await page.getByRole('button', { name: 'Start the lesson again' }).click()
  await expect(card.getByRole('status')).toHaveText(mesoscope.word('goal.open'))
})

test('a revealed sample solution stays in view when the checklist grows', async ({ mesoscope, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' }) // Scrolling is then smooth.
  await page.setViewportSize(LAPTOP)
  const card = await open(mesoscope, 'quota-is-a-limit')
  for (const name of [/^Hint 1/, /^Hint 2/, 'Show cause', 'Watch solution'])
    await card.getByRole('button', { name }).click()
  await expect(card.getByRole('status')).toHaveText(mesoscope.word('goal.watched'))
  await expect(card.locator('[data-help]').last()).toBeInViewport({ ratio: 0.99 })
})

test('a wrong attempt plays to its outcome, and is named', async ({ mesoscope, page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' }) // Scrolling is then smooth.
  const card = await open(mesoscope, 'impossible-spread')
  await new Cluster(mesoscope).add('do.addAgent')
  await mesoscope.menuItem(/Rack b/).click()
  await expect(card.getByRole('status')).toHaveText('“Add agent-3” did not help')
  await expect(page.locator('[data-row]', { hasText: /declines agent-3/ })).toBeInViewport()
  await card.getByRole('button', { name: mesoscope.word('goal.undo') }).click()
  await expect(card.getByRole('status')).toHaveText(mesoscope.word('goal.open'))
})

test('a duplicate task is killed from the menu of its job, after an attempt that fails', async ({
  mesoscope,
  page,
}) => {
  const status = (await open(mesoscope, 'two-of-the-same')).getByRole('status')
  const menu = page.locator('[data-job="j1"] [aria-haspopup=menu]')
  await menu.click()
  await mesoscope.menuItem('jobs reconciles its tasks').click()
  await expect(status).toHaveText('“jobs reconciles its tasks” did not help')
  await menu.click()
  await mesoscope.menuItem('Kill task j1').click()
  await expect(status).toHaveText(mesoscope.word('goal.solved'))
})
