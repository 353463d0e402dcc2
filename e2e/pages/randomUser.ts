/** A user who clicks whatever the page offers. It knows no view, so it also tries those that are added later. */
import { isDeepStrictEqual } from 'node:util'
import { makeRng, nextInt, type RngState } from '#base/rng.ts'
import { expect, type Locator } from '@playwright/test'
import { CountCheck } from './counts.ts'
import type { Mesoscope } from './mesoscope.ts'
import { Overview } from './overview.ts'
import { settled } from './settled.ts'

const CONTROLS = ':is(button, [role=tab], [role=radio], input[type=radio]):not(:disabled, [aria-disabled=true])'
/** Controls that leave the lab, its language or its playback bar, open a window or a file, or start a long search. */
const AVOIDED =
  /^(中文|Present|Preview|Print|Download|Save|Copy|Open a file|Choose|Learn|Mesoscope|Find me|Delete all|Erase)|story/i
/** Clicks in one step: a button, then the entries of the menus and dialogs that it opens. */
const MAX_CLICKS = 4

export class RandomUser {
  readonly steps: string[] = []
  private readonly mesoscope: Mesoscope
  private readonly rng: RngState
  private readonly counts: CountCheck
  /** The place of the diagram, by the panels that the user has opened or closed. */
  private readonly places = new Map<string, unknown>()

  constructor(mesoscope: Mesoscope, seed: number) {
    this.mesoscope = mesoscope
    this.rng = makeRng(seed, 'user')
    this.counts = new CountCheck(mesoscope)
  }

  private pick<T>(items: readonly T[]): T {
    return items[nextInt(this.rng, 0, items.length - 1)]
  }

  private get overlay(): Locator {
    return this.mesoscope.page.getByRole('menu').or(this.mesoscope.dialog)
  }

  async start(): Promise<void> {
    await this.mesoscope.open('#/s/playground?v=1')
    await this.expectCalmPage()
    await new Overview(this.mesoscope).formButton('submit').click()
  }

  /** Clicks one of the controls of an area, and returns false if it has none. */
  private async clickIn(area: Locator): Promise<boolean> {
    await settled(this.mesoscope.page)
    const controls = area.locator(CONTROLS).filter({ visible: true })
    const names = await controls.evaluateAll((all) =>
      all.map((one) => one.ariaLabel ?? (one.closest('label') ?? one).textContent.trim()),
    )
    const allowed = [...names.entries()].filter(([, name]) => !AVOIDED.test(name))
    if (allowed.length === 0) return false
    const [index, name] = this.pick(allowed)
    this.steps.push(name)
    // The run may be playing, and remove the control before the click.
    await controls
      .nth(index)
      .click({ timeout: 2000 })
      .catch(() => this.steps.push('(it was gone)'))
    return true
  }

  async act(): Promise<void> {
    const { page } = this.mesoscope
    if (nextInt(this.rng, 1, 6) === 1) return this.branchAndGoBack(this.pick([0, 1, 4]))
    if (nextInt(this.rng, 1, 4) === 1) await this.editThePast()
    else await this.clickIn(page.locator('body'))
    for (let clicks = 1; clicks < MAX_CLICKS; clicks += 1) {
      await settled(page)
      if ((await this.overlay.count()) === 0 || !(await this.clickIn(this.overlay.last()))) break
    }
    await this.closeOverlays()
  }

  /** Agents and actions are drawn, so they are not among the controls. Opens the card of one, and uses it. */
  private async editThePast(): Promise<void> {
    const { page } = this.mesoscope
    await page.evaluate(() => window.mesoscope.pause())
    await settled(page)
    const drawn = await page
      .locator('aside [data-agent][role=button], [data-track=actions] [data-variant=action]')
      .all()
    const box = drawn.length > 0 ? await this.pick(drawn).boundingBox() : null
    if (!box) return
    this.steps.push(`Open the card at ${box.x}, ${box.y}`)
    await page.mouse.click(box.x + 6, box.y + 6)
    const card = page.locator('[data-agent-editor], [data-action-editor]').last()
    // A click on an open card closes it.
    await card.waitFor({ timeout: 2000 }).catch(() => this.steps.push('(it is closed)'))
    for (let clicks = 0; clicks < 2; clicks += 1) await this.clickIn(card)
  }

