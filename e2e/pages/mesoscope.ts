/**
 * Page object of the lab. Elements are found by role and name, with the page's own texts, so that the same object works
 * in both languages.
 */
import { expect, type Locator, type Page } from '@playwright/test'
import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import { LESSONS } from '#features/lessons/content/lessons/index.ts'
import type { ActionName } from '#model/actions/actions.ts'
import type { PageState } from '#store/api/pageApi.ts'
import type { SidePanel } from '#store/session/sidePanels.ts'
import { type Key, sentenceOf } from './dictionary.ts'
import { written } from './words.ts'

type Lang = 'en' | 'zh'

export class Mesoscope {
  readonly page: Page
  readonly lang: Lang

  constructor(page: Page, lang: Lang = 'en') {
    this.page = page
    this.lang = lang
  }

  /** A text of the page's dictionary; of plural texts the form for many. */
  word(key: Key, params: Readonly<Record<string, string | number>> = {}): string {
    return written(this.lang, sentenceOf(this.lang, key), params)
  }

  /** Name of an action in lists and on the time axis. */
  actionName(name: ActionName): string {
    return this.word(`action.${name}`)
  }

  /** Label of an action in menus. */
  actionLabel(name: ActionName, params: Readonly<Record<string, string | number>>): string {
    return this.word(`actionLabel.${name}`, params)
  }

  /**
   * Opens the lab at a link's fragment, or else at the first example, and waits for its first records. A scenario that
   * starts to play is paused at its start. The opening and the Overview have their own page objects.
   */
  async open(fragment = '', search = ''): Promise<void> {
    const isDefault = fragment === '' && !/lesson|embed/.test(search)
    // A change of the fragment alone would not load the page again.
    if (isDefault && this.page.url() !== 'about:blank') await this.page.goto('about:blank')
    await this.page.goto(`/${search}${isDefault ? '#/s/first-app?v=1' : fragment}`)
    await this.ready()
    if ((await this.state()).playing && !search.includes('lesson')) await this.goto(-1)
    const lesson = await LESSONS.find(({ id }) => id === new URLSearchParams(search).get('lesson'))?.load()
    if (lesson?.view?.figure === 'overview') await expect(this.page.locator('[data-subject]').first()).toBeVisible()
    else await this.drawn()
  }

  /** Waits for the script and for the first records of the scenario. */
  async ready(): Promise<void> {
    // A page that is being reloaded has no script yet.
    await this.page.waitForFunction(() => 'mesoscope' in window)
    await this.page.evaluate(() => window.mesoscope.ready)
  }

  /** Waits until the diagram is drawn, at any depth. */
  async drawn(): Promise<void> {
    await expect(this.page.locator('[data-diagram]').first()).toHaveAttribute('aria-busy', 'false')
  }

  /** The run is computed to its end: the number of records stays. */
  async computed(): Promise<void> {
    await this.page.evaluate((last) => window.mesoscope.lines(last, last), Number.MAX_SAFE_INTEGER)
  }

  state(): Promise<PageState> {
    return this.page.evaluate(() => window.mesoscope.getState())
  }

  button(key: Key, params?: Readonly<Record<string, string | number>>): Locator {
    return this.page.getByRole('button', { name: this.word(key, params), exact: true })
  }

  /** The diagram at Messages, Inside or Wire. */
  get diagram(): Locator {
    return this.page.getByRole('region', { name: this.word('diagram.title') })
  }

  /** The drawn rows, at any depth. */
  get rows(): Locator {
    return this.page.locator('[data-diagram] [data-row]')
  }

  /** The row that shows a `sent` record. */
  rowOf(record: number): Locator {
    return this.page.locator(`[data-diagram] [data-records~="${record}"]`)
  }

  get scrubber(): Locator {
    return this.page.getByRole('slider', { name: this.word('transport.scrubber') })
  }

  get clock(): Locator {
    return this.page.getByRole('timer')
  }

  get dialog(): Locator {
    return this.page.getByRole('dialog')
  }

  get notices(): Locator {
    return this.page.getByRole('region', { name: this.word('notice.title') })
  }

  /** The heads of the tracks. */
  get apps(): Locator {
    return this.page.getByRole('region', { name: this.word('apps.title'), exact: true })
  }

  get inspector(): Locator {
    return this.page.getByRole('complementary', { name: this.word('inspector.title') })
  }

  /** A text of the lab's menus and panels. */
  labWord(key: keyof TextsOf<'lab'>): string {
    return String(TEXTS[this.lang].lab[key])
  }

