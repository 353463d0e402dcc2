/** Page object of “Now you decide”. Elements are found by role and name. */
import { expect, type Locator, type Page } from '@playwright/test'
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { Params, TextsOf } from '#content/locales/words.ts'
import { Opening } from './opening.ts'
import { written } from './words.ts'

type Key = keyof TextsOf<'decide'>

export class Deciding {
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  word(key: Key, params: Params = {}): string {
    return written('en', TEXTS.en.decide[key], params)
  }

  /** Opens it with the button at the end of the story. */
  async open(): Promise<void> {
    const opening = new Opening(this.page)
    await opening.open('#/story/end')
    await this.page.getByRole('button', { name: opening.word('door.decide') }).click()
    await expect(this.title('scheduler.title')).toBeVisible({ timeout: 30_000 })
  }

  title(key: Key): Locator {
    return this.page.getByRole('heading', { name: this.word(key), exact: true })
  }

  button(key: Key, params: Params = {}): Locator {
    return this.page.getByRole('button', { name: this.word(key, params), exact: true })
  }

  /** The block of an app on the shelf. */
  app(id: string): Locator {
    return this.page.getByRole('button', { name: new RegExp(`^${id} `) })
  }

  get offer(): Locator {
    return this.page.getByRole('figure')
  }
}
