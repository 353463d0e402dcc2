/** Page object of the opening and the story. Elements are found by role and name, in both languages. */
import { expect, type Locator, type Page } from '@playwright/test'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { type Lang, type Params, type TextsOf } from '#content/locales/words.ts'
import { written } from './words.ts'

type Key = keyof TextsOf<'story'>

export class Opening {
  readonly page: Page
  readonly lang: Lang

  constructor(page: Page, lang: Lang = 'en') {
    this.page = page
    this.lang = lang
  }

  word(key: Key, params: Params = {}): string {
    return written(this.lang, TEXTS[this.lang].story[key], params)
  }

  async open(fragment = ''): Promise<void> {
    await this.page.goto(`/${fragment}`)
    await this.page.evaluate(() => window.mesoscope.ready)
  }

  button(key: Key): Locator {
    return this.page.getByRole('button', { name: this.word(key), exact: true })
  }

  link(key: Key): Locator {
    return this.page.getByRole('link', { name: this.word(key), exact: true })
  }

  get scene(): Locator {
    return this.page.getByRole('region', { name: this.word('scene') })
  }

  size(cpus: number): Locator {
    return this.scene.getByRole('radio', { name: String(cpus) })
  }

  get question(): Locator {
    return this.page.getByRole('heading', { level: 1, name: this.word('question').replaceAll('\n', ' ') })
  }

  get thought(): Locator {
    return this.page.getByRole('heading', { level: 1, name: this.word('thought').replaceAll('\n', ' ') })
  }

  /** Text that a screen reader announces for a step. */
  async hears(n: number): Promise<string> {
    const story = this.page.getByRole('region', { name: this.word('title') })
    const spoken = story.getByText(this.word('step', { n, count: 12 }))
    // The page reloads when the user returns from the lab.
    await expect(spoken).toBeAttached({ timeout: 20_000 })
    return (await spoken.locator('..').textContent()) ?? ''
  }
}
