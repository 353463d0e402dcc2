import { held } from '../pages/held.ts'
import { expect, test } from '../test.ts'

test.use({ prefersDetails: true, contextOptions: { reducedMotion: 'reduce' } })

test.describe('by keyboard alone', () => {
  test('steps, selects, follows causes, changes depth @everywhere', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await page.keyboard.press('ArrowRight')
    // Firefox ignores the request for reduced motion, and animates the step.
    await expect.poll(async () => (await mesoscope.state()).record).toBeGreaterThanOrEqual(0)
    await page.keyboard.press('Shift+ArrowRight')
    await page.keyboard.press('Shift+ArrowRight')
    await page.keyboard.press('j')
    await expect(page).toHaveURL(/sel=ev%?:?\d*|sel=ev/)
    await page.keyboard.press('P')
    expect((await mesoscope.state()).depth).toBe(2)
    await page.keyboard.press('p')
    expect((await mesoscope.state()).depth).toBe(1)
    await page.keyboard.press('Home')
    expect((await mesoscope.state()).record).toBe(-1)
    await page.keyboard.press('Space')
    expect((await mesoscope.state()).playing).toBe(true)
    await page.keyboard.press('Space')
    expect((await mesoscope.state()).playing).toBe(false)
  })

  test('goes to a lane by a sequence of two keys, branches, and copies the link', async ({
    mesoscope,
    page,
    context,
  }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    await mesoscope.open()
    await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'DECLINE' }))
    await page.keyboard.press('g')
    await page.keyboard.press('3')
    await expect(mesoscope.inspector).toContainText(mesoscope.word('message.declineOffer'))
    // The second key alone is another command, which hides a lane.
    await expect(page).not.toHaveURL(/hide=/)
    await page.keyboard.press('3')
    await expect(page).toHaveURL(/hide=/)
    await page.keyboard.press('3')
    await expect(page).not.toHaveURL(/hide=/)
    await page.keyboard.press('b')
    await expect(page.getByRole('button', { name: /^Branch: @ / })).toBeVisible()
    await page.keyboard.press('Y')
    await expect(mesoscope.notices).toContainText(mesoscope.word('notice.copied'))
    expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('#/s/first-app?v=1&at=')
  })

  test('submits an app', async ({ mesoscope, page, submit }) => {
    await mesoscope.open()
    await page.keyboard.press('n')
    await expect(submit.root).toBeVisible()
    await submit.field('submit.id').focus()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.type('/typed')
    await page.keyboard.press('Enter')
    await expect(submit.root).toBeHidden()
    expect(JSON.stringify((await mesoscope.state()).scenario)).toContain('/typed')
  })

  test('Esc cancels a dialog that is still loading', async ({ mesoscope, page, context }) => {
    const release = await held(context, '**/assets/Share*.js')
    await mesoscope.open()
    await page.keyboard.press('y')
    await expect(page.getByRole('status').filter({ hasText: mesoscope.word('dialog.loading') })).toBeVisible()
    await page.keyboard.press('Escape')
    release()
    await page.keyboard.press('?')
    await expect(mesoscope.dialog).toContainText(mesoscope.word('help.start.submit'))
  })

  test('single keys can be switched off and changed, and the setting is kept', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await page.keyboard.press('?')
    await page.getByRole('tab', { name: mesoscope.word('help.keys') }).click()
    await page
      .getByRole('button', { name: mesoscope.word('help.change', { name: mesoscope.word('command.deeper') }) })
      .click()
    await page.keyboard.press('9')
    await page.keyboard.press('Escape')
    await page.keyboard.press('9')
    expect((await mesoscope.state()).depth).toBe(2)
    await expect(page).toHaveURL(/depth=2/)
    await page.keyboard.press('?')
    await page.getByRole('tab', { name: mesoscope.word('help.keys') }).click()
    await page.getByRole('checkbox', { name: mesoscope.word('help.shortcuts') }).uncheck()
    await page.keyboard.press('Escape')
    await page.reload()
    await mesoscope.ready()
    await page.keyboard.press('p')
    expect((await mesoscope.state()).depth).toBe(2)
    await page.keyboard.press('ArrowRight')
    expect((await mesoscope.state()).record).toBeGreaterThanOrEqual(0)
  })

  test('goes to a match, also if Enter is pressed before the search has answered', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await page.keyboard.press('/')
    for (const [text, name] of [
      ['accept', 'message.acceptOffer'],
      ['kind:decline', 'message.declineOffer'],
    ] as const) {
      await page.getByRole('search').getByRole('searchbox').fill(text)
      await page.keyboard.press('Enter')
      await expect(mesoscope.inspector.getByRole('heading').first()).toContainText(mesoscope.word(name))
    }
    await page.getByRole('search').getByRole('searchbox').clear()
    await page.keyboard.type('accept')
    await expect(page.getByRole('search')).toContainText(/of [1-9]\d* message/)
    await page.keyboard.press('Enter')
    await expect(mesoscope.inspector).toContainText(mesoscope.word('message.acceptOffer'))
    await page.keyboard.press('Escape')
    await expect(page.getByRole('search')).toBeHidden()
  })
})

test('text typed while the palette is loading keeps a space at its end', async ({ mesoscope, page }) => {
  let release = (): void => undefined
  const typed = new Promise<void>((resolve) => (release = resolve))
  await page.route('**/Palette-*.js', (route) => typed.then(() => route.continue()))
  await mesoscope.open()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('whole ')
  release()
  await expect(page.getByRole('searchbox', { name: mesoscope.word('palette.label') })).toHaveValue('whole ')
})
