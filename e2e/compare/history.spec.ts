import { makeRng, nextInt } from '#base/rng.ts'
import type { Page } from '@playwright/test'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

const SEEDS = Number(process.env['HISTORY_SEEDS'] ?? 2)
const MOVES = 24
const RECORD_AFTER_LAUNCH = 1200

const actionsIn = (page: Page) => page.evaluate(() => window.mesoscope.getState().scenario.actions ?? [])
const entryIn = (page: Page): Promise<number> => page.evaluate(() => history.state.index)
const runInAddress = (page: Page) => page.evaluate(() => /[?&]x=([^&]*)/.exec(location.hash)?.[1])
const whatIfIn = (page: Page) => page.locator('[data-what-if]').first()

/** Waits until the change has its history entry. */
async function addEntry(page: Page, change: () => Promise<void>): Promise<void> {
  const before = await entryIn(page)
  await change()
  await expect.poll(() => entryIn(page)).toBe(before + 1)
}

/** Submits an app, and powers off its host. */
async function causeOutage(mesoscope: Mesoscope): Promise<void> {
  const { page, caption } = mesoscope
  const overview = new Overview(mesoscope)
  await overview.open()
  await mesoscope.setSpeed('16×')
  await addEntry(page, () => page.locator('form [type=submit]').click())
  await overview.skipToResult()
  await addEntry(page, () => overview.experiment('Power off').click())
  await expect(overview.experiment('Power off agent-1')).toBeHidden()
  await overview.skipToResult()
  await expect(caption).toContainText('was down')
}

test('Back closes What if, a dialog and a presentation before it undoes an action', async ({ mesoscope, page }) => {
  test.slow()
  await causeOutage(mesoscope)
  const [actions, entry] = [await actionsIn(page), await entryIn(page)]
  const views = [
    [whatIfIn(page), () => mesoscope.run('command.whatIf')],
    [mesoscope.dialog, () => mesoscope.button('top.share').click()],
    [page.locator('[data-presenting] > aside h1'), () => mesoscope.run('command.present')],
  ] as const
  for (const [view, open] of views) {
    await open()
    await expect(view).toBeAttached()
    await expect.poll(() => entryIn(page)).toBe(entry + 1)
    await page.evaluate(() => history.back())
    await expect(view).toHaveCount(0)
    await expect.poll(() => entryIn(page)).toBe(entry)
    await expect(mesoscope.caption).toContainText('was down')
    expect(await actionsIn(page)).toEqual(actions)
  }
  await page.goBack()
  await expect(mesoscope.notices).toContainText('Undid your last action.')
  await mesoscope.button('transport.redo').click()
  expect(await actionsIn(page)).toEqual(actions)
})

test('on a direct link, Back closes a dialog, and Escape leaves no entry behind @everywhere', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open('#/s/first-app?v=1&at=200')
  const entry = await entryIn(page)
  for (const close of [() => page.evaluate(() => history.back()), () => page.keyboard.press('Escape')]) {
    await addEntry(page, () => mesoscope.button('top.share').click())
    await expect(mesoscope.dialog).toBeVisible()
    await close()
    await expect(mesoscope.dialog).toHaveCount(0)
    await expect.poll(() => entryIn(page)).toBe(entry)
    await expect(mesoscope.button('top.share')).toBeFocused()
  }
  expect(await mesoscope.state()).toMatchObject({ scenario: 'first-app', record: 200 })
})

test('the plain address offers to continue the latest run', async ({ mesoscope, page, context }) => {
  await causeOutage(mesoscope)
  const actions = await actionsIn(page)
  await page.goto('about:blank')
  const returning = new Mesoscope(await context.newPage())
  await returning.page.goto('/')
  await returning.ready()
  await returning.page.getByRole('button', { name: 'Continue your latest run' }).click()
  await returning.drawn()
  await expect.poll(() => actionsIn(returning.page)).toEqual(actions)
  await expect(returning.button('notice.latestRun.open')).toHaveCount(0)
})

