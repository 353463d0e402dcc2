/** Page object of the storyboard strip and of the Share menu. */
import { expect, type Download, type Locator } from '@playwright/test'
import { readFile } from 'node:fs/promises'
import { STORYBOARD_TEXTS } from '#content/locales/features/storyboard.ts'
import type { Key } from './dictionary.ts'
import type { Mesoscope } from './mesoscope.ts'

type Word = keyof typeof STORYBOARD_TEXTS.en

export class Storyboard {
  private readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  /** A text of the strip; of plural texts the form for many. */
  word(key: Word, params: Readonly<Record<string, number>> = {}): string {
    const sentence: string | { readonly other: string } = STORYBOARD_TEXTS[this.mesoscope.lang][key]
    const text = typeof sentence === 'string' ? sentence : sentence.other
    return text.replace(/\{(\w+)\}/g, (_, name: string) => String(params[name]))
  }

  get strip(): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.word('title'), exact: true })
  }

  get captions(): Locator {
    return this.strip.getByRole('textbox')
  }

  caption(n: number): Locator {
    return this.strip.getByRole('textbox', { name: this.word('caption', { n }), exact: true })
  }

  button(key: Word, n = 0): Locator {
    return this.strip.getByRole('button', { name: this.word(key, { n }), exact: true })
  }

  /** Selects an entry of the Share menu. */
  async choose(key: Key): Promise<void> {
    await this.mesoscope.button('top.share').click()
    await this.mesoscope.menuItem(this.mesoscope.word(key)).click()
  }

  /** Saves the storyboard and returns the file's content. */
  async saved(as: 'svg' | 'png'): Promise<Buffer> {
    const waiting = this.mesoscope.page.waitForEvent('download')
    await this.button('more').click()
    await this.mesoscope.menuItem(this.word(as)).click()
    const download: Download = await waiting
    expect(download.suggestedFilename()).toMatch(new RegExp(`-storyboard\\.${as}$`))
    return readFile(await download.path())
  }
}
