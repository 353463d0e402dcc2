/** Page object for changing the arrival of a message. */
import type { Locator } from '@playwright/test'
import { DELIVERY_TEXTS } from '#content/locales/features/delivery.ts'
import type { Mesoscope } from './mesoscope.ts'
import { written } from './words.ts'

type Key = keyof (typeof DELIVERY_TEXTS)['en']

export class DeliveryPage {
  readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  word(key: Key, params: Readonly<Record<string, string | number>> = {}): string {
    return written(this.mesoscope.lang, DELIVERY_TEXTS[this.mesoscope.lang][key], params)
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
