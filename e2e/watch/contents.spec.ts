/** What a row carries hangs below it, and travels with its arrow. */
import { readFile } from 'node:fs/promises'
import { deflateRawSync } from 'node:zlib'
import type { Page } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

const WEB = { id: '/web', cmd: 'serve', cpus: 1, mem: 512, instances: 3 }
const SUBMIT = { atMs: 10_000, do: 'submitApp', framework: 'marathon', app: WEB }
const CLUSTER = {
  version: 1,
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [SUBMIT],
  untilMs: 140_000,
}

const contentsIn = (page: Page, kind = '') => page.locator(kind ? `[data-contents=${kind}]` : '[data-contents]')

/** Opens a run at the Overview, just before the first message with this name is sent. */
async function openBefore(mesoscope: Mesoscope, name: string, changes: object = {}): Promise<void> {
  const packed = deflateRawSync(JSON.stringify({ ...CLUSTER, ...changes })).toString('base64url')
  await mesoscope.open(`#/d/${packed}?v=1&view=overview`)
  await mesoscope.computed()
  await mesoscope.goto((await mesoscope.find({ type: 'sent', name })) - 1)
}

async function stepTo(mesoscope: Mesoscope, kind: string): Promise<void> {
  await expect(async () => {
    if ((await contentsIn(mesoscope.page, kind).count()) === 0) await mesoscope.button('narration.next').click()
    await expect(contentsIn(mesoscope.page, kind)).toBeVisible({ timeout: 500 })
  }).toPass({ intervals: [0] })
}

test.describe('at rest', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  for (const [name, viewport] of Object.entries({ laptop: LAPTOP, phone: PHONE }))
    test(`each step of a launch shows its contents whole, below its label, on a ${name}${nightlyIf(viewport === LAPTOP)}`, async ({
      mesoscope,
      page,
    }) => {
      await page.setViewportSize(viewport)
      await openBefore(mesoscope, 'POST /v2/apps')
      for (const kind of ['request', 'offer', 'accept', 'decline', 'launch', 'status']) {
        await stepTo(mesoscope, kind)
        await expect(contentsIn(page)).toHaveCount(1)
        await expect(contentsIn(page)).toBeInViewport({ ratio: 0.99 })
        const [label, card] = [
          await page.locator('.row.current [data-row-label]').boundingBox(),
          await contentsIn(page).boundingBox(),
        ]
        expect(card.y, kind).toBeGreaterThan(label.y + label.height)
      }
      await expect(mesoscope.caption).not.toContainText('It carries')
    })

  test('a finished launch fits a laptop, and a selected row has its contents, which cover no row', async ({
    mesoscope,
    page,
  }) => {
    await openBefore(mesoscope, 'ACCEPT')
    const accept = await mesoscope.find({ type: 'sent', name: 'ACCEPT' })
    await mesoscope.goto(accept + 450)
    await expect(contentsIn(page)).toHaveCount(0)
    await expect(page.locator('.row .phase')).toHaveText(['Request', 'Offer', 'Decision', 'Launch', 'Status'])
    await expect(page.locator('.row .step')).toHaveText(['4', '5', '6', '7', '8', '9', '10', '11', '12'])
    for (const row of await page.locator('.row > .target').all()) await expect(row).toBeInViewport({ ratio: 0.99 })
    await expect(page.locator('.row.bold, [data-head][data-active]')).toHaveCount(0)
    const states = page.locator('.row .mark text').filter({ visible: true })
    await expect(states).toHaveCount(0)
    await page.locator('[data-row-label]', { hasText: 'accepts' }).hover()
    await expect(states).toHaveText(['task staging'])

    await mesoscope.rowOf(accept).locator('[data-row-label]').click()
    await expect(page.getByRole('img', { name: 'Accepted: /web × 3 on agent-1, and 1 CPU goes back' })).toBeVisible()
    const [card, decline] = [await contentsIn(page).boundingBox(), page.locator('.row.decline')]
    expect((await decline.locator('.target').boundingBox()).y).toBeGreaterThanOrEqual(card.y + card.height)
    await expect(decline).toHaveClass(/later/)
    await decline.click()
    await expect(contentsIn(page, 'decline')).toBeVisible()

    // A clicked row stays under the pointer when the card above it closes.
    await page.keyboard.press('Escape')
    await page.getByRole('radio', { name: mesoscope.word('depth.1') }).check()
    const [upper, lower] = [page.locator('.row.status').nth(-4), page.locator('.row.status').nth(-3)]
    await upper.locator('[data-row-label]').click()
    await expect(contentsIn(page, 'status')).toBeVisible()
    await lower.scrollIntoViewIfNeeded()
    const topOfLower = async () => (await lower.locator('.target').boundingBox()).y
    const before = await topOfLower()
    await lower.locator('[data-row-label]').click()
    await expect(lower).toHaveAttribute('aria-pressed', 'true')
    await expect.poll(topOfLower).toBeCloseTo(before, 0)
  })

  test('at Messages, they lie on no text of the messages that are still in flight', async ({ mesoscope, page }) => {
    await openBefore(mesoscope, 'ACCEPT')
    await page.getByRole('radio', { name: mesoscope.word('depth.1') }).check()
    await page.getByRole('button', { name: /^Follow:/ }).click()
    await page.getByRole('menuitemradio', { name: 'everything' }).click()
    await stepTo(mesoscope, 'accept')
    await expect(page.locator('[data-phase=flying]').first()).toBeAttached()
    const check = new ScreenCheck(page)
    await check.look('an accept')
    check.expectNothingBroken()
  })

  test('in a low diagram they are one line', async ({ mesoscope, page }) => {
    await page.setViewportSize({ width: 683, height: 325 })
    await openBefore(mesoscope, 'ACCEPT')
    await stepTo(mesoscope, 'accept')
    await expect(contentsIn(page)).toBeInViewport({ ratio: 0.99 })
    expect((await contentsIn(page).boundingBox()).height).toBeLessThan(40)
  })

  test('a saved picture has them, with a name as text', async ({ mesoscope, page }) => {
    const id = '<b>a&b'
    const frameworks = [{ id: 'jobs', kind: 'batch', tasks: [{ id, cpus: 3, mem: 64 }] }]
    await openBefore(mesoscope, 'ACCEPT', { frameworks, actions: [] })
    await stepTo(mesoscope, 'accept')
    await expect(contentsIn(page)).toContainText(id)
    await mesoscope.openExports()
    const download = page.waitForEvent('download')
    await mesoscope.button('share.svg').click()
    const svg = await readFile(await (await download).path(), 'utf8')
    expect(svg).toContain('1 CPU goes back')
    expect(svg).toContain('>&lt;b&gt;a&amp;b</text>')
  })
})

