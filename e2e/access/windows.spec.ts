/** The lab in the windows that people have: what matters is whole, the diagram has room, and nothing is cut. */
import type { Page } from '@playwright/test'
import { randomLcg } from 'd3'
import { nightlyIf } from '../nightly.ts'
import { Cluster } from '../pages/cluster.ts'
import { ComparePage } from '../pages/compare.ts'
import { Keyboard } from '../pages/keyboard.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { settled } from '../pages/settled.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const RESOURCES = 'cpus:4;mem:4096;ports:[31000-32000]'
const submit = (atMs: number, id: string, cpus: number, instances: number) => {
  return { atMs, do: 'submitApp', framework: 'marathon', app: { id, cmd: 'serve', cpus, mem: 512, instances } }
}
const ONE_APP = {
  version: 1,
  agents: [{ id: 'agent', count: 3, resources: RESOURCES }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [submit(10_000, '/web', 1, 3)],
}
const POWER_OFF = {
  ...ONE_APP,
  actions: [
    ...ONE_APP.actions,
    submit(20_000, '/api', 1, 2),
    submit(30_000, '/db', 2, 1),
    { atMs: 40_000, do: 'powerOff', agent: 'agent-1' },
  ],
  untilMs: 140_000,
}
const NAMES = ['gateway', 'too-big', 'ledger', 'search', 'recommendation-engine', 'mail', 'fraud-analytics', 'cache']
const CROWDED = {
  ...ONE_APP,
  agents: [{ id: 'rack-12-node', count: 8, resources: RESOURCES }],
  actions: NAMES.map((name, n) => submit(10_000 + 3000 * n, `/prod/eu-west/payments/${name}`, n === 1 ? 9 : 1, 2)),
  untilMs: 60_000,
}

interface Window {
  readonly width: number
  readonly height: number
  /** The least height of the diagram with its heads. */
  readonly diagramPx: number
}

const random = randomLcg(0.75)
const between = (from: number, to: number): number => Math.round(from + random() * (to - from))
/** One window from each range of widths, so that every layout is met. */
const SEEDED = (
  [
    [340, 600],
    [601, 800],
    [801, 1100],
    [1101, 1400],
    [1401, 2200],
  ] as const
).map(([from, to]): Window => {
  const height = between(from < 600 ? 560 : 360, 1100)
  return { width: between(from, to), height, diagramPx: Math.round(0.4 * height) }
})

/** The windows of a group share one page, which is resized at each step. */
const WINDOWS: Readonly<Record<string, readonly Window[]>> = {
  'common windows': [
    { ...PHONE, diagramPx: 330 },
    { width: 683, height: 325, diagramPx: 200 },
    { width: 1280, height: 600, diagramPx: 450 },
    { ...LAPTOP, diagramPx: 500 },
  ],
  'seeded windows': SEEDED,
  'an embed': [{ width: 800, height: 450, diagramPx: 360 }],
}

async function load(mesoscope: Mesoscope, document: object | string): Promise<void> {
  await mesoscope.page.evaluate((given) => window.mesoscope.load(given), document)
}

async function toEnd(mesoscope: Mesoscope): Promise<void> {
  await mesoscope.computed()
  await mesoscope.goto((await mesoscope.state()).records - 1)
  await mesoscope.drawn()
}

const diagramHeight = (page: Page): Promise<number> =>
  page.locator('[data-diagram]').evaluate((diagram) => diagram.getBoundingClientRect().height)

for (const [name, windows] of Object.entries(WINDOWS)) {
  test(`in ${name} each step has its reason and Next in view, and nothing is cut${nightlyIf(windows === SEEDED)}`, async ({
    mesoscope,
    page,
  }) => {
    test.slow()
    const inEachWindow = async (look: (size: string, diagramPx: number) => Promise<void>): Promise<void> => {
      for (const { width, height, diagramPx } of windows) {
        await page.setViewportSize({ width, height })
        await look(`${width}×${height}`, diagramPx)
      }
    }
    await page.setViewportSize({ width: windows[0].width, height: windows[0].height })
    await new Overview(mesoscope).open(`${name === 'an embed' ? '?embed=1' : ''}#/s/playground?v=1&view=overview`)
    const check = new ScreenCheck(page, { wantsScrollSigns: true })
    const next = mesoscope.button('narration.next')
    const headline = mesoscope.caption.getByRole('heading').first()
    await load(mesoscope, ONE_APP)
    await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 4 }))
    for (let step = 1; step <= 6; step += 1) {
      await next.click()
      await page.mouse.move(0, 0)
      await inEachWindow(async (size, diagramPx) => {
        await check.look(`step ${step}, ${size}`, [
          next,
          mesoscope.scrubber,
          headline,
          mesoscope.caption.locator('[data-why]'),
        ])
        expect(await diagramHeight(page), size).toBeGreaterThanOrEqual(diagramPx)
      })
    }
    await load(mesoscope, POWER_OFF)
    await toEnd(mesoscope)
    const withSheet = new Set<string>()
    await inEachWindow(async (size) => {
      await check.look(`the result of a fault, ${size}`, [next, headline])
      if (await page.locator('footer [data-command=break]').isVisible()) withSheet.add(size)
    })
    await inEachWindow(async (size) => {
      if (!withSheet.has(size)) return
      await settled(page)
      await mesoscope.openSheet()
      await check.look(`the apps, ${size}`, [next, page.locator('[data-app]').first()])
      expect((await mesoscope.scrubber.boundingBox()).width).toBeGreaterThanOrEqual(100)
    })
    check.expectNothingBroken()
  })
}

