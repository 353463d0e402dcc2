import { Overview } from '../pages/overview.ts'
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

/** Submits /web, powers off its host, and goes back to before that. */
async function backBeforePowerOff(overview: Overview): Promise<void> {
  const { mesoscope } = overview
  await overview.open()
  await overview.example('plain')
  const { record } = await mesoscope.state()
  await overview.experiment('Power off agent-1').click()
  await expect(overview.experiment('Power off agent-1')).toBeHidden()
  await overview.skipToResult()
  await expect(overview.caption).toContainText('was down')
  await mesoscope.goto(record)
}

test('an action in the past replaces the later one, which can be kept by keyboard after a reload', async ({
  mesoscope,
  page,
}) => {
  test.setTimeout(120_000)
  const overview = new Overview(mesoscope)
  const documentText = async () => JSON.stringify((await mesoscope.state()).scenario)
  await backBeforePowerOff(overview)
  await page.getByRole('button', { name: 'Add', exact: true }).press('Enter')
  await mesoscope.menuItem('Add agent').press('Enter')
  const note = page.locator('[data-left-out]')
  await expect(note).toContainText(/leaves out “Power off agent-1” at \d+\ss/, { timeout: 50_000 })
  expect(await documentText()).not.toContain('powerOff')
  await mesoscope.kept('leftOut')
  await page.reload()
  await mesoscope.ready()
  await mesoscope.setSpeed('16×')
  await note.getByRole('button', { name: 'Keep my later action' }).press('Enter')
  await expect(overview.caption).toContainText('was down', { timeout: 50_000 })
  await expect(note).toHaveCount(0)
  expect(await documentText()).toMatch(/addAgent.*powerOff/)
  await page.keyboard.press('ControlOrMeta+z')
  await expect(note).toBeVisible()
  expect(await documentText()).not.toContain('powerOff')
})

test('a weight that comes too late is replayed from the start in three clicks', async ({ mesoscope, page }) => {
  const overview = new Overview(mesoscope)
  await overview.open('#/s/fair-shares?v=1')
  await mesoscope.setSpeed('16×')
  await overview.caption.getByRole('button', { name: 'Watch' }).click()
  await overview.skipToResult()
  for (const weight of [2, 3]) {
    await page.getByRole('button', { name: 'Increase: Weight of analytics' }).click()
    await expect(overview.caption).toContainText(`weight to ${weight}`)
    await expect(overview.caption).toContainText('The new weight changes nothing')
  }
  await overview.experiment('Replay with this weight from the start').click()
  await expect(overview.caption).toContainText(/4\stasks for analytics, 1 for builds.*The weights won analytics/)
  await expect(overview.caption).toContainText(/weight 1.*analytics 3/)
})
