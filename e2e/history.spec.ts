import { makeRng, nextInt } from '#base/rng.ts'
import type { Page } from '@playwright/test'
import { Mesoscope } from './pages/mesoscope.ts'
import { Overview } from './pages/overview.ts'
import { LAPTOP } from './pages/windows.ts'
import { expect, test } from './test.ts'

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

const SEEDS = Number(process.env['HISTORY_SEEDS'] ?? 2)
const MOVES = 24
const RECORD_AFTER_LAUNCH = 1200

const actionsIn = (page: Page) => page.evaluate(() => window.mesoscope.getState().scenario.actions ?? [])
const entryIn = (page: Page): Promise<number> => page.evaluate(() => history.state.index)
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
  await overview.paused()
  await addEntry(page, () => overview.experiment('Power off').click())
  await expect(caption).toContainText('was down', { timeout: 30_000 })
  await overview.paused()
}

test('Back closes What if, a dialog and a presentation before it undoes an action', async ({ mesoscope, page }) => {
  test.slow()
  await causeOutage(mesoscope)
  const [actions, entry] = [await actionsIn(page), await entryIn(page)]
  const views = [
    [whatIfIn(page), () => addEntry(page, () => mesoscope.run('command.whatIf'))],
    [mesoscope.dialog, () => mesoscope.button('top.share').click()],
    [page.locator('[data-presenting] > aside h1'), () => mesoscope.run('command.present')],
  ] as const
  for (const [view, open] of views) {
    await open()
    await expect(view).toBeAttached()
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

test('the plain address offers to continue the latest run', async ({ mesoscope, page, context }) => {
  await causeOutage(mesoscope)
  const actions = await actionsIn(page)
  await page.goto('about:blank')
  const returning = new Mesoscope(await context.newPage())
  await returning.page.goto('/')
  await returning.button('notice.latestRun.open').click()
  await expect.poll(() => actionsIn(returning.page)).toEqual(actions)
  await expect(returning.button('notice.latestRun.open')).toHaveCount(0)
})

interface Entry {
  readonly actionCount: number
  readonly isWhatIf: boolean
}

/** A user who knows what each history entry should show. */
class User {
  private entries: Entry[] = [0, 1, 2].map((actionCount) => ({ actionCount, isWhatIf: false }))
  private index = 2
  private readonly mesoscope: Mesoscope

  constructor(mesoscope: Mesoscope) {
    this.mesoscope = mesoscope
  }

  get expected(): Entry {
    return this.entries[this.index] as Entry
  }

  /** The moves that are possible now, by name. */
  moves(): [string, () => Promise<unknown>][] {
    const { mesoscope } = this
    const { actionCount, isWhatIf } = this.expected
    const click = (key: 'transport.undo' | 'transport.redo') => () => mesoscope.button(key).click()
    return Object.entries({
      reload: () => mesoscope.page.reload().then(() => mesoscope.ready()),
      ...(this.index > 0 && { back: () => this.go(-1) }),
      ...(this.index < this.entries.length - 1 && { forward: () => this.go(1) }),
      ...(isWhatIf
        ? { close: () => this.closeWhatIf() }
        : {
            chapter: () => new Overview(mesoscope).chapters.first().click(),
            ...(actionCount > 0 && { whatIf: () => this.openWhatIf() }),
            ...(actionCount > 0 && {
              undo: () => this.change({ actionCount: actionCount - 1 }, click('transport.undo')),
            }),
            ...(actionCount < 2 && {
              redo: () => this.change({ actionCount: actionCount + 1 }, click('transport.redo')),
            }),
          }),
    })
  }

  private async change(change: Partial<Entry>, perform: () => Promise<void>): Promise<void> {
    await addEntry(this.mesoscope.page, perform)
    this.entries = [...this.entries.slice(0, this.index + 1), { ...this.expected, ...change }]
    this.index += 1
  }

  /** What if needs an app, so the user opens it from the chapter of the launch. */
  private async openWhatIf(): Promise<void> {
    const { mesoscope } = this
    await mesoscope.page.evaluate((record) => window.mesoscope.goto(record), RECORD_AFTER_LAUNCH)
    await new Overview(mesoscope).chapters.filter({ hasText: 'Submit' }).click()
    await this.change({ isWhatIf: true }, () => mesoscope.run('command.whatIf'))
  }

  private async closeWhatIf(): Promise<void> {
    const { page } = this.mesoscope
    await page.keyboard.press('Escape')
    await expect(page).not.toHaveURL(/what-if/)
    this.entries[this.index] = { ...this.expected, isWhatIf: false }
  }

  private async go(by: 1 | -1): Promise<void> {
    const { mesoscope, expected: before } = this
    await (by === 1 ? mesoscope.page.goForward() : mesoscope.page.goBack())
    this.index += by
    if (this.expected.actionCount < before.actionCount)
      await expect(mesoscope.notices).toContainText('Undid your last action.')
  }
}

for (let seed = 1; seed <= SEEDS; seed += 1) {
  test(`no action is lost among chapters, What if, Back, Forward, Undo, Redo and reloads: seed ${seed}`, async ({
    mesoscope,
    page,
  }) => {
    test.slow()
    await causeOutage(mesoscope)
    const [actions, user, rng] = [await actionsIn(page), new User(mesoscope), makeRng(seed, 'history')]
    const log: string[] = []
    const perform = async ([name, move]: ReturnType<User['moves']>[number]): Promise<void> => {
      log.push(name)
      await test.step(log.join(), async () => {
        await move()
        await expect.poll(() => actionsIn(page)).toEqual(actions.slice(0, user.expected.actionCount))
        await expect(whatIfIn(page)).toHaveCount(Number(user.expected.isWhatIf))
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