/** Presses Next, and notes the contents in each frame until the cursor has moved, or else until they show `lastText`. */
function framesOfNext(mesoscope: Mesoscope, lastText = '') {
  return mesoscope.button('narration.next').evaluate(async (next: HTMLElement, last) => {
    const cursorOf = () => window.mesoscope.getState().record
    const [start, frames] = [cursorOf(), []]
    next.click()
    while (last ? !frames.at(-1)?.text.includes(last) : cursorOf() === start) {
      await new Promise(requestAnimationFrame)
      const card = document.querySelector('[data-contents]')
      if (card) frames.push({ x: card.getBoundingClientRect().x, text: card.ariaLabel })
    }
    return frames
  }, lastText)
}

test('on Next, an accept travels from the scheduler to the master', async ({ mesoscope }) => {
  await openBefore(mesoscope, 'ACCEPT')
  const xs = (await framesOfNext(mesoscope)).filter(({ text }) => text.startsWith('Accepted')).map(({ x }) => x)
  expect(xs).toEqual(xs.toSorted((a, b) => a - b))
  expect(xs.at(-1)).toBeGreaterThan(xs[0])
})

test('on Next, the list scrolls smoothly to make room for a row', async ({ mesoscope, page }) => {
  await page.setViewportSize(PHONE)
  await page.clock.install()
  await openBefore(mesoscope, 'RunTaskMessage')
  await stepTo(mesoscope, 'launch')
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5000))
  const chapters = page.locator('[data-diagram] ol')
  const scrollTop = () =>
    chapters.evaluate(async (list) => {
      await new Promise((resolve) => new ResizeObserver(resolve).observe(list)) // The list scrolls before a paint.
      return list.parentElement.scrollTop
    })
  const tops = [await scrollTop()]
  await page.keyboard.press('ArrowRight')
  for (let frame = 0; frame < 8; frame += 1) {
    tops.push(await scrollTop())
    await page.clock.runFor(40)
  }
  expect(tops).toEqual(tops.toSorted((a, b) => a - b))
  expect(new Set(tops).size).toBeGreaterThan(3)
})

test('at Messages, a chapter without messages says so', async ({ mesoscope }) => {
  await mesoscope.open('#/s/idea-7-freed-before-ack?v=1&view=sequence&depth=1')
  await mesoscope.computed()
  await mesoscope.goto(87)
  await expect(mesoscope.diagram).toContainText(mesoscope.word('diagram.noRows'))
})

test('missed pings fill up before the agent is marked unreachable', async ({ mesoscope, page }) => {
  await page.setViewportSize(PHONE)
  await openBefore(mesoscope, 'ACCEPT', { actions: [SUBMIT, { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }] })
  await mesoscope.goto(await mesoscope.find({ type: 'lost', name: 'PingSlaveMessage' }))
  await expect(contentsIn(page, 'wait')).toContainText('ping 1 of 5')
  const frames = await framesOfNext(mesoscope, '5 of 5 pings')
  const missed = frames.map(({ text }) => Number(/(\d) of 5/.exec(text)?.[1] ?? 0))
  expect(missed).toEqual(missed.toSorted((a, b) => a - b))
  expect(new Set(missed).size).toBeGreaterThan(2)
  await expect(contentsIn(page)).toBeInViewport({ ratio: 0.99 })
})
