/** Flow's boxes and their popovers. `ui/flow/Heads.test.tsx` and `truth.test.ts` check what the boxes say. */
import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { DEMO } from '#features/lessons/content/lessons/demo.ts'
import { THREE_REASONS } from '#features/lessons/content/lessons/three-reasons.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { expectAccessible } from '../pages/accessible.ts'
import { LessonPage } from '../pages/lesson.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const WEB = { id: '/web', cmd: './serve', cpus: 1, mem: 512, instances: 3 }
const POWER_OFF = { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }
const COMPETITION = [
  { atMs: 20_000, do: 'submitTasks', framework: 'batch', tasks: [{ id: 'train', count: 30, cpus: 1, mem: 256 }] },
  { atMs: 25_000, do: 'submitApp', framework: 'marathon', app: { ...WEB, id: '/api' } },
]

const boxOf = (page: Page, id: string) => page.locator(`[data-flow] [data-head="${id}"]`)
const popoverOf = (page: Page) => page.locator('[data-flow] [data-component]')

async function goToTime(mesoscope: Mesoscope, atMs: number): Promise<void> {
  const lines = (await mesoscope.page.evaluate(() => window.mesoscope.lines(0, 3000))).trim().split('\n')
  await mesoscope.goto(lines.map((line) => JSON.parse(line)).findLast(({ at }) => at <= atMs).i)
}