function lookAtFrame(check: ScreenCheck, mesoscope: Mesoscope, name: string): Promise<void> {
  const { page } = mesoscope
  return check.look(name, [
    page.getByRole('complementary', { name: mesoscope.word('shell.left') }).locator('h2, p, button:visible'),
    page.getByRole('contentinfo').locator('li, button:visible'),
    page.getByRole('tab'),
    new Cluster(mesoscope).button('addMenu'),
  ])
}

test('on a laptop nothing needs scrolling with the first form, a contest or a BCS process', async ({
  mesoscope,
  page,
}) => {
  test.slow()
  const check = new ScreenCheck(page, { wantsScrollSigns: true })
  const overview = new Overview(mesoscope)
  await overview.open()
  await lookAtFrame(check, mesoscope, 'the form for the first app')
  await overview.example('plain')
  await overview.experiment('Let two teams compete').click()
  await expect(page.locator('[data-framework]')).toHaveCount(2)
  await overview.skipToResult()
  await page.mouse.move(0, 0)
  await lookAtFrame(check, mesoscope, 'a contest')
  await load(mesoscope, '#/s/bcs-launch?v=1&view=overview')
  await toEnd(mesoscope)
  await lookAtFrame(check, mesoscope, 'a BCS process')
  check.expectNothingBroken()
})

test('on a laptop with four apps, a wait after a fault has its experiments and a fix in view', async ({
  mesoscope,
  page,
}) => {
  test.slow()
  const [web, api, db, powerOff] = POWER_OFF.actions
  const withMem = (action, mem: number) => ({ ...action, app: { ...action.app, mem } })
  const actions = [
    web,
    api,
    withMem(db, 2048),
    withMem(submit(35_000, '/cache', 3, 1), 256),
    { ...powerOff, atMs: 45_000 },
  ]
  await new Cluster(mesoscope).open({ ...POWER_OFF, seed: 1, actions })
  await mesoscope.scrubber.press('End')
  const fix = mesoscope.caption.getByRole('button', { name: /apply this fix$/ }).first()
  await expect(fix).toBeVisible({ timeout: 50_000 })
  const check = new ScreenCheck(page, { wantsScrollSigns: true })
  await check.look('the wait', [mesoscope.caption.getByRole('group').getByRole('button'), fix])
  check.expectNothingBroken()
})

test('on a laptop three apps need no scrolling, and their comparison keeps its controls in view', async ({
  mesoscope,
  page,
}) => {
  const compare = new ComparePage(mesoscope)
  await new Cluster(mesoscope).open(POWER_OFF)
  await toEnd(mesoscope)
  await expect(page.locator('[data-app]')).toHaveCount(3)
  const check = new ScreenCheck(page, { wantsScrollSigns: true })
  await lookAtFrame(check, mesoscope, 'three apps')
  await mesoscope.goto(await mesoscope.find({ type: 'sent', name: 'RunTaskMessage' }))
  await page.keyboard.press('x')
  await mesoscope.menuItem(mesoscope.word('act.crash')).click()
  await mesoscope
    .menuItem(mesoscope.actionLabel('crashAgent', { name: 'agent-1' }))
    .first()
    .click()
  await expect(page).toHaveURL(/kept=\w+\.b1\./)
  await page.keyboard.press('c')
  await expect(compare.outcomes).toBeVisible()
  await check.look('the incidents', [compare.outcomes.locator('[data-cause]').first(), compare.button('close')])
  await page.getByRole('radio', { name: mesoscope.word('depth.1') }).check()
  await check.look('the comparison', [compare.button('goFirst'), compare.difference, compare.button('close')])
  check.expectNothingBroken()
})

test('a large window enlarges the tracks, and a click still meets the bar under the pointer', async ({
  mesoscope,
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 950 })
  await new Cluster(mesoscope).open(POWER_OFF)
  await toEnd(mesoscope)
  const timeline = page.locator('[data-timeline]')
  const head = await timeline.locator('[data-app="/api"]').boundingBox()
  expect(head.height).toBeGreaterThan(27)
  const gap = await timeline.locator('[data-variant=missing]').last().boundingBox()
  // These are the ends of the row and of the gap, which an error of scale would miss.
  const [x, y] = [gap.x + gap.width - 20, head.y + head.height - 4]
  await page.mouse.click(x, y)
  const card = timeline.getByRole('status')
  await expect(card).toContainText('/api: 1 of 2')
  const box = await card.boundingBox()
  expect(Math.abs(box.x + box.width / 2 - x)).toBeLessThan(2)
  expect(Math.abs(box.y + box.height - head.y)).toBeLessThan(8)
})