/** A user who knows what Back and Forward should show. */
class User {
  /** The overlay that is open. */
  open: 'whatIf' | 'dialog' | null = null
  /** Whether this page has added the overlay's entry, so that closing it goes back. */
  private ownsEntry = false
  /** The number of actions in each run of the history. */
  private runs: number[]
  private index: number
  private readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope, runs: number[]) {
    this.mesoscope = mesoscope
    this.runs = runs
    this.index = runs.length - 1
  }

  get actionCount(): number {
    return this.runs[this.index] as number
  }

  /** The moves that are possible now, by name. */
  moves(): [string, () => Promise<unknown>][] {
    const { mesoscope, actionCount } = this
    return Object.entries({
      reload: () => this.reload(),
      ...(this.open
        ? { close: () => this.close(), back: () => this.closeByBack(), backAndForward: () => this.backAndForward() }
        : {
            chapter: () => new Overview(mesoscope).chapters.first().click(),
            ruler: () => this.useRuler(),
            share: () => this.openOverlay('dialog', () => mesoscope.button('top.share').click()),
            ...(this.index > 0 && { back: () => this.back() }),
            ...(this.index < this.runs.length - 1 && { forward: () => this.forward() }),
            ...(actionCount > 0 && { whatIf: () => this.openWhatIf(), undo: () => this.change('transport.undo', -1) }),
            ...(actionCount < 2 && { redo: () => this.change('transport.redo', 1) }),
          }),
    })
  }

  private async change(button: 'transport.undo' | 'transport.redo', by: number): Promise<void> {
    const { page } = this.mesoscope
    const before = await runInAddress(page)
    await this.mesoscope.button(button).click()
    await expect.poll(() => runInAddress(page)).not.toBe(before)
    this.runs = [...this.runs.slice(0, this.index + 1), this.actionCount + by]
    this.index += 1
  }

  private async useRuler(): Promise<void> {
    const { scrubber, page } = this.mesoscope
    const { width, height } = await scrubber.boundingBox()
    for (const share of [0.9, 0.02]) await scrubber.click({ position: { x: width * share, y: height - 2 } })
    await expect(page.getByRole('button', { name: /^Return/ })).toBeVisible()
  }

  private async reload(): Promise<void> {
    await this.mesoscope.page.reload()
    await this.mesoscope.ready()
    if (this.open === 'dialog') this.open = null
    this.ownsEntry = false
  }

  /** What if needs an app, so the user opens it from the chapter of the launch. */
  private async openWhatIf(): Promise<void> {
    const { mesoscope } = this
    await mesoscope.page.evaluate((record) => window.mesoscope.goto(record), RECORD_AFTER_LAUNCH)
    await new Overview(mesoscope).chapters.filter({ hasText: 'Submit' }).click()
    await this.openOverlay('whatIf', () => mesoscope.run('command.whatIf'))
    await expect(mesoscope.page).toHaveURL(/what-if/)
  }

  private async openOverlay(name: 'whatIf' | 'dialog', open: () => Promise<void>): Promise<void> {
    await addEntry(this.mesoscope.page, open)
    this.runs = this.runs.slice(0, this.index + 1)
    this.open = name
    this.ownsEntry = true
  }

  private async close(): Promise<void> {
    const { page } = this.mesoscope
    const before = await entryIn(page)
    await page.keyboard.press('Escape')
    await expect(page).not.toHaveURL(/what-if/)
    await expect.poll(() => entryIn(page)).toBe(before - Number(this.ownsEntry))
    this.open = null
  }

  private async closeByBack(): Promise<void> {
    await this.mesoscope.page.goBack()
    await expect(whatIfIn(this.mesoscope.page).or(this.mesoscope.dialog)).toHaveCount(0)
    this.open = null
  }

  /** Only What if has an address, from which it can open again. */
  private async backAndForward(): Promise<void> {
    const { open } = this
    await this.closeByBack()
    await this.mesoscope.page.goForward()
    if (open === 'whatIf') this.open = open
    this.ownsEntry = false
  }

  private async back(): Promise<void> {
    const { mesoscope, actionCount } = this
    await mesoscope.page.goBack()
    this.index -= 1
    if (this.actionCount < actionCount) await expect(mesoscope.notices).toContainText('Undid your last action.')
  }

  /** Passes the entries of closed overlays. */
  private async forward(): Promise<void> {
    const { page } = this.mesoscope
    do await page.goForward()
    while ((await page.evaluate(() => history.state.depth)) > 0)
    this.index += 1
  }
}

async function startAfterOutage(mesoscope: Mesoscope, isDirectLink: boolean): Promise<User> {
  await causeOutage(mesoscope)
  if (!isDirectLink) return new User(mesoscope, [0, 1, 2])
  const link = mesoscope.page.url()
  await mesoscope.kept('powerOff')
  await mesoscope.page.goto('about:blank')
  await mesoscope.page.goto(link)
  await mesoscope.ready()
  return new User(mesoscope, [2])
}

for (let seed = 1; seed <= SEEDS; seed += 1) {
  const isDirectLink = seed % 2 === 0
  const start = isDirectLink ? 'a direct link' : 'two actions'
  test(`after ${start}, each Back has an effect and no action is lost: seed ${seed}`, async ({ mesoscope, page }) => {
    test.slow()
    const user = await startAfterOutage(mesoscope, isDirectLink)
    const [actions, rng] = [await actionsIn(page), makeRng(seed, 'history')]
    const log: string[] = []
    const perform = async ([name, move]: ReturnType<User['moves']>[number]): Promise<void> => {
      log.push(name)
      await test.step(log.join(), async () => {
        await move()
        await expect.poll(() => actionsIn(page)).toEqual(actions.slice(0, user.actionCount))
        await expect(whatIfIn(page)).toHaveCount(Number(user.open === 'whatIf'))
        await expect(mesoscope.dialog).toHaveCount(Number(user.open === 'dialog'))
      })
    }
    for (let n = 0; n < MOVES; n += 1) {
      const moves = user.moves()
      await perform(moves[nextInt(rng, 0, moves.length - 1)])
    }
    const nextRepair = () => user.moves().find(([name]) => name === 'close' || name === 'redo')
    for (let move = nextRepair(); move; move = nextRepair()) await perform(move)
    expect(await actionsIn(page)).toEqual(actions)
  })
}
