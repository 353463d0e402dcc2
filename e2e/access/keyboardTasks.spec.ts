import { TEXTS } from '#content/locales/allLanguages.ts'
import { Keyboard, type Stop } from '../pages/keyboard.ts'
import { LessonEditor } from '../pages/lessonEditor.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ prefersDetails: true, contextOptions: { reducedMotion: 'reduce' } })

async function opened(mesoscope: Mesoscope, step = 5): Promise<Keyboard> {
  await mesoscope.open()
  await mesoscope.goto(await mesoscope.find({ type: 'sent', step }))
  await mesoscope.drawn()
  return new Keyboard(mesoscope.page)
}

test.describe('by keyboard alone', () => {
  test('every tab stop is visible and has a focus ring, area by area, and the last leads to the first', async ({
    mesoscope,
    page,
  }) => {
    const keyboard = await opened(mesoscope)
    await mesoscope.button('scenario.menu', { title: 'First app: the 12 steps' }).focus()
    const first = await keyboard.stop()
    const stops: Stop[] = [first]
    for (let i = 0; i < 120; i += 1) {
      await keyboard.press('Tab')
      const onPage = await page.evaluate(() => document.activeElement !== document.body)
      if (!onPage) break
      stops.push(await keyboard.stop())
    }
    expect(stops.length).toBeGreaterThan(20)
    expect(stops.filter(({ isMarked }) => !isMarked).map(({ name }) => name)).toEqual([])
    expect(stops.filter(({ isInView }) => !isInView).map(({ name }) => name)).toEqual([])
    // Tab never returns to an area that it has left.
    const areas = stops.map(({ area }) => area).filter((area, i, all) => area !== all[i - 1])
    expect(areas).toEqual([...new Set(areas)])
  })

  test('a fault is injected, and the resulting branch is closed again', async ({ mesoscope, page }) => {
    const keyboard = await opened(mesoscope)
    await keyboard.press('End')
    await keyboard.press('Shift+ArrowLeft')
    await keyboard.use(page.getByRole('button', { name: TEXTS.en.lab.break, exact: true }))
    await keyboard.choose(mesoscope.menuItem(mesoscope.word('act.crash')))
    await keyboard.choose(mesoscope.menuItem(/^Crash agent-1’s process/))
    await expect(mesoscope.notices).toContainText(
      mesoscope.word('notice.branched', { name: 'Crash agent-1’s process' }),
    )
    await keyboard.keepsFocus()
    await keyboard.use(page.getByRole('button', { name: 'Branch: Crash agent-1’s process, 2 in total' }))
    await keyboard.choose(page.getByRole('menuitemradio', { name: mesoscope.word('branch.main') }))
    await expect(page.getByRole('button', { name: 'Branch: main, 2 in total' })).toBeFocused()
  })

  test('a message is lost through its menu', async ({ mesoscope, page }) => {
    const keyboard = await opened(mesoscope)
    // The newest complete row is the allocation round; the offer below it is in flight.
    await keyboard.press('k')
    await keyboard.press('j')
    await keyboard.press('x')
    await expect(page.getByRole('menu')).toBeVisible()
    await keyboard.press('Escape')
    await expect(page.getByRole('menu')).toBeHidden()
    await keyboard.keepsFocus()
    await keyboard.press('x')
    await keyboard.choose(page.getByRole('menuitem', { name: /^Drop/ }).first())
    await keyboard.keepsFocus()
    await expect.poll(async () => JSON.stringify((await mesoscope.state()).scenario)).toContain('loseNext')
  })

  test('an app is scaled, and the reason for its waiting is shown', async ({ mesoscope, page }) => {
    const keyboard = await opened(mesoscope)
    await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'deployment_success' }))
    await keyboard.use(page.getByRole('button', { name: mesoscope.word('apps.menu', { name: '/my-app' }) }))
    await keyboard.choose(mesoscope.menuItem(mesoscope.word('apps.scale')))
    await expect(mesoscope.dialog.getByRole('spinbutton')).toBeFocused()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.type('2')
    await keyboard.press('Enter')
    await expect(mesoscope.dialog).toBeHidden()
    await keyboard.keepsFocus()
    await mesoscope.computed()
    await keyboard.press('End')
    await keyboard.press('u')
    await expect(mesoscope.dialog).toContainText(TEXTS.en.why.waits.replace('{name}', '/my-app'))
  })

  test('the same run is shown as transcript, state chart and decisions', async ({ mesoscope, page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    const keyboard = await opened(mesoscope)
    await keyboard.press('T')
    const views = page.getByRole('region', { name: mesoscope.word('beside.title') })
    await keyboard.use(views.getByRole('button', { name: mesoscope.word('transcript.copy.mermaid') }))
    await expect(mesoscope.button('share.copied')).toBeVisible()
    expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^sequenceDiagram\n/)
    await keyboard.tabTo(views.getByRole('tab', { selected: true }), 'Shift+Tab')
    await keyboard.press('ArrowRight')
    await keyboard.tabTo(views.getByRole('toolbar').locator('[tabindex="0"]'))
    await keyboard.press('ArrowDown')
    await keyboard.press('Enter')
    await expect(views.getByRole('figure')).toBeVisible()
    await keyboard.tabTo(mesoscope.button('beside.close'), 'Shift+Tab')
    await keyboard.press('Enter')
    await expect(views).toBeHidden()
    await keyboard.keepsFocus()
  })

  test('a lesson is written, reordered and printed', async ({ mesoscope }) => {
    const keyboard = await opened(mesoscope)
    const editor = new LessonEditor(mesoscope)
    await keyboard.use(mesoscope.button('top.share'))
    await keyboard.use(mesoscope.shareMore)
    await keyboard.use(mesoscope.button('command.storyboard'))
    await keyboard.use(editor.add)
    await expect(editor.field('part.text')).toBeFocused()
    await keyboard.tabTo(editor.subject)
    await keyboard.press('ArrowDown')
    await expect(editor.subject).toHaveValue(/^row/)
    await keyboard.tabTo(editor.add)
    await keyboard.press('ArrowRight')
    await keyboard.press('Shift+A')
    await expect(editor.parts).toHaveCount(2)
    await expect(editor.field('part.text')).toBeFocused()
    await keyboard.tabTo(editor.button('part.up', 2), 'Shift+Tab')
    await keyboard.press('Enter')
    await expect(editor.parts.first()).toBeFocused()
    await keyboard.use(editor.button('share'))
    await keyboard.use(mesoscope.button('command.handout'))
    await expect(mesoscope.dialog.getByRole('article')).toBeVisible()
    await keyboard.press('Escape')
    await expect(mesoscope.dialog).toHaveCount(0)
    await keyboard.keepsFocus()
  })

  test('a link is copied, a scenario is edited, an incident is opened', async ({ mesoscope, page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    const keyboard = await opened(mesoscope)
    await keyboard.press('y')
    await expect(mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('share.runTitle') })).toBeFocused()
    await keyboard.use(mesoscope.button('share.copy'))
    expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('#/s/first-app')
    await keyboard.press('Escape')
    await keyboard.keepsFocus()
    await mesoscope.run('command.editor')
    const editor = page.getByRole('dialog', { name: mesoscope.word('editor.title') })
    await keyboard.use(editor.getByRole('button', { name: mesoscope.word('editor.addAgent') }))
    await expect.poll(async () => JSON.stringify((await mesoscope.state()).scenario)).toContain('"agent-b"')
    await keyboard.press('Escape')
    await expect(editor).toBeHidden()
    await mesoscope.run('command.gallery')
    await keyboard.use(mesoscope.dialog.getByRole('button', { name: /^1\. / }))
    await expect(mesoscope.dialog).toHaveCount(0)
    await keyboard.keepsFocus()
  })

  test('the JSON editor lets Tab move on to the page, dialogs restore the focus, and settings are applied', async ({
    mesoscope,
    page,
  }) => {
    const keyboard = await opened(mesoscope)
    const learn = mesoscope.button('top.learn')
    await keyboard.tabTo(learn)
    await mesoscope.run('command.editor')
    await keyboard.tabTo(page.getByRole('radio', { name: mesoscope.word('editor.form') }))
    await keyboard.press('ArrowRight')
    const text = page.getByRole('textbox', { name: mesoscope.word('editor.label') })
    await keyboard.tabTo(text)
    await keyboard.press('Tab')
    await expect(mesoscope.diagram).toBeFocused()
    await keyboard.tabTo(text)
    await keyboard.press('Escape')
    await keyboard.use(learn)
    await expect(mesoscope.dialog).toBeVisible()
    await keyboard.press('Escape')
    await expect(learn).toBeFocused()
    await mesoscope.run('command.gallery')
    await expect(mesoscope.dialog.getByRole('button', { name: /^1\. / })).toBeFocused()
    await keyboard.press('Escape')
    await expect(learn).toBeFocused()

    await mesoscope.run('command.settings')
    await expect(mesoscope.dialog.getByRole('radio', { name: 'English' })).toBeFocused()
    await keyboard.press('Tab')
    await keyboard.press('ArrowRight')
    await keyboard.press('ArrowRight')
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    await keyboard.press('Escape')
    await keyboard.keepsFocus()
  })
})
