import type { Page } from '@playwright/test'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

const actionsIn = (page: Page) => page.evaluate(() => window.mesoscope.getState().scenario.actions ?? [])
const entryIn = (page: Page): Promise<number> => page.evaluate(() => history.state.index)
const whatIfIn = (page: Page) => page.locator('[data-what-if]').first()

/** Waits until the change has its history entry. */
async function addEntry(page: Page, change: () => Promise<void>): Promise<void> {
  const before = await entryIn(page)
  await change()
  await expect.poll(() => entryIn(page)).toBe(before + 1)
}

/** Submits an app, and powers off its host. */
async function causeOutage(mesoscope: Mesoscope): Promise<void> {
  const { page, caption } = mesoscope
  const overview = new Overview(mesoscope)
  await overview.open()
  await addEntry(page, () => page.locator('form [type=submit]').click())
  await overview.skipToResult()
  await addEntry(page, () => overview.experiment('Power off').click())
  await expect(overview.experiment('Power off agent-1')).toBeHidden()
  await overview.skipToResult()
  await expect(caption).toContainText('was down')
}

test('Back closes What if, a dialog and a presentation before it undoes an action, and the plain address continues the run', async ({
  mesoscope,
  page,
}) => {
  test.slow()
  await causeOutage(mesoscope)
  const [actions, entry] = [await actionsIn(page), await entryIn(page)]
  const views = [
    [whatIfIn(page), () => mesoscope.run('command.whatIf')],
    [mesoscope.dialog, () => mesoscope.button('top.share').click()],
    [page.locator('[data-presenting] > aside h1'), () => mesoscope.run('command.present')],
  ] as const
  for (const [view, open] of views) {
    await open()
    await expect(view).toBeAttached()
    await expect.poll(() => entryIn(page)).toBe(entry + 1)
    await page.evaluate(() => history.back())
    await expect(view).toHaveCount(0)
    await expect.poll(() => entryIn(page)).toBe(entry)
    await expect(mesoscope.caption).toContainText('was down')
    expect(await actionsIn(page)).toEqual(actions)
  }
  await page.goBack()
  await expect(mesoscope.notices).toContainText('Undid your last action.')
  await mesoscope.button('transport.redo').click()
  expect(await actionsIn(page)).toEqual(actions)

  await page.goto('about:blank')
  await page.goto('/')
  await mesoscope.ready()
  await page.getByRole('button', { name: 'Continue your latest run' }).click()
  await mesoscope.drawn()
  await expect.poll(() => actionsIn(page)).toEqual(actions)
  await expect(mesoscope.button('notice.latestRun.open')).toHaveCount(0)
})

test('on a direct link, Back closes a dialog, and Escape leaves no entry behind @everywhere', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open('#/s/first-app?v=1&at=200')
  const entry = await entryIn(page)
  for (const close of [() => page.evaluate(() => history.back()), () => page.keyboard.press('Escape')]) {
    await addEntry(page, () => mesoscope.button('top.share').click())
    await expect(mesoscope.dialog).toBeVisible()
    await close()
    await expect(mesoscope.dialog).toHaveCount(0)
    await expect.poll(() => entryIn(page)).toBe(entry)
    await expect(mesoscope.button('top.share')).toBeFocused()
  }
  expect(await mesoscope.state()).toMatchObject({ scenario: 'first-app', record: 200 })
})
