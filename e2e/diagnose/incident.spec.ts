import type { Locator, Page } from '@playwright/test'
import { RACK_RUNS } from '../../src/views/incident/racks.fixture.ts'
import { TWO_APP_RUNS, twoApps } from '../../src/views/incident/twoApps.fixture.ts'
import { axeOn, violationsOf } from '../pages/axe.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** `plays`: waits for the result instead of skipping to it. */
async function watch(mesoscope: Mesoscope, id: string, plays = false): Promise<void> {
  const overview = new Overview(mesoscope)
  await overview.open(`#/s/${id}?v=1`)
  if (plays) await mesoscope.setSpeed('16×')
  await overview.caption.getByRole('button', { name: 'Watch', exact: true }).click()
  await (plays ? overview.paused() : overview.skipToResult())
}

const row = (page: Page, text: RegExp): Locator => page.locator('[data-row]').filter({ hasText: text })
const topOf = (element: Locator): Promise<number> => element.evaluate((own: SVGGElement) => own.getScreenCTM().f)

for (const [id, cause, outcome, bars] of [
  ['dead-host', /the host dies/, /launch \/web × 3 on agent-2/, /× 3, down 86\ss/],
  ['short-partition', /2 pings to agent-1/, /kill 3 of 6 instances of \/web/, /6 alive 69\ss/],
  ['rolling-upgrade', /run version 2/, /20\ss until the health check passes/, /3 of 4 serving 84\ss/],
  ['weights', /equal share ÷ weight: 0%/, /the split/, /builds × 8 and reports × 4/],
  ['declined-offers', /filter of 30\ss/, /launch report/, /waiting 18\ss/],
] as const)
  test(`the result of ${id} has its cause and its outcome in view${id === 'dead-host' ? ' @smoke @everywhere' : ''}`, async ({
    mesoscope,
    page,
  }) => {
    await watch(mesoscope, id, id === 'dead-host')
    await expect(row(page, cause).first()).toBeInViewport({ ratio: 0.95 })
    await expect(row(page, outcome).last()).toBeInViewport({ ratio: 0.95 })
    await expect(page.locator('[data-bars]')).toHaveAccessibleName(bars)
    await expect(page.locator('[data-contents]')).toHaveCount(0)
  })

test('a launch expands under the pointer or by keyboard, and keeps its records and marks while collapsed', async ({
  mesoscope,
  page,
}) => {
  await watch(mesoscope, 'dead-host')
  expect(await violationsOf(axeOn(page))).toEqual([])
  const values = (name: string) =>
    page
      .locator(`[data-diagram] [${name}]`)
      .evaluateAll(
        (all, key) => [...new Set(all.flatMap((one) => one.getAttribute(key).match(/\d+/g) ?? []))].sort(),
        name,
      )
  const [launch, accept] = [page.locator('.fold'), row(page, /accepts agent-2/)]
  const [top, records, marks] = [await topOf(launch), await values('data-records'), await values('data-transition')]
  await launch.click()
  await expect(accept).toBeVisible()
  await expect.poll(() => topOf(launch)).toBe(top)
  expect([await values('data-records'), await values('data-transition')]).toEqual([records, marks])
  // Selecting a row removes the card of the pings above it.
  const revive = row(page, /asks for offers/)
  const reviveTop = await topOf(revive)
  await revive.locator('[data-row-label]').click()
  await expect(page.getByRole('img', { name: /pings missed/ })).toHaveCount(0)
  await expect.poll(() => topOf(revive)).toBe(reviveTop)
  await expect(page).toHaveURL(/sel=ev/)
  await page.reload()
  await expect(revive).toHaveAttribute('aria-pressed', 'true')
  await launch.click()
  await expect(accept).toHaveCount(0)

  // The keyboard moves across the open chapters.
  await page.keyboard.press('Escape')
  const tabStop = page.locator('[data-row][tabindex="0"]')
  await expect(tabStop).toHaveAccessibleName(/launch \/web × 3 on agent-2, \d+ collapsed steps/)
  await tabStop.press('Enter')
  await expect(accept).toBeVisible()
  for (const text of [/× 3 unreachable/, /marks agent-1 unreachable/, /5 pings to agent-1/]) {
    await page.keyboard.press('ArrowUp')
    await expect(row(page, text)).toBeFocused()
    await expect(tabStop).toHaveText(text)
  }
  await expect(page.locator('[data-chapter] > [aria-expanded=true]')).toHaveCount(2)
})

