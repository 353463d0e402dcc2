/** Page object of the tour: its welcome card, the line that offers it, and its cards. */
import type { Locator } from '@playwright/test'
import { TOUR_TEXTS } from '#content/locales/features/tour.ts'
import type { Params } from '#content/locales/words.ts'
import { TOUR } from '#content/tour.ts'
import type { Mesoscope } from './mesoscope.ts'
import { written } from './words.ts'

export class TourPage {
  readonly mesoscope: Mesoscope
  readonly stops = TOUR.length

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  private word(key: keyof typeof TOUR_TEXTS.en, params?: Params): string {
    return written(this.mesoscope.lang, TOUR_TEXTS[this.mesoscope.lang][key], params)
  }

  private region(name: string): Locator {
    return this.mesoscope.page.getByRole('region', { name, exact: true })
  }

  get welcome(): Locator {
    return this.region(this.word('title.what'))
  }

  /** The card of the tour, or the line that offers it. */
  get card(): Locator {
    return this.region(this.word('name'))
  }

  button(key: keyof typeof TOUR_TEXTS.en): Locator {
    return this.mesoscope.page.getByRole('button', { name: this.word(key), exact: true })
  }

  get next(): Locator {
    return this.card.getByRole('button', { name: this.word('next'), exact: true })
  }

  heading(stop: number): Locator {
    return this.card.getByRole('heading', { name: this.word(`title.${TOUR[stop]}`), exact: true })
  }

  count(stop: number): Locator {
    return this.card.getByText(this.word('stop', { n: stop + 1, of: TOUR.length }))
  }
}