  /** Rare among random clicks, but common among users. After Back, a single Next must move on. */
  private async branchAndGoBack(backs: number): Promise<void> {
    const { mesoscope } = this
    const record = async (): Promise<number> => (await mesoscope.state()).record
    this.steps.push(`Branch from here, Back ${backs} times, Next`)
    await mesoscope.page.evaluate(() => window.mesoscope.pause())
    const branchedAt = await record()
    await mesoscope.page.locator('body').press('b')
    await settled(mesoscope.page)
    for (let n = 0; n < backs; n += 1) await this.transport('Back').click()
    const before = await record()
    if (before >= branchedAt) return
    // From a selected last row, Next would show the result, which has the same record.
    if ((await mesoscope.page.locator('[data-row].selected').count()) > 0) await mesoscope.page.keyboard.press('Escape')
    await this.nextUntil(async () => (await record()) > before)
  }

  /** Where no row is left, the first Next says so, and the second skips ahead. */
  private async nextUntil(hasMoved: () => Promise<boolean>): Promise<void> {
    const steps = this.steps.join('\n')
    const quiet = this.mesoscope.page.getByRole('status').filter({ hasText: 'so the run is paused' })
    await this.transport('Next').click()
    await expect.poll(async () => (await hasMoved()) || quiet.isVisible(), steps).toBe(true)
    if (!(await hasMoved())) await this.transport('Next').click()
    await expect.poll(hasMoved, steps).toBe(true)
  }

  private async closeOverlays(): Promise<void> {
    // What if hides the play bar.
    const open = this.overlay.or(this.mesoscope.page.getByRole('main', { name: 'What if' }))
    for (let presses = 0; presses < 2 * MAX_CLICKS; presses += 1) {
      await settled(this.mesoscope.page)
      if ((await open.count()) === 0) return
      await this.mesoscope.page.keyboard.press('Escape')
    }
    await expect(open, this.steps.join('\n')).toHaveCount(0)
  }

  private transport(name: 'Back' | 'Next'): Locator {
    return this.mesoscope.page
      .getByRole('toolbar', { name: this.mesoscope.word('transport.title') })
      .getByRole('button', { name, exact: true })
  }

  /** With the same panels the diagram's top, left and right are where they were, and all counts agree with the history. */
  async expectCalmPage(): Promise<void> {
    const { page } = this.mesoscope
    await page.evaluate(() => window.mesoscope.pause())
    await settled(page)
    const named = (key: Parameters<Mesoscope['word']>[0]): string => `[aria-label="${this.mesoscope.word(key)}"]`
    const panels = [
      named('beside.title'),
      'main ~ aside',
      '[data-right-column]',
      '[data-covered-view]',
      '[data-lesson-editor]',
      '[data-compare]',
      '[data-flow]', // It has the hosts in its drawing, in place of the cluster's panel.
    ]
    const [open, place] = await page.evaluate((selectors) => {
      const box = document.querySelector('[data-drawing]')?.getBoundingClientRect()
      return [selectors.filter((one) => document.querySelector(one)).join(), [box?.x, box?.y, box?.width]] as const
    }, panels)
    if (!this.places.has(open)) this.places.set(open, place)
    const steps = this.steps.join('\n')
    if (!open.includes('data-compare')) expect(place, steps).toEqual(this.places.get(open))
    await this.counts.expectAgreement(steps)
  }

  /** While the page shows the past, Next moves the selection or the playback position. Checks that, and then returns. */
  private async stepInThePast(): Promise<void> {
    const { page } = this.mesoscope
    const returnButton = page.locator('[data-past]').getByRole('button', { name: /^Return to/ })
    if (!(await returnButton.isVisible())) return
    // The address may lack the selection, so only the button shows that a step has ended it.
    const position = async () => [page.url(), (await this.mesoscope.state()).record, await returnButton.isVisible()]
    const before = await position()
    await this.nextUntil(async () => !isDeepStrictEqual(await position(), before))
    // The step may reach the furthest moment, which removes the button.
    await expect(async () => {
      if (await returnButton.isVisible()) await returnButton.click({ timeout: 2000 })
      await expect(returnButton).toBeHidden({ timeout: 2000 })
    }, this.steps.join('\n')).toPass({ timeout: 20_000 })
  }

  /** Next moves the run, unless it is at its end. */
  async expectRunToMove(): Promise<void> {
    const { mesoscope } = this
    await mesoscope.page.evaluate(() => window.mesoscope.pause())
    await this.stepInThePast()
    const before = await mesoscope.state()
    await expect(async () => {
      await this.closeOverlays()
      await this.transport('Next').click({ timeout: 5000 })
      const { record, records, at } = await mesoscope.state()
      if (record !== before.record || at !== before.at) return
      const last = await mesoscope.page.evaluate((n) => window.mesoscope.lines(n, n), records - 1)
      expect({ isLast: record >= records - 1, type: JSON.parse(last).type }).toEqual({ isLast: true, type: 'halted' })
    }, this.steps.join('\n')).toPass({ timeout: 20_000 })
  }
}