test('a row below a later chapter stays in its own, and is read and reached in the order shown', async ({
  mesoscope,
  page,
}) => {
  await new Overview(mesoscope).open('#/s/first-app?v=1')
  await page.evaluate((document) => window.mesoscope.load(document), TWO_APP_RUNS['no-master'])
  await mesoscope.computed()
  await mesoscope.goto((await mesoscope.state()).records - 1)
  const chapter = (text: string) => page.locator('[data-chapter]', { has: page.getByRole('button', { name: text }) })
  const [registers, failed] = [row(page, /3 agents register again/), row(page, /failed: exited with code 1/)]
  await expect(chapter('An instance of /api fails').locator(failed)).toBeVisible()
  expect(await topOf(failed)).toBeGreaterThan(await topOf(registers))
  const stretchId = await failed.evaluate((own) => own.closest('[data-stretch]').id)
  expect((await chapter('The master restarts').getAttribute('aria-owns')).split(' ').at(-1)).toBe(stretchId)
  expect(await violationsOf(axeOn(page))).toEqual([])
  await registers.locator('[data-row-label]').click()
  await page.keyboard.press('ArrowDown')
  await expect(failed).toBeFocused()
  await expect(failed).toHaveAttribute('aria-pressed', 'true')
})

test('many chapters inside an open one are listed on request, and its first rows stay', async ({ mesoscope, page }) => {
  // Forty actions happen while /api pulls its image.
  const weights = Array.from({ length: 40 }, (_, k) => [21_500 + 10 * k, { do: 'setWeight', role: `r${k}`, weight: 2 }])
  await new Overview(mesoscope).open('#/s/first-app?v=1')
  await page.evaluate((document) => window.mesoscope.load(document), {
    ...twoApps(Object.fromEntries(weights)),
    untilMs: 40_000,
  })
  await mesoscope.computed()
  const lines = await page.evaluate(() => window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER))
  await mesoscope.goto(lines.split('\n').findLastIndex((line) => line.includes('TASK_STARTING')))
  const actions = page.locator('[data-chapter]', { hasText: 'Set the weight' })
  await expect(actions).toHaveCount(26)
  await expect(row(page, /run \/api/)).toHaveCount(1)
  await page.getByRole('button', { name: '14 earlier events' }).click()
  await expect(actions).toHaveCount(40)
})

test('a power failure among four apps has its cause and its outcome in view', async ({ mesoscope, page }) => {
  const submits = [2, 3, 2, 3].map((instances, k) => ({
    atMs: 10_000 * (k + 1),
    do: 'submitApp',
    framework: 'marathon',
    app: { id: `/app-${k}`, cmd: 'serve', cpus: 1, mem: 128, instances },
  }))
  await page.setViewportSize(LAPTOP)
  await new Overview(mesoscope).open('#/s/first-app?v=1')
  await page.evaluate((document) => window.mesoscope.load(document), {
    version: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [...submits, { atMs: 60_000, do: 'powerOff', agent: 'agent-3' }],
    untilMs: 137_000,
  })
  await mesoscope.computed()
  await mesoscope.goto((await mesoscope.state()).records - 1)
  for (const text of [/the host dies/, /declines 2 offers/])
    await expect(row(page, text)).toBeInViewport({ ratio: 0.95 })
  await expect(page.locator('[data-contents=decline]')).toBeInViewport({ ratio: 0.99 })
  await page.getByRole('button', { name: '5 earlier events' }).click()
  await expect(page.locator('[data-chapter]', { hasText: 'Submit' })).toHaveCount(4)
  // A click beside the name reaches the box too.
  await page.locator('[data-head=executor]').click({ position: { x: 8, y: 36 } })
  await expect(page.getByRole('toolbar', { name: 'State machines' })).toBeVisible()
})

test('the loss of a rack fits the window, and its declined rounds and other apps expand', async ({
  mesoscope,
  page,
}) => {
  await new Overview(mesoscope).open('#/s/first-app?v=1')
  await page.evaluate((document) => window.mesoscope.load(document), RACK_RUNS['rack-off'])
  await mesoscope.computed()
  await mesoscope.goto((await mesoscope.state()).records - 1)
  const line = (text: string) => page.locator('[data-chapter]').getByText(text).first()
  await expect(line('Rack a loses power')).toBeInViewport()
  await expect(row(page, /declines/)).toBeInViewport()
  await row(page, /rounds declined; filtered until/).click()
  await expect(row(page, /declines b-4/).first()).toBeVisible()
  await row(page, /rounds declined/).click()
  await expect(row(page, /declines/)).toHaveCount(1)
  await line('4 other apps lose 14 instances').click()
  await expect(line('/db loses 1 instance')).toBeVisible()
})