test('at 320 px with a wide font, no name of a lane breaks, and the play bar’s buttons share a line', async ({
  mesoscope,
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 568 })
  await page.addInitScript(() => {
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(':root { --font-sans: "DejaVu Sans", Verdana !important }')
    document.adoptedStyleSheets = [sheet]
  })
  await new Overview(mesoscope).open()
  const textHeights = await page.locator('[data-lane] b').evaluateAll((names) =>
    names.map((name) => {
      const { paddingTop, paddingBottom } = getComputedStyle(name)
      return name.clientHeight - parseFloat(paddingTop) - parseFloat(paddingBottom)
    }),
  )
  expect(textHeights).toEqual([14, 14, 14, 14, 14])
  const [next, app] = await Promise.all(['narration.next', 'act.app'].map((key) => mesoscope.button(key).boundingBox()))
  expect(app.y).toBe(next.y)
  const buttons = await page
    .locator('footer button:visible')
    .evaluateAll((all) =>
      all.map((button) => ({ name: button.ariaLabel ?? button.textContent, box: button.getBoundingClientRect() })),
    )
  const onLine = buttons.filter(({ box }) => box.top >= next.y && box.right <= 320)
  expect(onLine.map(({ name }) => name)).toEqual(['Back', 'Play', 'Next', 'Break it', 'App'])
})

for (const [lang, width, height, rows] of [
  ['en', LAPTOP.width, LAPTOP.height, 3],
  ['zh', 1920, 950, 6],
] as const) {
  test(`of 8 apps with long names, ${rows} get a row at ${height} px, and trouble comes first`, async ({ page }) => {
    await page.setViewportSize({ width, height })
    const mesoscope = new Mesoscope(page, lang)
    const check = new ScreenCheck(page, { wantsScrollSigns: true })
    await new Overview(mesoscope).open(`#/s/playground?v=1&lang=${lang}`)
    await load(mesoscope, CROWDED)
    await toEnd(mesoscope)
    const heads = page.locator('[data-app]')
    await expect(heads).toHaveCount(rows)
    await expect(heads.first()).toHaveAttribute('data-app', /too-big$/)
    await check.look('folded', [heads])
    await page.locator('[data-head=rest] button').click()
    await page.mouse.move(0, 0)
    await expect(page.locator('[data-app$=gateway]')).toBeVisible()
    await check.look('unfolded')
    check.expectNothingBroken()
  })
}

test('on a phone a message can be lost at once, More opens the rest, and playing closes it', async ({
  mesoscope,
  page,
}) => {
  await page.setViewportSize(PHONE)
  await new Cluster(mesoscope).open(ONE_APP)
  await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 4 }))
  await mesoscope.button('narration.next').click()
  const before = await diagramHeight(page)
  await expect(mesoscope.caption.getByRole('button', { name: 'Lose this message' })).toBeInViewport({ ratio: 1 })
  await page
    .locator('[data-words]')
    .getByRole('button', { name: mesoscope.word('shell.more'), exact: true })
    .click()
  const check = new ScreenCheck(page)
  await check.look('open', [mesoscope.caption.getByRole('button'), mesoscope.button('narration.next')])
  check.expectNothingBroken()
  await mesoscope.button('transport.play').click()
  await expect.poll(() => diagramHeight(page)).toBe(before)
})

test('on a phone the whole result of a fault stands above Try next', async ({ mesoscope, page }) => {
  await page.setViewportSize(PHONE)
  await new Cluster(mesoscope).open({ ...POWER_OFF, actions: [...ONE_APP.actions, POWER_OFF.actions.at(-1)] })
  await mesoscope.scrubber.press('End')
  await expect(mesoscope.caption.getByRole('heading').first()).toContainText('was down')
  await expect(async () => {
    const result = await page.locator('[data-result]').boundingBox()
    const tryNext = await mesoscope.caption.getByRole('group').boundingBox()
    expect(result.y + result.height).toBeLessThanOrEqual(tryNext.y)
  }).toPass()
})

test('the first Tab offers a skip to Next, which also comes right after the top bar', async ({ mesoscope, page }) => {
  const keyboard = new Keyboard(page)
  const next = mesoscope.button('narration.next')
  await mesoscope.open('#/s/first-app?v=1')
  await keyboard.press('Tab')
  await expect(mesoscope.button('shell.skipToNext')).toBeFocused()
  await expect(mesoscope.button('shell.skipToNext')).toBeInViewport({ ratio: 1 })
  await keyboard.press('Enter')
  await expect(next).toBeFocused()
  await page.getByRole('banner').getByRole('button').last().focus()
  await keyboard.tabTo(next, 'Tab', 3)
})
