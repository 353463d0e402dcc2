/** Page object of the lesson editor, and of the card in which a lesson plays. */
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import { expect, type Locator } from '@playwright/test'
import { readFile } from 'node:fs/promises'
import type { Mesoscope } from './mesoscope.ts'
import { written } from './words.ts'

type Word = keyof TextsOf<'lessonEditor'>
type Params = Readonly<Record<string, string | number>>

export class LessonEditor {
  private readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  word(key: Word, params: Params = {}): string {
    return written(this.mesoscope.lang, TEXTS[this.mesoscope.lang].lessonEditor[key], params)
  }

  get region(): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.word('name'), exact: true })
  }

  get player(): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.mesoscope.word('lesson.title'), exact: true })
  }

  /** The buttons that open the parts. */
  get parts(): Locator {
    return this.region.getByRole('list', { name: this.word('parts') }).locator('[data-part]')
  }

  get add(): Locator {
    return this.region.locator('[name=addPart]')
  }

  button(key: Word, n = 0): Locator {
    return this.mesoscope.page.getByRole('button', { name: this.word(key, { n }), exact: true })
  }

  field(key: Word, n = 0): Locator {
    return this.region.getByRole('textbox', { name: this.word(key, { n }), exact: true })
  }

  get subject(): Locator {
    return this.region.getByRole('combobox', { name: this.word('subject') })
  }

  tab(key: 'tab.lesson' | 'tab.run'): Locator {
    return this.region.getByRole('tab', { name: this.word(key), exact: true })
  }

  /** Opens the editor from the Share dialog. */
  async open(): Promise<void> {
    await this.mesoscope.button('top.share').click()
    await this.mesoscope.shareMore.click()
    await this.mesoscope.button('command.storyboard').click()
    await expect(this.region).toBeVisible()
  }

  /** Adds a part at the cursor, and types its text where the focus is. */
  async addPart(text: string): Promise<void> {
    await this.add.click()
    await expect(this.field('part.text')).toHaveValue('')
    await expect(this.field('part.text')).toBeFocused()
    await this.mesoscope.page.keyboard.insertText(text)
  }

  /** Presses Pick beside the open part's last subject, so that the next click on the page replaces it. */
  async startPicking(): Promise<void> {
    await this.button('subject.pick').last().click()
    await expect(this.button('subject.cancel')).toBeVisible()
  }

  /** The link in the open dialog. */
  async link(): Promise<string> {
    const field = this.mesoscope.dialog.getByRole('textbox', { name: new RegExp(`^${this.word('share.link')}`) })
    await expect(field).toHaveValue(/&l=/)
    return field.inputValue()
  }

  /** Presses a button of the open dialog and returns the file that it saves. */
  async saved(key: 'saveFile' | 'svg' | 'png'): Promise<Buffer> {
    const waiting = this.mesoscope.page.waitForEvent('download')
    await this.button(key).click()
    return readFile(await (await waiting).path())
  }

  async next(): Promise<void> {
    await this.player.getByRole('button', { name: this.mesoscope.word('narration.next'), exact: true }).click()
  }
}
