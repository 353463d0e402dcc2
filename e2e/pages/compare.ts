/** Page object of the comparison. Elements are found by role and name, with the page's own texts. */
import type { Locator } from '@playwright/test'
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import type { Mesoscope } from './mesoscope.ts'
import { written } from './words.ts'

type Key = keyof TextsOf<'compare'>

export class ComparePage {
  readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  word(key: Key, params: Readonly<Record<string, string | number>> = {}): string {
    return written(this.mesoscope.lang, TEXTS[this.mesoscope.lang].compare[key], params)
  }

  get region(): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.word('title') })
  }

  /** One of the two runs, by the name of its branch. */
  side(side: 'left' | 'right', name: string): Locator {
    const runs = this.region.locator('[data-run]')
    return (side === 'left' ? runs.first() : runs.last()).getByRole('region', { name, exact: true })
  }

  get outcomes(): Locator {
    return this.region.locator('[data-caption]')
  }

  /** The sentence about the marked difference. */
  get difference(): Locator {
    return this.region.getByRole('region', { name: this.word('differences') }).getByRole('status')
  }

  /** The cluster or the selection of one side. */
  details(name: string): Locator {
    return this.region.getByRole('complementary', {
      name: this.word('details', { side: this.word('quoted', { name }) }),
    })
  }

  button(key: Key, params = {}): Locator {
    return this.region.getByRole('button', { name: this.word(key, params), exact: true })
  }
}
