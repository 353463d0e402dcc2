import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test.describe('actions', () => {
  test('before the end create a branch and keep the original @everywhere', async ({ mesoscope, submit }) => {
    await mesoscope.open()
    await mesoscope.computed()
    await mesoscope.more('command.toEnd')
    const { records } = await mesoscope.state()
    await mesoscope.page.keyboard.press('Shift+ArrowLeft')
    await submit.open()
    await submit.send()
    await expect(mesoscope.notices).toContainText(mesoscope.word('notice.branched', { name: 'Submit /hello' }))
    await mesoscope.page.getByRole('button', { name: /^Branch:/ }).click()
    await mesoscope.page.getByRole('menuitemradio', { name: mesoscope.word('branch.main') }).click()
    await mesoscope.more('command.toEnd')
    expect((await mesoscope.state()).records).toBe(records)
    expect((await mesoscope.state()).scenario).toBe('first-app')
  })

  test('create branches that can be renamed, switched and closed by keyboard and survive a reload', async ({
    mesoscope,
    page,
  }) => {
    await mesoscope.open()
    await mesoscope.more('command.toEnd')
    await mesoscope.page.keyboard.press('Shift+ArrowLeft')
    await mesoscope.breakIt('act.crash')
    await mesoscope.menuItem(/^Crash agent-1’s process/).click()
    const menu = page.getByRole('button', { name: /^Branch:/ })
    const open = async (): Promise<void> => {
      await menu.focus()
      await page.keyboard.press('Enter')
      await expect(page.getByRole('menuitemradio').first()).toBeVisible()
      // The menu handles keys only while it has the focus.
      await expect(page.locator('[role=menu]:focus, [role=menu] :focus')).toHaveCount(1)
    }
    const rename = async (name: string): Promise<void> => {
      await open()
      await mesoscope.menuItem(mesoscope.word('command.renameBranch')).focus()
      await page.keyboard.press('Enter')
      await mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('branch.name') }).fill(name)
      await page.keyboard.press('Enter')
      await expect(menu).toHaveAccessibleName(new RegExp(`^Branch: ${name}`))
    }
    await expect(page).toHaveURL(/x=/)
    await page.reload()
    await mesoscope.ready()
    await expect(menu).toHaveAccessibleName('Branch: Crash agent-1’s process, 2 in total')
    await rename('without agent')
    await open()
    await page.keyboard.press('ArrowUp')
    await page.keyboard.press('Enter')
    await expect(menu).toHaveAccessibleName('Branch: main, 2 in total')
    await rename('as it was')
    await expect(page).toHaveURL(/#/)
    await mesoscope.kept('as it was')
    await page.reload()
    await mesoscope.ready()
    await expect(menu).toHaveAccessibleName('Branch: as it was, 2 in total')
    await open()
    await expect(page.getByRole('menuitemradio', { name: /^without agent/ })).toBeVisible()
    await mesoscope.menuItem(mesoscope.word('command.closeBranch')).focus()
    await page.keyboard.press('Enter')
    await expect(menu).toHaveAccessibleName('Branch: without agent, 1 in total')
    await open()
    await expect(mesoscope.menuItem(mesoscope.word('command.closeBranch'))).toHaveCount(0)
  })
})

test.describe('branches by touch', () => {
  test.use({ viewport: PHONE, hasTouch: true })

  test('are switched by touch', async ({ mesoscope, page }) => {
    await mesoscope.open()
    const sent = await mesoscope.find({ type: 'sent', step: 4 })
    await mesoscope.goto((await mesoscope.state()).records - 1)
    await mesoscope.goto(sent)
    await page.keyboard.press('x')
    await mesoscope.menuItem(mesoscope.word('act.crash')).tap()
    await mesoscope.menuItem(/^Crash agent-1’s process/).tap()
    const menu = page.getByRole('button', { name: /^Branch:/ })
    await expect(menu).toHaveAccessibleName('Branch: Crash agent-1’s process, 2 in total, 2/2')
    await menu.tap()
    await page.getByRole('menuitemradio', { name: mesoscope.word('branch.main') }).tap()
    await expect(menu).toHaveAccessibleName('Branch: main, 2 in total, 1/2')
  })
})