/** Opens Flow, paused at a time, on a cluster whose first host has three instances of /web. */
async function openAt(
  mesoscope: Mesoscope,
  atMs: number,
  actions: readonly object[] = [],
  hosts = 2,
  frameworks: readonly object[] = [],
): Promise<void> {
  const { page } = mesoscope
  await mesoscope.open('#/s/playground?v=1')
  await page.evaluate((scenario) => window.mesoscope.load(scenario), {
    version: 1,
    agents: [{ id: 'agent', count: hosts, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      { id: 'batch', kind: 'batch', role: 'batch', suppressWhenIdle: true, tasks: [] },
      ...frameworks,
    ],
    actions: [{ atMs: 7000, do: 'submitApp', framework: 'marathon', app: WEB }, ...actions],
    untilMs: 120_000,
  })
  await page.keyboard.press('v')
  await expect(boxOf(page, 'master')).toBeVisible()
  await goToTime(mesoscope, atMs)
}

test('a host’s popover tells truth from belief, and takes and returns the focus', async ({ mesoscope, page }) => {
  await openAt(mesoscope, 15_000, [POWER_OFF])
  await boxOf(page, 'agent-1').getByRole('button', { name: 'agent-1', exact: true }).press('Enter')
  await expect(popoverOf(page)).toBeFocused()
  await expect(popoverOf(page)).not.toContainText('Master’s view')

  await mesoscope.button('narration.next').click()
  await expect(popoverOf(page)).toContainText('powered off')
  await expect(popoverOf(page)).toContainText('Used by tasks0 CPUs, 0 MBMaster’s view3 CPUs, 1.5 GB')
  await expectAccessible(page, { name: 'a host’s popover' }, 'all')

  await popoverOf(page)
    .getByRole('button', { name: /^\/web: dead/ })
    .first()
    .press('Enter')
  await expect(popoverOf(page)).toContainText(/in the master.*out of date/)
  await page.keyboard.press('Escape')
  await expect(popoverOf(page)).toHaveCount(0)
  await expect(boxOf(page, 'agent-1').getByRole('button', { name: 'agent-1', exact: true })).toBeFocused()
})

test('a task keeps its state machines while it plays, and in a link', async ({ mesoscope, page }) => {
  await openAt(mesoscope, 15_000, [POWER_OFF])
  const task = boxOf(page, 'agent-1').locator('[data-task]').last()
  const id = await task.getAttribute('data-task')
  await task.click()
  await expect(popoverOf(page)).toHaveAttribute('data-component', id)
  await expect(popoverOf(page)).not.toContainText('out of date')
  await mesoscope.button('transport.play').click()
  await expect(popoverOf(page)).toContainText('out of date', { timeout: 30_000 })
  await mesoscope.button('transport.pause').click()
  await expect(page).toHaveURL(/open=task/)
  await page.reload()
  await expect(popoverOf(page)).toHaveAttribute('data-component', id)
  await expectAccessible(page, { name: 'a task’s popover' }, 'all')

  await popoverOf(page)
    .getByRole('button', { name: /in the master/ })
    .click()
  const chart = page.locator('[data-machine]')
  await expect(chart).toBeVisible()
  const flow = await page.locator('[data-flow]').boundingBox()
  expect((await chart.boundingBox()).x).toBeGreaterThanOrEqual(flow.x + flow.width)
})

test('the master’s popover changes a weight without playing, and on a phone a popover is a sheet', async ({
  mesoscope,
  page,
}) => {
  await openAt(mesoscope, 28_000, COMPETITION)
  await boxOf(page, 'master').click()
  await expect(popoverOf(page).locator('[data-share=batch]')).toContainText('63% dominant')
  await expectAccessible(page, { name: 'the master’s popover' }, 'all')
  await popoverOf(page).locator('[data-share=batch]').getByRole('button').last().dblclick()
  await expect(boxOf(page, 'batch')).toContainText('÷ 3')
  const { playing, scenario } = await mesoscope.state()
  expect(playing).toBe(false)
  expect(scenario.actions.filter((action) => action.do === 'setWeight')).toMatchObject([{ weight: 3 }])

  await popoverOf(page).getByRole('button', { name: 'Close' }).click()
  await page.setViewportSize({ width: 390, height: 664 })
  await boxOf(page, 'marathon').click()
  await expect(popoverOf(page)).toBeInViewport({ ratio: 0.99 })
  await mesoscope.button('narration.back').click()
  await popoverOf(page).getByRole('button', { name: 'Close' }).click()
  await expect(popoverOf(page)).toHaveCount(0)
})

test('a popover is part of a picture, with its dead tasks struck through, and shows the moment of a selected row', async ({
  mesoscope,
  page,
}) => {
  await openAt(mesoscope, 25_000, [POWER_OFF])
  await boxOf(page, 'agent-1').getByRole('button', { name: 'agent-1', exact: true }).press('Enter')
  await mesoscope.openExports()
  const [download] = await Promise.all([page.waitForEvent('download'), mesoscope.button('share.svg').click()])
  const svg = await readFile(await download.path(), 'utf8')
  expect(svg).toContain('Master’s view')
  expect(svg).not.toContain('Restart agent-1')
  // The host's block, and the three tasks in the popover.
  expect(svg.match(/text-decoration="line-through"[^>]*>\/web</g)).toHaveLength(4)
  await mesoscope.button('dialog.close').and(mesoscope.dialog.getByRole('button')).first().click()
  await popoverOf(page).getByRole('button', { name: 'Close' }).click()

  await page.getByRole('option', { name: /^\/web ×\s3 running/ }).click()
  await boxOf(page, 'agent-1').getByRole('button', { name: 'agent-1', exact: true }).press('Enter')
  await expect(popoverOf(page).locator('header')).toContainText(/running\s*at 8/)
  await expect(popoverOf(page)).toContainText('Used by tasks3 CPUs')
  await expect(popoverOf(page).getByRole('button', { name: 'Restart agent-1' })).toBeVisible()
})

for (const width of [1366, 390])
  test(`at ${width} px, a double click powers a host off once, and no notice covers it`, async ({
    mesoscope,
    page,
  }) => {
    await openAt(mesoscope, 40_000, [{ ...POWER_OFF, agent: 'agent-2' }])
    await page.setViewportSize({ width, height: 660 })
    // An action in the past creates a branch, and a notice says so.
    await goToTime(mesoscope, 15_000)
    const box = boxOf(page, 'agent-1')
    await box.getByRole('button', { name: 'Power off agent-1' }).dblclick({ delay: 80 })
    const notice = await page.locator('li[data-tone]').first().boundingBox()
    expect(notice.y + notice.height).toBeLessThan((await box.boundingBox()).y)
    await expect(box).toHaveAttribute('data-trouble')
    const { scenario } = await mesoscope.state()
    expect(scenario.actions.filter(({ agent }) => agent === 'agent-1')).toMatchObject([{ do: 'powerOff' }])
  })

test('hosts that are out of view are counted, a narrow dead host says so, and a link scrolls to its popover', async ({
  mesoscope,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 650 })
  await openAt(mesoscope, 25_000, [POWER_OFF], 9)
  await expect(boxOf(page, 'agent-1').getByText('powered off')).toBeVisible()
  await expect(boxOf(page, 'agent-9')).not.toBeInViewport()
  await page.getByRole('button', { name: /more hosts ›/ }).click()
  await expect(boxOf(page, 'agent-9')).toBeInViewport()
  await expect(page.getByRole('button', { name: /‹ \d more hosts/ })).toBeVisible()

  await boxOf(page, 'agent-9').getByRole('button', { name: 'agent-9', exact: true }).press('Enter')
  await expect(page).toHaveURL(/open=.*agent-9/)
  await page.reload()
  await expect(popoverOf(page)).toContainText('agent-9')
  await expect(boxOf(page, 'agent-9')).toBeInViewport({ ratio: 0.9 })
})

