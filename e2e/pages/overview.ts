/** Page object of the Overview and the short form. */
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import { expect, type Locator } from '@playwright/test'
import type { Mesoscope } from './mesoscope.ts'
import { written } from './words.ts'

export class Overview {
  readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  word(key: keyof TextsOf<'overview'>): string {
    return written(this.mesoscope.lang, TEXTS[this.mesoscope.lang].overview[key], {})
  }

  formWord(key: keyof TextsOf<'newApp'>): string {
    return written(this.mesoscope.lang, TEXTS[this.mesoscope.lang].newApp[key], {})
  }

  /** Opens an address in a browser that has never chosen a view. */
  async open(address = '#/s/playground?v=1'): Promise<void> {
    await this.mesoscope.page.goto(`/${address}`)
    await this.mesoscope.ready()
    await expect(this.region).toHaveAttribute('aria-busy', 'false')
  }

  get region(): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.word('title'), exact: true })
  }

  get chapters(): Locator {
    return this.mesoscope.page.getByRole('list', { name: this.word('chapters') }).locator('[aria-expanded]')
  }

  get rows(): Locator {
    return this.region.getByRole('group').getByRole('button')
  }

  get caption(): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.word('caption') })
  }

  get form(): Locator {
    const name = this.formWord('title')
    return this.mesoscope.page.getByRole('region', { name }).or(this.mesoscope.page.getByRole('dialog', { name }))
  }

  field(name: 'name' | 'image' | 'cpus' | 'mem' | 'instances'): Locator {
    return this.form.getByRole('textbox', { name: this.formWord(name) })
  }

  formButton(key: keyof TextsOf<'newApp'>): Locator {
    return this.form.getByRole('button', { name: this.formWord(key), exact: true })
  }

  /** Waits until the run has paused by itself at the outcome of an action. */
  async paused(): Promise<void> {
    await expect(this.caption.locator('[data-paused]')).toBeAttached({ timeout: 50_000 })
  }

  /** Skips to the result of the action that is playing, or is about to. */
  async skipToResult(): Promise<void> {
    const skip = this.mesoscope.page.getByRole('button', { name: this.word('narration.skip') })
    const isPaused = async (): Promise<boolean> => {
      // The button goes when playback arrives by itself, so a click must not wait for it.
      await skip.evaluateAll(([button]: HTMLElement[]) => button?.click())
      return (await this.caption.locator('[data-paused]').count()) > 0
    }
    await expect.poll(isPaused, { timeout: 50_000, intervals: [100] }).toBe(true)
  }

  /** Opens the short form, unless it stands in the left column. */
  async openForm(): Promise<void> {
    const opener = this.mesoscope.button('act.app').or(this.mesoscope.button('act.newApp'))
    await expect(this.form.or(opener).first()).toBeVisible()
    if (!(await this.form.isVisible())) await opener.first().click()
  }

  /** The button of one of the caption's experiments. */
  experiment(name: string): Locator {
    return this.caption.getByRole('group').getByRole('button', { name })
  }

  /** Fills in an example, submits it and skips to its result. Later actions play quickly. */
  async example(name: 'plain' | 'docker' | 'big' | 'crash'): Promise<void> {
    await this.mesoscope.setSpeed('16×')
    await this.openForm()
    await this.formButton(`example.${name}`).click()
    await this.formButton('submit').click()
    await this.skipToResult()
  }
}
