/** Page object of the cluster and DRF pictures. */
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { Params, TextsOf } from '#content/locales/words.ts'
import type { ColumnTab } from '#store/session/openPanels.ts'
import type { Locator } from '@playwright/test'
import type { Mesoscope } from './mesoscope.ts'
import { Overview } from './overview.ts'
import { written } from './words.ts'

type Key = keyof TextsOf<'cluster'> | keyof TextsOf<'drf'>

export class Cluster {
  readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  word(key: Key, params: Params = {}): string {
    const { lang } = this.mesoscope
    return written(lang, { ...TEXTS[lang].cluster, ...TEXTS[lang].drf }[key], params)
  }

  /** Opens a built-in scenario or a document in the Overview. */
  async open(scenario: string | object): Promise<void> {
    await new Overview(this.mesoscope).open(
      `#/s/${typeof scenario === 'string' ? scenario : 'playground'}?v=1&view=overview`,
    )
    if (typeof scenario !== 'string')
      await this.mesoscope.page.evaluate((document) => window.mesoscope.load(document), scenario)
  }

  /** Moves the cursor to the last record at or before a time, among the first `records`. */
  async seek(atMs: number, records = 4000): Promise<void> {
    await this.mesoscope.page.evaluate(
      async ([at, last]) => {
        const lines = (await window.mesoscope.lines(0, last)).trim().split('\n')
        await window.mesoscope.goto(lines.findLastIndex((line) => JSON.parse(line).at <= at))
      },
      [atMs, records] as const,
    )
  }

  async showTab(tab: ColumnTab): Promise<void> {
    await this.mesoscope.page.getByRole('tab', { name: this.mesoscope.word(`sheet.${tab}`) }).click()
  }

  section(title: Key): Locator {
    return this.mesoscope.page.getByRole('region', { name: this.word(title), exact: true })
  }

  get picture(): Locator {
    return this.section('title')
  }

  agent(id: string): Locator {
    return this.picture.locator(`[data-agent="${id}"]`).first()
  }

  get tasks(): Locator {
    return this.picture.locator('[data-task]')
  }

  button(key: Key): Locator {
    return this.mesoscope.page.getByRole('button', { name: this.word(key), exact: true })
  }

  /** Selects an entry of the menu Add. */
  async add(key: 'do.addAgent' | 'add' | 'editCluster'): Promise<void> {
    await this.button('addMenu').click()
    await this.mesoscope.page.getByRole('menuitem', { name: this.word(key), exact: true }).click()
  }

  controls(framework: string): Locator {
    return this.mesoscope.page
      .getByRole('group', { name: this.word('set.title', { name: framework }), exact: true })
      .last()
  }
}
