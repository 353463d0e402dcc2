import type { Locator, Page } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { Keyboard } from '../pages/keyboard.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

type Input = 'mouse' | 'keyboard' | 'phone'

/** The same steps with each kind of input. */
function userOf(page: Page, input: Input) {
  const keyboard = new Keyboard(page)
  const mesoscope = new Mesoscope(page)
  const editor = page.locator('[data-agent-editor]')
  const press = (target: Locator) =>
    input === 'keyboard' ? keyboard.use(target) : input === 'phone' ? target.tap() : target.click()
  const showTab = async (name: string) => {
    if (input !== 'phone') return
    await mesoscope.openSheet()
    await page.getByRole('tab', { name, exact: true }).tap()
  }
  return {
    editor,
    press,
    showTab,
    choose: (name: RegExp) =>
      input === 'keyboard' ? keyboard.choose(mesoscope.menuItem(name)) : press(mesoscope.menuItem(name)),
    async openAgent(id: string) {
      await showTab('Cluster')
      const picture = page.getByRole('region', { name: 'Cluster', exact: true })
      const card = picture.locator(`[data-agent="${id}"][role=button]`)
      if (input === 'keyboard') {
        await keyboard.tabTo(picture.locator('svg [tabindex="0"]'))
        await keyboard.choose(card)
      } else await card[input === 'phone' ? 'tap' : 'click']({ position: { x: 24, y: 14 } })
      await expect(editor).toHaveAttribute('data-agent-editor', id)
      for (const part of [card, editor.getByRole('button', { name: 'Power off' })])
        await expect(part).toBeInViewport({ ratio: 0.9 })
    },
    async step(area: Locator, name: string, by: number) {
      const field = area.getByRole('textbox', { name, exact: true })
      if (input === 'keyboard') await keyboard.tabTo(field)
      for (let n = 0; n < Math.abs(by); n += 1)
        if (input === 'keyboard') await keyboard.press(by > 0 ? 'ArrowUp' : 'ArrowDown')
        else await press(field.locator('..').getByText(by > 0 ? '+' : '−'))
    },
    async type(field: Locator, text: string) {
      await press(field)
      await page.keyboard.type(`${text}\n`)
    },
  }
}

for (const input of ['mouse', 'keyboard', 'phone'] as const)
  test.describe(`${input}${nightlyIf(input === 'mouse')}`, () => {
    test.use({
      viewport: input === 'phone' ? PHONE : LAPTOP,
      hasTouch: input === 'phone',
      contextOptions: { reducedMotion: 'reduce' },
    })

    test('a cluster is built, changed, undone and shared without JSON', async ({ page, mesoscope, browser }) => {
      test.slow()
      page.setDefaultTimeout(20_000)
      const user = userOf(page, input)
      const button = (name: string) => page.getByRole('button', { name, exact: true })
      const scenario = async () => (await mesoscope.state()).scenario
      const shared = new Map<string, unknown>()
      const share = async () => {
        await expect.poll(async () => (await mesoscope.state()).playing, { timeout: 90_000 }).toBe(false)
        // A link does not depend on the kind of input.
        if (input === 'phone' && shared.size > 0) return
        await user.press(page.getByRole('banner').getByRole('button', { name: 'Share' }))
        const link = mesoscope.dialog.getByRole('textbox', { name: mesoscope.word('share.link') })
        await expect(link).toHaveValue(/#/)
        shared.set(await link.inputValue(), await scenario())
        await user.press(mesoscope.button('dialog.close'))
      }
      await mesoscope.open('#/s/playground?v=1')
      const original = await scenario()
      await mesoscope.setSpeed('16×')
      for (const [id, by, rack] of [
        ['agent-1', -2, 'a'],
        ['agent-2', 0, 'a'],
        ['agent-3', 4, 'b'],
      ] as const) {
        await user.openAgent(id)
        await user.step(user.editor, 'CPUs', by)
        await user.type(user.editor.getByLabel('Attributes'), `rack:${rack}`)
      }
      const sized = (cpus: number, rack: string) => ({
        resources: expect.stringContaining(`cpus:${cpus};`),
        attributes: { rack },
      })
      expect(await scenario()).toMatchObject({
        agents: [{ count: 3, overrides: { 1: sized(2, 'a'), 2: { attributes: { rack: 'a' } }, 3: sized(8, 'b') } }],
      })
      // Only the card's panel: on a phone its raised sheet hides `main`, which axe reports for the page.
      expect(await violationsOf(axeOn(page).include('aside:has([data-agent-editor])'))).toEqual([])
      await user.press(user.editor.getByRole('button', { name: 'Clear the selection' }))
      await share()

      if (input === 'phone') await user.press(button('App'))
      await user.step(page.locator('form'), 'CPUs', 8)
      await user.step(page.locator('form'), 'Instances', -2)
      await user.press(page.locator('form [type=submit]'))
      await expect(mesoscope.caption).toContainText('/web is waiting', { timeout: 60_000 })
      await share()

      const { at } = await mesoscope.state()
      await user.openAgent('agent-3')
      await user.step(user.editor, 'CPUs', 1)
      await expect(page.locator('[data-edit-remark]')).toContainText('/web has 1 running instead of 0')
      expect((await mesoscope.state()).at).toBe(at)
      await user.press(user.editor.getByRole('button', { name: 'Clear the selection' }))
      await user.press(button('Watch it'))
      await expect(mesoscope.caption).toContainText('/web is running', { timeout: 60_000 })
      await share()

      if (input === 'mouse') await page.locator('[data-track=actions] [data-variant=action]').click({ force: true })
      else {
        await user.press(mesoscope.button('transport.more'))
        await user.choose(/^Actions/)
        await user.choose(/^Submit \/web/)
      }
      await user.step(mesoscope.dialog, 'At', -2)
      expect(await violationsOf(axeOn(page))).toEqual([])
      await user.press(button('Edit…'))
      await user.step(mesoscope.dialog, 'CPUs', -1)
      await user.press(button('Save'))
      expect(await scenario()).toMatchObject({ actions: [{ atMs: 8000, app: { id: '/web', cpus: 8 } }] })
      await share()

      await user.openAgent('agent-3')
      await user.press(button('Power off'))
      await expect(page.locator('[data-diagram]')).toContainText('agent-3 loses power')
      await share()

      for (let edits = 10; edits > 0; edits -= 1) {
        expect(await scenario()).not.toEqual(original)
        await user.press(input === 'phone' ? mesoscope.button('transport.more') : button('Undo'))
        if (input === 'phone') await user.choose(/^Undo/)
      }
      expect(await scenario()).toEqual(original)

      if (input === 'phone') return
      const reader = new Mesoscope(await browser.newPage())
      for (const [link, expected] of shared) {
        await reader.page.goto(link)
        await reader.ready()
        await expect.poll(async () => (await reader.state()).scenario).toEqual(expected)
      }
      await reader.page.close()
    })
  })
