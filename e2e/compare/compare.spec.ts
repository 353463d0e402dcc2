import type { Locator, Page } from '@playwright/test'
import { ComparePage } from '../pages/compare.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const CONCLUSION = 'In “Crash agent-1’s process”, /my-app has 0 of 1 instance running instead of 1'

/** A branch in which the agent crashes just when the master sends it the task. The cursor is at that moment. */
async function crashedBranch(mesoscope: Mesoscope): Promise<void> {
  await mesoscope.open()
  await crashAgent(mesoscope)
}

async function crashAgent(mesoscope: Mesoscope): Promise<void> {
  const sent = await mesoscope.find({ type: 'sent', name: 'RunTaskMessage' })
  await mesoscope.goto((await mesoscope.state()).records - 1)
  await mesoscope.goto(sent)
  await mesoscope.page.keyboard.press('x')
  await mesoscope.menuItem(mesoscope.word('act.crash')).click()
  await mesoscope
    .menuItem(mesoscope.actionLabel('crashAgent', { name: 'agent-1' }))
    .first()
    .click()
  await expect(mesoscope.page).toHaveURL(/x=/)
}

async function openComparison(mesoscope: Mesoscope): Promise<ComparePage> {
  const compare = new ComparePage(mesoscope)
  await crashedBranch(mesoscope)
  await mesoscope.page.keyboard.press('c')
  await expect(compare.outcomes).toBeVisible()
  return compare
}

/**
 * Violations that axe finds in the comparison. `rules`: checks only these rules, such as those that depend on colours.
 */
async function violations(page: Page, rules: readonly string[] = []): Promise<readonly string[]> {
  const within = axeOn(page).include('main')
  return violationsOf(rules.length > 0 ? within.withRules(rules) : within)
}

