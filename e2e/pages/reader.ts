/** Page object of the reader's page, which a link from Share and a saved web page open. */
import { expect, type Locator, type Page } from '@playwright/test'
import { withIntro } from '#model/link/intro.ts'
import type { LinkIntro } from '#model/link/types.ts'

export const WORDS = { title: 'What happened on Tuesday?', note: '<b>This</b> hit us twice.' }

export class Reader {
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  /** Opens a moment as if it had been shared with these words, and waits for the whole page. */
  async open(fragment: string, words: LinkIntro = WORDS): Promise<void> {
    await this.page.goto(`/${withIntro(fragment, words)}`)
    await this.complete()
  }

  /** The setup appears last. */
  async complete(): Promise<void> {
    await expect(this.page.locator('[data-shared-setup]')).toBeVisible({ timeout: 60_000 })
    await expect(this.page.locator('[data-reader] [aria-busy=true]')).toHaveCount(0, { timeout: 60_000 })
  }

  get title(): Locator {
    return this.page.locator('[data-reader] h1')
  }

  get note(): Locator {
    return this.page.locator('[data-shared-note]')
  }

  get answer(): Locator {
    return this.page.locator('[data-reader] section[data-caption]')
  }

  get headline(): Locator {
    return this.answer.locator('h2')
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true })
  }

  /** Edit a copy. */
  async openLab(): Promise<void> {
    await this.page.locator('[data-open-lab]').click()
    await expect(this.page.locator('[data-room]').first()).toBeVisible()
  }
}