test.describe('on a phone, Flow has 45% of the height', () => {
  test.use({ viewport: { width: 390, height: 664 } })

  async function expectRoom(page: Page, row = /^ping \d of 5/): Promise<void> {
    await expect(page.getByRole('option', { name: row }).last()).toBeInViewport()
    expect((await page.locator('[data-flow]').boundingBox()).height).toBeGreaterThanOrEqual(0.45 * 664)
  }

  test('in a shared link, whose note comes before the result', async ({ mesoscope, page }) => {
    await openAt(mesoscope, 115_000, [POWER_OFF])
    await expect(page).toHaveURL(/at=\d{3}/)
    const say = Buffer.from('agent-1 lost power. Why does it take so long until /web is back?').toString('base64url')
    const link = `${page.url()}&say=${say}`
    await page.goto('about:blank')
    await page.goto(link)
    await expect(page.locator('[data-flow] [data-host]').first()).toBeInViewport()
    const headline = page.locator('[data-caption] h2')
    for (const one of [headline, page.getByRole('button', { name: 'Watch how it happened' })])
      await expect(one).toBeInViewport({ ratio: 0.99 })
    const note = await page.locator('[data-shared-note]').boundingBox()
    expect(note.y).toBeLessThan((await headline.boundingBox()).y)
  })

  test('in the demo, with its answers, the pings and the outage’s figures', async ({ page }) => {
    await page.goto(`/${await linkOfLesson(DEMO, true)}&p=5`)
    const answers = page.locator('[data-question] button')
    await expect(answers.last()).toBeInViewport({ ratio: 0.99 })
    await expectRoom(page)
    await answers.first().click()
    await expect(page.getByText('pulling the image')).toBeInViewport({ ratio: 0.99 })
    await expectRoom(page)
  })

  test('at a goal, with its newest hint, and at an ending', async ({ mesoscope, page }) => {
    const shown = new LessonPage(mesoscope, THREE_REASONS)
    const part = THREE_REASONS.parts.findIndex(({ goal }) => goal)
    await page.goto(`/${await linkOfLesson(THREE_REASONS, true)}&p=${part + 1}`)
    await expect(shown.region.locator('[data-met=false]')).toBeInViewport({ ratio: 0.99 })
    await expectRoom(page, /^declines/)
    const help = shown.region.getByRole('button', { name: /^Hint|cause|solution$/ })
    for (const piece of ['Hint 1', 'Hint 2', 'Root cause', 'Sample solution']) {
      await expect(help).toBeInViewport({ ratio: 0.99 })
      await help.click()
      await expect(shown.region.locator('[data-help]', { hasText: piece })).toBeInViewport({ ratio: 0.95 })
    }
    await expectRoom(page, /^launch \/admin/)
    await shown.mainButton.click()
    await expect(shown.headline(part + 1)).toBeVisible()
    await shown.mainButton.click()
    for (const one of [shown.ending.getByText(THREE_REASONS.takeaways.at(-1).en), shown.mainButton])
      await expect(one).toBeInViewport({ ratio: 0.99 })
    await expectRoom(page, /^launch \/admin/)
  })
})

test('the boxes of three schedulers and nine hosts cut no text at 1366×650', async ({ mesoscope, page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  const hoarder = { id: 'reports', kind: 'hoarder', role: 'reports', startAtMs: 15_000 }
  await openAt(mesoscope, 28_500, COMPETITION, 9, [hoarder])
  await expect(page.locator('[data-head]', { hasText: 'share' })).toHaveCount(3)
  await expect(page.locator('[data-offered-to=reports]')).toHaveCount(9)
  const outside = await page.locator('[data-flow] [data-head] :is(text, b, small, strong)').evaluateAll((texts) =>
    texts.flatMap((text) => {
      const range = document.createRange()
      range.selectNodeContents(text)
      const { left, right, top, bottom } = range.getBoundingClientRect()
      const box = text.closest('[data-head]').getBoundingClientRect()
      return left < box.left || right > box.right || top < box.top || bottom > box.bottom ? text.textContent : []
    }),
  )
  expect(outside).toEqual([])
})
