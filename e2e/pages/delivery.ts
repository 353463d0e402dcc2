/** Page object for changing the arrival of a message. */
import type { Locator } from '@playwright/test'
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import type { Mesoscope } from './mesoscope.ts'
import { written } from './words.ts'

type Key = keyof TextsOf<'delivery'>

export class DeliveryPage {
  readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  word(key: Key, params: Readonly<Record<string, string | number>> = {}): string {
    return written(this.mesoscope.lang, TEXTS[this.mesoscope.lang].delivery[key], params)
  }

  get dialog(): Locator {
    return this.mesoscope.page.getByRole('dialog', { name: this.word('title') })
  }

  field(key: 'at' | 'delay'): Locator {
    return this.dialog.getByRole('textbox', { name: this.word(key) })
  }

  get send(): Locator {
    return this.dialog.getByRole('button', { name: this.word('do') })
  }

  /** The `deliverAt` actions of the scenario. */
  async requests(): Promise<readonly { readonly atMs: number; readonly deliverMs: number }[]> {
    const { scenario } = await this.mesoscope.state()
    const actions = typeof scenario === 'string' ? [] : (scenario.actions ?? [])
    return actions.flatMap((action) =>
      action.do === 'deliverAt' ? [{ atMs: action.atMs ?? 0, deliverMs: action.deliverMs }] : [],
    )
  }
}