  /** The menu “View”; in a small window, the menu that includes it. */
  get viewButton(): Locator {
    const more = this.page.getByRole('banner').getByRole('button', { name: this.word('top.more'), exact: true })
    return this.page.getByRole('button', { name: this.labWord('view'), exact: true }).or(more)
  }

  /** Selects an entry of “View” that is not a panel. */
  async view(name: string | RegExp): Promise<void> {
    await this.viewButton.click()
    await this.page.getByRole('menuitem', { name }).click()
  }

  /** Shows Messages with the detail of a depth. A narrow window has the tabs and the detail in its menu. */
  async chooseDepth(depth: 1 | 2 | 3): Promise<void> {
    const bar = this.page.getByRole('banner')
    const tab = bar.getByRole('radio', { name: this.word('depth.1') })
    const entry = (key: Key) => this.page.getByRole('menuitemradio', { name: new RegExp(`^${this.word(key)}`) })
    await expect(bar).toBeVisible()
    const hasTabs = await tab.isVisible()
    if (hasTabs) await tab.check()
    else {
      await this.viewButton.click()
      await entry('depth.1').click()
    }
    if ((await this.state()).depth === depth) return
    await (hasTabs ? bar.getByRole('button', { name: this.word('depth.detail') }) : this.viewButton).click()
    await entry(depth === 1 ? 'depth.basic' : `depth.${depth}`).click()
    // The menu leaves the pointer on the diagram, whose tooltips would open.
    await this.page.mouse.move(0, 0)
  }

  /** Opens a panel through the “View” menu. */
  async show(panel: SidePanel): Promise<void> {
    await this.viewButton.click()
    const entry = this.page.getByRole('menuitemcheckbox', { name: this.word(`command.${panel}`) })
    if ((await entry.getAttribute('aria-checked')) === 'true') await this.page.keyboard.press('Escape')
    else await entry.click()
    // The menu leaves the pointer on an agent's card, whose tooltip would open.
    await this.page.mouse.move(0, 0)
    await expect(this.page.getByRole('menu')).toHaveCount(0)
  }

  /** Selects an entry of the play bar's menu. */
  async more(key: Key): Promise<void> {
    await this.button('transport.more').click()
    const entries = this.page.getByRole('menu').locator('[role^=menuitem]')
    await entries.filter({ hasText: this.word(key) }).click()
  }

  /** Whether a phone's sheet is closed, and opens from the play bar's menu. */
  private async hasSheetInMenu(): Promise<boolean> {
    const sheet = this.page.getByRole('complementary', { name: this.word('sheet.title') })
    const hasSheet = await this.page.locator('footer[data-room=phone] [data-command=break]').isVisible()
    return hasSheet && !(await this.button('transport.details').or(sheet).first().isVisible())
  }

  /** Opens the sheet of a small window, if it is closed. */
  async openSheet(): Promise<void> {
    const closedSheet = this.button('transport.details').and(this.page.locator('[aria-expanded=false]'))
    if (await closedSheet.isVisible()) await closedSheet.click()
    else if (await this.hasSheetInMenu()) await this.more('transport.details')
  }

  /** Selects an entry of “Break it”. */
  async breakIt(key: (Key & `act.${string}`) | { readonly label: string }): Promise<void> {
    const menu = this.page.getByRole('button', { name: this.labWord('break'), exact: true })
    await menu.click()
    await this.page
      .getByRole('menuitem', { name: typeof key === 'string' ? this.word(key) : key.label, exact: true })
      .click()
  }

  /** A drawn message, by a part of its label, and the names of the programs that send and receive it. */
  message(label: string, { from, to }: { readonly from: string; readonly to: string }): Locator {
    return this.rows.and(
      this.page.getByRole('button', { name: new RegExp(`^(?:(?:steps?|第) [^:：]+[:：] ?)?${from}.*${to}.*${label}`) }),
    )
  }

  menuItem(name: string | RegExp): Locator {
    return this.page.getByRole('menuitem', { name })
  }

  get caption(): Locator {
    return this.page.getByRole('region', { name: String(TEXTS[this.lang].overview.caption) })
  }

  /** Moves to the next of the twelve steps and returns its number. */
  async nextStep(): Promise<number> {
    const before = (await this.state()).record
    await this.page.keyboard.press('PageDown')
    await expect.poll(async () => (await this.state()).record).toBeGreaterThan(before)
    await expect.poll(async () => (await this.state()).playing).toBe(false)
    return this.stepAt((await this.state()).record)
  }

