/** Page object of “Find me a run where…”. */
import type { Locator } from '@playwright/test'
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import type { Mesoscope } from './mesoscope.ts'
import { written } from './words.ts'

type Key = keyof TextsOf<'sweep'>

export class SweepDialog {
  private readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  say(key: Key, params: Readonly<Record<string, string | number>> = {}): string {
    return written(this.mesoscope.lang, TEXTS[this.mesoscope.lang].sweep[key], params)
  }

  get dialog(): Locator {
    return this.mesoscope.page.getByRole('dialog', { name: this.say('title') })
  }

  async open(): Promise<void> {
    await this.mesoscope.page.keyboard.press('R')
    await this.dialog.waitFor()
  }

  box(key: Key): Locator {
    return this.dialog.getByRole('textbox', { name: this.say(key), exact: true })
  }

  choice(key: Key): Locator {
    return this.dialog.getByRole('combobox', { name: this.say(key), exact: true })
  }

  button(key: Key, params: Readonly<Record<string, string | number>> = {}): Locator {
    return this.dialog.getByRole('button', { name: this.say(key, params), exact: true })
  }

  get hits(): Locator {
    return this.dialog.getByRole('region', { name: this.say('list') }).getByRole('listitem')
  }

  /** Presses Search and waits for the end of the search. */
  async search(): Promise<void> {
    await this.button('start').click()
    await this.button('start').waitFor({ timeout: 45_000 })
  }
}
