/** Collects what is broken on the screens that a test visits. */
import { expect, type Locator, type Page, test } from '@playwright/test'
import { PATIENCE } from '../slow.ts'
import { unreachableControls } from './controls.ts'
import { settled } from './settled.ts'
import { textProblems } from './texts.ts'
import { notWhole, silentScrollers } from './whole.ts'

export class ScreenCheck {
  private readonly page: Page
  private readonly problems: Record<string, readonly string[]> = {}
  private readonly wantsScrollSigns: boolean

  /** `wantsScrollSigns`: a box that scrolls without showing it counts as cut. */
  constructor(page: Page, { wantsScrollSigns = false } = {}) {
    this.page = page
    this.wantsScrollSigns = wantsScrollSigns
  }

  /** An open menu, dialog or search bar covers the page on purpose, so only that is checked. */
  private async front(): Promise<Locator> {
    for (const role of ['menu', 'dialog', 'search'] as const) {
      const open = this.page.getByRole(role)
      if ((await open.count()) > 0) return open.last()
    }
    return this.page.locator('body')
  }

  /** A notice covers the page on purpose, until it expires. */
  private dismissNotices(): Promise<void> {
    const buttons = this.page.locator('section[aria-live] > ul > li > button:last-child')
    return buttons.evaluateAll((all: HTMLElement[]) => all.forEach((button) => button.click()))
  }

  /**
   * Checks the screen as it is now. All elements of `whole` must be in view without scrolling. A panel may still be
   * loading on a slow machine: only a problem that stays counts.
   */
  async look(name: string, whole: readonly Locator[] = []): Promise<void> {
    await settled(this.page)
    await this.dismissNotices()
    for (const deadline = Date.now() + 3000 * PATIENCE; ; await settled(this.page)) {
      const scope = await this.front()
      const found = [
        ...(await textProblems(scope)),
        ...(await unreachableControls(scope)),
        ...(this.wantsScrollSigns ? await silentScrollers(scope) : []),
        ...(await Promise.all(whole.map(notWhole))).flat(),
      ]
      if (found.length === 0) return
      if (Date.now() < deadline) continue
      this.problems[name] = found
      await this.page.screenshot({ path: test.info().outputPath(`${name.replaceAll(/\W+/g, '-')}.png`) })
      return
    }
  }

  /** Opens each menu whose button is on the screen, and each of its submenus. */
  async lookAtMenus(name: string): Promise<void> {
    await this.look(name)
    const buttons = (await this.front()).locator('button[aria-haspopup=menu]').filter({ visible: true })
    const menu = this.page.getByRole('menu')
    for (const button of await buttons.all()) {
      const title = `${name}: menu ${(await button.getAttribute('aria-label')) ?? (await button.textContent())}`
      await button.click()
      await expect(this.page.locator('[role=menu][data-placed], [data-placed] > [role=menu]')).toBeVisible()
      await this.look(title)
      for (const submenu of await menu.locator('[aria-haspopup=menu]:not([aria-disabled])').all()) {
        const label = await submenu.textContent()
        await submenu.click()
        await this.look(`${title}: ${label}`)
        await this.page.keyboard.press('ArrowLeft')
      }
      await this.page.keyboard.press('Escape')
      await expect(menu).toHaveCount(0)
    }
  }

  expectNothingBroken(): void {
    expect(this.problems).toEqual({})
  }
}