  /** Number of the last step that has arrived at or before a record; 0 before the first. */
  private stepAt(record: number): Promise<number> {
    return this.page.evaluate(async (last) => {
      const lines = (await window.mesoscope.lines(0, last)).trim().split('\n')
      const records = lines.map((line) => JSON.parse(line) as { type: string; id?: string; step?: number })
      const steps = new Map(records.filter(({ step }) => step !== undefined).map(({ id, step }) => [id, step]))
      return steps.get(records.findLast(({ type, id }) => type === 'delivered' && steps.has(id))?.id) ?? 0
    }, record)
  }

  /** Runs a command through the palette and waits until the palette is closed. */
  async run(key: Key): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k')
    const search = this.dialog.getByRole('searchbox', { name: this.word('palette.label') })
    // In Firefox, `fill` sets the value without an event that React notices, so the last character is typed.
    await search.fill(this.word(key).slice(0, -1))
    await search.pressSequentially(this.word(key).slice(-1))
    await search.press('Enter')
    await expect(search).toHaveCount(0)
  }

  /** Closes everything except the diagram: dialogs, menus, the search, panels. */
  async alone(): Promise<void> {
    const over = this.dialog.or(this.page.getByRole('menu')).or(this.page.getByRole('search'))
    while ((await over.count()) > 0) {
      await this.page.keyboard.press('Escape')
      await this.page.evaluate(() => new Promise((resolve) => requestAnimationFrame(resolve)))
    }
    const close = this.button('beside.close')
    if (await close.isVisible()) await close.click()
    // Else the pointer would rest on the next panel's button, and show its tooltip.
    await this.page.mouse.move(0, 0)
  }

  async setSpeed(speed: string): Promise<void> {
    const name = /^(Speed|速度)/
    // A small window has the speed in the play bar's menu.
    const isSmall = (this.page.viewportSize()?.width ?? Infinity) <= 1100
    if (isSmall) await this.button('transport.more').click()
    await this.page.getByRole(isSmall ? 'menuitem' : 'button', { name }).click()
    await this.page.getByRole('menuitemradio', { name: speed, exact: true }).click()
  }

  async goto(record: number): Promise<void> {
    await this.page.evaluate((n) => window.mesoscope.goto(n), record)
  }

  /** Ordinal of the first record with the given properties. */
  async find(test: {
    readonly type: string
    readonly name?: string
    readonly step?: number
    readonly state?: string
  }): Promise<number> {
    await this.computed()
    return this.page.evaluate(async (wanted) => {
      for (let from = 0; ; from += 200) {
        const text = await window.mesoscope.lines(from, from + 199)
        if (text === '') throw new Error(`no record is ${JSON.stringify(wanted)}`)
        for (const line of text.trim().split('\n')) {
          const record = JSON.parse(line) as Record<string, unknown>
          if (Object.entries(wanted).every(([key, value]) => record[key] === value)) return record['i'] as number
        }
      }
    }, test)
  }

  /** Opens Share and expands More. */
  async openExports(): Promise<void> {
    await this.run('command.share')
    await this.shareMore.click()
  }

  /** More in the Share dialog. */
  get shareMore(): Locator {
    return this.dialog.locator('summary').getByText(this.word('share.more'), { exact: true })
  }

  /** Runs a command through the palette. */
  async command(key: Key): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k')
    const search = this.dialog.getByRole('searchbox', { name: this.word('palette.label') })
    await search.fill(this.word(key))
    await search.press('Enter')
  }

  /** Waits until a text is stored in the browser. */
  async kept(text: string): Promise<void> {
    const all = () =>
      this.page.evaluate(async () => {
        const ask = <T>(request: IDBRequest<T>): Promise<T> =>
          new Promise((resolve, reject) => {
            request.onsuccess = () => resolve(request.result)
            request.onerror = () => reject(request.error ?? new Error('IndexedDB failed'))
          })
        if (!(await indexedDB.databases()).some(({ name }) => name === 'mesoscope')) return ''
        const database = await ask(indexedDB.open('mesoscope'))
        const entries = await ask(database.transaction('kept').objectStore('kept').getAll())
        database.close()
        return JSON.stringify(entries)
      })
    // Large runs are stored less often.
    await expect.poll(async () => (await all()).includes(text), { timeout: 40_000 }).toBe(true)
  }
}