test.describe('comparing two branches', () => {
  test('begins with the outcomes, has no axe violations, steps through the differences, and shows the details of either side', async ({
    mesoscope,
    page,
  }) => {
    const compare = await openComparison(mesoscope)
    await expect(compare.outcomes.getByRole('heading')).toHaveText(CONCLUSION)
    await expect(compare.outcomes).not.toContainText(/agent-1 is down|From “Before”/)
    await expect(compare.outcomes.locator('[data-cause]').first()).toContainText('agent-1')
    await expect(compare.region.locator('[data-marked]')).toHaveCount(0)
    expect(await violations(page)).toEqual([])
    for (const media of [{ colorScheme: 'dark' }, { forcedColors: 'active' }] as const) {
      await page.emulateMedia(media)
      expect(await violations(page, ['color-contrast', 'link-in-text-block']), JSON.stringify(media)).toEqual([])
    }
    await page.keyboard.press('J')
    const [left, right] = [compare.side('left', 'Crash agent-1’s process'), compare.side('right', 'Before')]
    for (const side of [left, right]) {
      await expect(side.locator('[data-chapter] > [aria-expanded=true]')).toContainText('/my-app')
      await expect(side.locator('[data-marked]')).toBeInViewport()
    }
    await mesoscope.goto(0)
    await page.keyboard.press('J')
    await expect(compare.difference).toContainText('Difference 1 of')
    expect((await mesoscope.state()).at).toBeGreaterThan(0)
    await page.keyboard.press('J')
    await expect(compare.difference).toContainText('Difference 2 of')
    await page.keyboard.press('K')
    await expect(compare.difference).toContainText('Difference 1 of')
    await expect(compare.outcomes.getByRole('heading')).toHaveText(CONCLUSION)
    await page.keyboard.press('Escape')
    await expect(compare.region).toBeHidden()
    await expect(page.locator('[data-diagram]')).toBeVisible()

    await page.keyboard.press('c')
    await expect(compare.outcomes).toBeVisible()
    await page.keyboard.press('J')
    await left.locator('[data-marked]').press('Enter')
    await expect(compare.details('Crash agent-1’s process')).toContainText('RunTaskMessage never reaches agent-1')
    await right.locator('[data-marked]').press('Enter')
    await expect(compare.details('Before')).toContainText('The master runs nothing itself')
    await expect(compare.details('Before')).toContainText('master.cpp')
    // The keys for the selection act on the side that has it.
    await page.keyboard.press('h')
    await expect(compare.details('Before').getByRole('heading').first()).toContainText('accept')
    await compare.region.getByRole('button', { name: compare.word('back') }).click()
    await mesoscope.goto((await mesoscope.state()).records - 1)
    await compare.button('cluster', { side: '“Before”' }).click()
    await expect(compare.details('Before').getByRole('button', { name: /my-app.*running/ })).toHaveCount(1)
    await right.locator('[data-transition]').last().click()
    await expect(compare.region.locator('[data-chart] [aria-current]')).toHaveAttribute('data-chart-state', /running/i)
    await compare.button('closeChart').click()
    await expect(left).toBeVisible()
  })

  test('has its chapters and lanes in line at every depth, and closes at the moment from which it began', async ({
    mesoscope,
    page,
  }) => {
    const compare = new ComparePage(mesoscope)
    await crashedBranch(mesoscope)
    await page.evaluate(() => window.mesoscope.pause())
    await page.getByRole('radio', { name: mesoscope.word('depth.1') }).check()
    const { at } = await mesoscope.state()
    await page.keyboard.press('c')
    await expect(compare.outcomes).toBeVisible()
    const topsIn = (side: number) =>
      page
        .locator('[data-run]')
        .nth(side)
        .locator('[data-chapter]')
        .evaluateAll((all) =>
          all.map((one) => Math.round(one.getBoundingClientRect().top - all[0].getBoundingClientRect().top)),
        )
    await expect(async () => expect(await topsIn(0)).toEqual(await topsIn(1))).toPass()
    await compare.button('close').click()
    expect((await mesoscope.state()).at).toBe(at)

    await page.keyboard.press('c')
    const sides = [compare.side('left', 'Crash agent-1’s process'), compare.side('right', 'Before')] as const
    const lanesOf = (side: Locator) =>
      side.locator('[data-lane]').evaluateAll((all) => all.map(({ dataset }) => dataset['lane']))
    for (const depth of [1, 3] as const) {
      await mesoscope.chooseDepth(depth)
      await expect(compare.region.locator('[data-marked]').first()).toBeInViewport()
      expect(await lanesOf(sides[0])).toEqual(await lanesOf(sides[1]))
    }
    // The diagrams stay at their marked rows until the user scrolls one of them.
    await sides[1].hover()
    await page.mouse.wheel(0, -10_000)
    await sides[1].locator('[data-chapter] > button').first().click()
    for (const side of sides)
      await expect(side.locator('[data-chapter] > button').first()).toHaveAttribute('aria-expanded', 'true')
  })

  test("is opened from the menu, is part of the link and of the page's state, and is swapped", async ({
    mesoscope,
    page,
    browser,
  }) => {
    const compare = new ComparePage(mesoscope)
    await crashedBranch(mesoscope)
    expect((await mesoscope.state()).compared).toBeNull()
    await page.getByRole('button', { name: /^Branch:/ }).click()
    await mesoscope.menuItem(mesoscope.word('command.compare')).click()
    await expect(compare.side('left', 'Crash agent-1’s process')).toBeVisible()
    await expect(page).toHaveURL(/[?&]c=/)
    expect((await mesoscope.state()).compared).toMatchObject({ scenario: 'first-app' })

    const elsewhere = new Mesoscope(await (await browser.newContext({ reducedMotion: 'reduce' })).newPage())
    const again = new ComparePage(elsewhere)
    // The address gets the names of the sides within a second.
    await expect(async () => {
      await elsewhere.page.goto(page.url())
      await elsewhere.ready()
      await expect(again.side('left', 'Crash agent-1’s process')).toBeVisible()
    }).toPass()
    await expect(again.side('right', 'Before')).toBeVisible()
    await expect(again.outcomes.getByRole('heading')).toHaveText(CONCLUSION)
    await elsewhere.page.context().close()

    // Back closes the comparison, and Forward opens it again.
    await page.goBack()
    await expect(compare.region).toBeHidden()
    await expect(page).not.toHaveURL(/[?&]c=/)
    await page.goForward()
    await compare.button('swap').click()
    await expect(compare.side('left', 'Before')).toBeVisible()
    await expect(compare.region).toContainText('In “Before”, /my-app has 1 of 1 instance running instead of 0')
    expect((await mesoscope.state()).scenario).toBe('first-app')

    // A third branch gives a choice of the other side.
    await compare.button('close').click()
    await page.keyboard.press('b')
    await page.keyboard.press('c')
    await compare.region.getByRole('combobox').selectOption('b1')
    await expect.poll(async () => JSON.stringify((await mesoscope.state()).compared)).toContain('crashAgent')
  })

  test('needs a second branch, and has no axe violations in Chinese', async ({ page }) => {
    const mesoscope = new Mesoscope(page, 'zh')
    const compare = new ComparePage(mesoscope)
    await mesoscope.open('#/s/first-app?v=1&lang=zh')
    await page.keyboard.press('c')
    await expect(mesoscope.notices).toContainText(mesoscope.word('notice.onlyBranch'))
    await expect(compare.region).toBeHidden()
    await crashAgent(mesoscope)
    await page.keyboard.press('c')
    await expect(compare.region).toContainText(/在“.+”中，\/my-app/)
    expect(await violations(page)).toEqual([])
  })
})

test.describe('comparing on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true })

  test('shows one branch at a time, at the same moment', async ({ mesoscope, page }) => {
    const compare = new ComparePage(mesoscope)
    await crashedBranch(mesoscope)
    await page.keyboard.press('c')
    await expect(compare.side('left', 'Crash agent-1’s process')).toBeVisible()
    const { at } = await mesoscope.state()
    await page.getByRole('radio', { name: 'Before', exact: true }).check()
    await expect(compare.side('right', 'Before')).toBeVisible()
    await expect(compare.side('left', 'Crash agent-1’s process')).toBeHidden()
    expect((await mesoscope.state()).at).toBe(at)
    await expect(compare.outcomes.getByRole('heading')).toBeVisible()
    expect(await violations(page)).toEqual([])
    const wide = await page.evaluate(() => document.documentElement.scrollWidth)
    expect(wide).toBeLessThanOrEqual(390)
  })
})
