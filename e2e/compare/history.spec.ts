import { actionsIn, addEntry, causeOutage, entryIn, whatIfIn } from '../pages/history.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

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
  await page.getByRole('navigation', { name: 'Your recent runs' }).getByRole('link').first().click()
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
