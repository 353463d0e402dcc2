/** The sequence diagram at all depths. */
import { readFileSync } from 'node:fs'
import { BUILT_IN } from '#content/scenarios/index.ts'
import { nightlyIf } from '../nightly.ts'
import { diagramProblems } from '../pages/diagram.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const FIVE_INSTANCES = {
  version: 1,
  agents: [1, 2, 3].map((n) => ({ id: `agent-${n}`, resources: 'cpus:4;mem:4096' })),
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    {
      atMs: 10_000,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/web', cmd: 'serve', cpus: 1, mem: 128, instances: 5 },
    },
  ],
}

/** Opens a depth at the last message of a launch of five instances. */
async function afterLaunch(mesoscope: Mesoscope, depth: 1 | 2 | 3): Promise<void> {
  await mesoscope.open()
  await mesoscope.page.evaluate((scenario) => window.mesoscope.load(scenario), FIVE_INSTANCES)
  await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 12 }))
  await mesoscope.chooseDepth(depth)
  await expect(mesoscope.diagram).toBeVisible()
}

for (const [width, height, lang] of [
  [1366, 650, 'en'],
  [1366, 650, 'zh'],
  [390, 664, 'en'],
  [390, 664, 'zh'],
] as const) {
  test(`no label of a built-in scenario is cut, slanted or covered at any depth: ${width} px, ${lang}${nightlyIf(width > 390 || lang === 'zh')}`, async ({
    page,
  }) => {
    test.slow()
    await page.setViewportSize({ width, height })
    await new Mesoscope(page, lang).open(`#/s/playground?v=1&lang=${lang}`)
    const problems: string[] = []
    for (const { id } of BUILT_IN) problems.push(...(await diagramProblems(page, id)))
    expect(problems).toEqual([])
  })
}

test('a Docker launch has its pull as a bar, also in a saved picture, and its phase in view', async ({
  mesoscope,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await mesoscope.open('#/s/docker-app?v=1&depth=2')
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'RegisterExecutorMessage' }))
  await expect(mesoscope.diagram.getByText(/^docker pull nginx:1.27 · /)).toBeInViewport()
  await expect(mesoscope.diagram.locator('.activation')).toHaveCount(2)
  await expect(mesoscope.diagram.locator('.created')).toHaveText('mesos-docker-executor')
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'fork' }))
  // A phase's badge shows while its element passes the chapter's line.
  await expect(async () => {
    const line = await mesoscope.diagram.locator('[data-chapter] > [aria-expanded=true]').boundingBox()
    const phase = await mesoscope.diagram.locator('[data-name=Launch]').boundingBox()
    expect(line && phase && phase.y < line.y + 5 && phase.y + phase.height > line.y + line.height).toBe(true)
  }).toPass()
  await mesoscope.openExports()
  const download = page.waitForEvent('download')
  await mesoscope.button('share.svg').click()
  const svg = readFileSync(await (await download).path(), 'utf8')
  for (const part of ['>mesos-docker-executor<', 'docker inspect', 'width="10"']) expect(svg).toContain(part)
})

test('Inside follows one instance; all rows are reached by scrolling, though few are drawn', async ({
  mesoscope,
  page,
}) => {
  await afterLaunch(mesoscope, 3)
  await expect(mesoscope.diagram).toContainText(/\d+ rows hidden/)
  await page.getByRole('button', { name: /^Follow: instance \d of 5/ }).click()
  await page.getByRole('menuitemradio', { name: 'everything' }).click()
  await expect(mesoscope.diagram).not.toContainText('rows hidden')
  await expect(mesoscope.diagram.locator('.current')).toBeInViewport()
  const request = mesoscope.rowOf(await mesoscope.find({ type: 'sent', step: 4 }))
  await expect(request).toHaveCount(0)
  expect(await mesoscope.rows.count()).toBeLessThan(40)
  await mesoscope.diagram.hover()
  await expect(async () => {
    await page.mouse.wheel(0, -2000)
    await expect(request).toBeInViewport({ timeout: 200 })
  }).toPass()
})

test('a folded program unfolds instead of another, and a lane can be hidden', async ({ mesoscope, page }) => {
  await page.setViewportSize({ width: 1280, height: 768 })
  await afterLaunch(mesoscope, 3)
  const folded = page.getByRole('button', { name: /parts: expand/ })
  const name = String(await folded.first().getAttribute('aria-label'))
  await folded.first().click()
  await expect(page.getByRole('button', { name })).toHaveCount(0)
  await expect(folded.first()).toBeVisible()
  await page.locator('small[data-lane]').first().getByRole('button').click()
  const lane = page.locator(`[data-lane="${await page.locator('small[data-lane]').first().getAttribute('data-lane')}"]`)
  await mesoscope.menuItem(mesoscope.word('laneMenu.hide')).click()
  await expect(lane).toHaveCount(0)
  await page.getByRole('button', { name: /^Follow/ }).click()
  await mesoscope.menuItem(mesoscope.word('command.showLanes')).click()
  await expect(lane).toBeVisible()
})

test('a state mark opens its chart, and rows are visited by keyboard and show causes, matches and markers', async ({
  mesoscope,
  page,
}) => {
  await afterLaunch(mesoscope, 1)
  const mark = mesoscope.diagram.locator('[data-transition]').filter({ hasText: 'task running' }).last()
  const ordinal = Number(await mark.getAttribute('data-transition'))
  const transition: unknown = JSON.parse(await page.evaluate((n) => window.mesoscope.lines(n, n), ordinal))
  expect(transition).toMatchObject({ type: 'state', of: expect.stringMatching(/^master\/task:/) })
  await mark.click()
  await expect(page.locator('[data-machine^="master/task:"]')).toBeVisible()
  await expect(mesoscope.diagram.locator(`[data-transition="${ordinal}"]`)).toHaveClass(/open/)
  await expect(mesoscope.diagram).toBeInViewport({ ratio: 1 })
  await mesoscope.alone()

  const { record } = await mesoscope.state()
  await page.keyboard.press('m')
  await expect(mesoscope.diagram).toContainText('⚑')
  await mesoscope.diagram.focus()
  for (let n = 0; n < 3; n += 1) await page.keyboard.press('ArrowUp')
  await expect(mesoscope.diagram.getByRole('button', { pressed: true })).toBeFocused()
  await expect(mesoscope.diagram.locator('.related').first()).toBeAttached()
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await mesoscope.state()).record).toBeLessThan(record)
  await page.keyboard.press('/')
  await page.getByRole('search').getByRole('searchbox').fill('accept')
  await page.keyboard.press('Enter')
  await expect(mesoscope.diagram.locator('.match.selected')).toBeInViewport()
})

test('Help shows the legend and the version', async ({ mesoscope, page }) => {
  const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
  await mesoscope.open()
  await page.keyboard.press('?')
  await expect(mesoscope.dialog.locator('li:has(.offerBlock)')).toContainText('offer')
  await expect(mesoscope.dialog).toContainText(`Mesoscope ${version}`)
})
