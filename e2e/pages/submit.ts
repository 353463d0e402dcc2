/** Page object of the dialog that submits an app. */
import type { Locator } from '@playwright/test'
import type { Mesoscope } from './mesoscope.ts'

export class SubmitDialog {
  readonly page: Mesoscope

  constructor(page: Mesoscope) {
    this.page = page
  }

  get root(): Locator {
    return this.page.page.getByRole('dialog', { name: this.page.word('submit.title') })
  }

  async open(): Promise<void> {
    await this.page.run('command.submit')
    await this.root.waitFor()
  }

  field(key: Parameters<Mesoscope['word']>[0]): Locator {
    return this.root.getByRole('textbox', { name: this.page.word(key), exact: true })
  }

  /** Types key by key: in Firefox, `fill` sets the value without an event that React notices. */
  async type(key: Parameters<Mesoscope['word']>[0], text: string): Promise<void> {
    await this.field(key).press('ControlOrMeta+a')
    await this.field(key).pressSequentially(text)
  }

  async send(): Promise<void> {
    await this.root.getByRole('button', { name: this.page.word('submit.do') }).click()
    await this.root.waitFor({ state: 'hidden' })
  }
}
