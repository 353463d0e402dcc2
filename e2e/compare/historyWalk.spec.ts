/** The random walk of `src/store/links/overlays.test.ts`, on a real browser's history. */
import { makeRng, nextInt } from '#base/rng.ts'
import type { Page } from '@playwright/test'
import { actionsIn, addEntry, causeOutage, entryIn, whatIfIn } from '../pages/history.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

const MOVES = 24
const RECORD_AFTER_LAUNCH = 1200

const runInAddress = (page: Page) => page.evaluate(() => /[?&]x=([^&]*)/.exec(location.hash)?.[1])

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

for (const seed of [1, 2]) {
  const isDirectLink = seed % 2 === 0
  const start = isDirectLink ? 'a direct link' : 'two actions'
  test(`after ${start}, each Back has an effect and no action is lost: seed ${seed} @nightly`, async ({
    mesoscope,
    page,
  }) => {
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
