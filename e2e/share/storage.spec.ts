import { readFileSync } from 'node:fs'
import path from 'node:path'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { LessonEditor } from '../pages/lessonEditor.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Opening } from '../pages/opening.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

/** Storage of a browser after a user used the build of dd6b857. */
const PROFILE = path.join(import.meta.dirname, '../../src/store/persistence/released.fixture.json')
const RELEASED = JSON.parse(readFileSync(PROFILE, 'utf8')) as Readonly<Record<string, string>>

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const own = (title: string) => ({
  version: 1,
  title,
  agents: [{ id: 'node', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  untilMs: 20_000,
})

test('a run that is reloaded while it plays keeps its position', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/first-app?v=1')
  const step = await mesoscope.find({ type: 'sent', step: 9 })
  // The page is reloaded before the address bar contains the new position.
  await page.evaluate((n) => {
    void window.mesoscope.goto(n)
    location.reload()
  }, step)
  await page.waitForEvent('load')
  await mesoscope.ready()
  await expect.poll(async () => (await mesoscope.state()).record).toBe(step)
})

test.describe('unsubmitted text', () => {
  test('of the editor survives Escape, and a reload before the first write to the disk has ended', async ({
    mesoscope,
    page,
  }) => {
    await mesoscope.open()
    await page.evaluate(() => Object.assign(indexedDB, { open: () => ({}) }) && undefined)
    const editor = page.locator('.cm-content')
    await mesoscope.command('command.editor')
    await page.getByRole('radio', { name: mesoscope.word('editor.json') }).check()
    await editor.fill('HALF WRITTEN')
    await expect(mesoscope.dialog).not.toContainText(mesoscope.word('editor.good'))
    await page.keyboard.press('Escape')
    await expect(editor).toHaveCount(0)
    await page.reload()
    await mesoscope.ready()
    await mesoscope.command('command.editor')
    await expect(editor).toContainText('HALF WRITTEN')
  })

  test('of the submit form survives a click outside the dialog', async ({ mesoscope, submit, page }) => {
    await mesoscope.open()
    await submit.open()
    await submit.field('submit.id').fill('/left-behind')
    await page.mouse.click(5, 400)
    await submit.root.waitFor({ state: 'hidden' })
    await submit.open()
    await expect(submit.field('submit.id')).toHaveValue('/left-behind')
    await submit.send()
    await submit.open()
    await expect(submit.field('submit.id')).not.toHaveValue('/left-behind')

    // An invalid app stays in the form, whose first wrong field gets the focus.
    const id = submit.field('submit.id')
    await id.fill('My App')
    await submit.field('submit.cpus').press('Enter')
    await expect(id).toBeFocused()
    await expect(id).toHaveAccessibleDescription(/Use lowercase letters/)
  })

  test('of small forms is restored: a condition, a search', async ({ mesoscope, page }) => {
    await mesoscope.open()
    const forms = [
      { open: () => mesoscope.command('command.until'), field: 'until.above', text: '45' },
      { open: () => mesoscope.command('command.find'), field: null, text: '77' },
    ] as const
    const fieldOf = (name: (typeof forms)[number]['field']) =>
      name === null
        ? mesoscope.dialog.getByRole('textbox', { name: TEXTS.en.sweep.to, exact: true }).first()
        : mesoscope.dialog.getByLabel(mesoscope.word(name))
    for (const { open, field, text } of forms) {
      await open()
      if (field === 'until.above') await mesoscope.dialog.getByRole('combobox').first().selectOption('share')
      await fieldOf(field).fill(text)
      await page.keyboard.press('Escape')
      await expect(mesoscope.dialog).toHaveCount(0)
    }
    await page.reload()
    await mesoscope.ready()
    for (const { open, field, text } of forms) {
      await open()
      await expect(fieldOf(field)).toHaveValue(text)
      await page.keyboard.press('Escape')
      await expect(mesoscope.dialog).toHaveCount(0)
    }
  })
})

test.describe('a run', () => {
  test('is restored by Back and from the menu', async ({ mesoscope, submit, page }) => {
    await mesoscope.open()
    await submit.open()
    await submit.field('submit.id').fill('/mine')
    await submit.send()
    await expect(page).toHaveURL(/x=/)
    const choose = async (name: RegExp): Promise<void> => {
      await page.getByRole('button', { name: /^Scenario:/ }).click()
      await mesoscope.menuItem(name).first().click()
    }
    const scenario = async (): Promise<string> => JSON.stringify((await mesoscope.state()).scenario)
    await page.getByRole('button', { name: /^Scenario:/ }).click()
    await page.getByRole('menuitemradio').last().click()
    await expect.poll(scenario).not.toContain('/mine')
    await expect(page).not.toHaveURL(/x=/)
    await page.goBack()
    await expect.poll(scenario).toContain('/mine')
    await page.goForward()
    await expect.poll(scenario).not.toContain('/mine')
    await choose(/^(?!All recent)/)
    await expect.poll(scenario).toContain('/mine')
  })

  test('of a scenario too large for a link is restored after a reload, with its branches', async ({
    mesoscope,
    page,
  }) => {
    await mesoscope.open()
    await page.evaluate((scenario) => {
      const odd = (): string => Array.from(crypto.getRandomValues(new Uint32Array(24)), (n) => n.toString(36)).join('')
      // Redaction keeps constraints, so the redacted link is too large as well.
      const constraints = Array.from({ length: 840 }, () => ['hostname', 'UNLIKE', odd()])
      const app = { id: '/large', cmd: 'sleep 9', instances: 0, constraints }
      const actions = [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app }]
      return window.mesoscope.load({ ...scenario, actions })
    }, own('Large'))
    await expect(page).toHaveURL(/#\/kept\//)
    await mesoscope.goto((await mesoscope.state()).records - 1)
    await mesoscope.goto(10)
    await mesoscope.breakIt('act.crash')
    await mesoscope
      .menuItem(/^Crash/)
      .first()
      .click()
    const menu = page.getByRole('button', { name: /^Branch:.*2 in total/ })
    await expect(menu).toBeVisible()
    await mesoscope.kept('Crash')
    await page.reload()
    await mesoscope.ready()
    await expect(menu).toBeVisible()
    expect(JSON.stringify((await mesoscope.state()).scenario)).toContain('Large')
  })

  test('is reported as lost on closing the page if the browser denies storage', async ({ mesoscope, page }) => {
    await page.addInitScript(() => {
      Object.defineProperty(window, 'indexedDB', { get: () => undefined })
    })
    await mesoscope.open()
    await page.keyboard.press('m')
    await expect(mesoscope.notices).toContainText(mesoscope.word('notice.keep.refused'))
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('m')
    await expect(mesoscope.notices.getByRole('listitem')).toHaveCount(1)
  })
})

test('a browser with data of the released version opens with everything that the user created @smoke', async ({
  browser,
  baseURL,
}) => {
  // The page contains no English text although the browser prefers English: the user chose Chinese.
  const page = await browser.newPage({ baseURL: baseURL ?? '', locale: 'en-US', reducedMotion: 'reduce' })
  const mesoscope = new Mesoscope(page, 'zh')
  await page.addInitScript((kept) => {
    if (sessionStorage.getItem('written')) return
    sessionStorage.setItem('written', '1')
    for (const [key, text] of Object.entries(kept)) localStorage.setItem(key, text)
  }, RELEASED)
  await page.goto('/')
  await mesoscope.ready()
  await page.getByRole('button', { name: new Opening(page, 'zh').word('latestRun') }).click()
  await expect(new Overview(mesoscope).region).toBeVisible()
  await expect(page.locator('html[lang=zh-CN][data-theme=dark]')).toHaveCount(1)
  await page.getByRole('button', { name: /^分支/ }).click()
  await page.getByRole('menuitemradio', { name: /Crash Agent 1/ }).click()
  await expect.poll(async () => (await mesoscope.state()).record).toBe(170)
  await expect(page.getByText('After the crash').first()).toBeVisible()
  const editor = new LessonEditor(mesoscope)
  await editor.open()
  await editor.parts.click()
  const caption = editor.field('part.title')
  await expect(caption).toHaveValue('The agent is gone')
  const picture = editor.region.getByRole('img')
  await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBe(868)
  await caption.fill('Still here')
  await page.reload()
  await mesoscope.ready()
  await expect(caption).toHaveValue('Still here')
  await page.close()
})
