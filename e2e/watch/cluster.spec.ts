import { readFileSync } from 'node:fs'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { Cluster } from '../pages/cluster.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { settled } from '../pages/settled.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

const submit = (atMs: number, app: object) => ({ atMs, do: 'submitApp', framework: 'marathon', app })
const web = { id: '/web', cmd: 'sleep 1000', cpus: 1, mem: 512, instances: 3 }
const agents = (count: number) => [{ id: 'agent', count, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }]
const THREE_APPS = {
  version: 1,
  agents: agents(3),
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    submit(12_000, web),
    submit(25_000, {
      id: '/api',
      container: { type: 'DOCKER', docker: { image: 'nginx' } },
      cpus: 2,
      mem: 1024,
      instances: 3,
    }),
    submit(45_000, { id: '/db', cmd: 'sleep 1000', cpus: 3, mem: 2048 }),
  ],
  untilMs: 70_000,
}

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('the cluster follows the cursor, backwards too, and interrupted transitions end in the same picture', async ({
  mesoscope,
  page,
}) => {
  const cluster = new Cluster(mesoscope)
  await cluster.open(THREE_APPS)
  await cluster.seek(51_200)
  await expect(cluster.tasks).toHaveCount(6)
  await expect(cluster.agent('agent-1')).toHaveAccessibleName(/free: 1 CPU, 2.5 GB; 2 CPUs short for \/db/)
  await expect(cluster.picture).toContainText(cluster.word('waiting.title'))
  expect(await violationsOf(axeOn(page))).toEqual([])
  // The timeline gains a row for each app, and takes that height from the cards.
  await expect(page.getByRole('button', { name: 'Instances of /db' })).toBeVisible()
  await cluster.seek(28_900)
  await expect(cluster.agent('agent-3')).toHaveAccessibleName(/Pulling nginx/)
  await expect(cluster.picture).not.toContainText('/db')

  const geometry = () =>
    cluster.picture.locator('[data-variant]').evaluateAll((boxes) =>
      boxes.map((box) =>
        ['x', 'y', 'width']
          .map((name) => box.firstElementChild?.getAttribute(name))
          .join()
          .match(/[\d.]+/g)
          ?.map((n) => Math.round(Number(n))),
      ),
    )
  await expect(cluster.tasks).toHaveCount(6)
  await settled(page)
  const still = await geometry()
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  for (const atMs of [26_003, 51_200, 13_003, 25_500, 28_900]) await cluster.seek(atMs)
  await expect.poll(geometry).toEqual(still)

  await cluster.showTab('timing')
  await expect(cluster.section('launch.title')).toContainText('pulling the image')
})

test('the keyboard opens and closes an agent’s card and kills a task, and an agent is drained', async ({
  mesoscope,
  page,
}) => {
  const cluster = new Cluster(mesoscope)
  await cluster.open({ ...THREE_APPS, actions: [submit(12_000, web)] })
  await cluster.seek(20_000)
  await expect(cluster.tasks).toHaveCount(3)
  await cluster.agent('agent-2').press('Enter')
  await expect(page.locator('[data-agent-editor=agent-2]')).toBeVisible()
  await expect(cluster.agent('agent-2')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.locator('[data-agent-editor]')).toHaveCount(0)
  await expect(cluster.agent('agent-2')).toBeFocused()

  await mesoscope.setSpeed('16×')
  await cluster.agent('agent-1').focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Enter')
  const killed = await cluster.tasks.first().getAttribute('data-task')
  await expect(cluster.tasks.first()).toHaveAttribute('aria-pressed', 'true')
  await expect(cluster.section('selected.title')).toContainText(/Its launch took/)
  await cluster.button('do.killTask').click()
  await expect(cluster.picture.locator(`[data-task="${killed}"]`)).toHaveCount(0, { timeout: 40_000 })
  await cluster.agent('agent-2').click({ position: { x: 20, y: 12 } })
  await cluster.button('do.drainAgent').click()
  await expect(cluster.agent('agent-2')).toHaveAccessibleName(/drain/, { timeout: 40_000 })
  await cluster.add('do.addAgent')
  await expect(cluster.agent('agent-4')).toBeVisible({ timeout: 40_000 })
})

test('many agents are groups that open into tiles', async ({ mesoscope }) => {
  const cluster = new Cluster(mesoscope)
  await cluster.open({ ...THREE_APPS, agents: agents(200), actions: [submit(3000, web)], untilMs: 9000 })
  await cluster.seek(9000, 100_000)
  await cluster.picture.getByRole('button', { name: /^1 agent, partly used/ }).click()
  await expect(cluster.picture.locator('[data-agent]')).toHaveAccessibleName(/\/web/)
  await expect(cluster.picture).toContainText('199 agents, empty')
})

test('hundreds of agents are a field of dots, which name and select their agents', async ({ mesoscope, page }) => {
  const cluster = new Cluster(mesoscope)
  await cluster.open({ ...THREE_APPS, agents: agents(300), actions: [submit(3000, web)], untilMs: 9000 })
  await cluster.seek(9000, 100_000)
  const field = page.locator('[data-column] canvas')
  await expect(page.getByText('in use; bluer if fuller')).toBeVisible()
  const pixels = () => field.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL())
  const light = await pixels()
  await page.emulateMedia({ colorScheme: 'dark' })
  await expect.poll(pixels).not.toBe(light)
  await field.hover({ position: { x: 3, y: 3 } })
  await expect(page.getByText(/^agent-1: /)).toBeVisible()
  await field.click({ position: { x: 3, y: 3 } })
  await expect(page.locator('[data-agent-editor]')).toBeVisible()
})

test('the DRF picture explains the offer at the cursor, ends as the paper does, and follows a change', async ({
  mesoscope,
  page,
}) => {
  const cluster = new Cluster(mesoscope)
  const order = cluster.section('order.title')
  await cluster.open('two-frameworks')
  await cluster.seek(2900)
  await expect(order).toContainText(cluster.word('order.held'))
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  await expect(mesoscope.caption).toContainText('cpu-hungry gets the offer')
  await expect(cluster.agent('agent-1')).toBeInViewport({ ratio: 1 })
  await expect(order).toContainText('cpu-hungry is offered 4 CPUs, 9 GB')
  await expect(order.locator('[data-share]').first()).toHaveAccessibleName(
    /^1. cpu-hungry: 33%; gets the offer; CPUs 3 of 9/,
  )
  await expect(order).not.toContainText('Result')
  await cluster.seek(6900)
  await expect(order).toContainText('memory-hungry runs 3 tasks (67%) and cpu-hungry runs 2 tasks (67%)')
  await mesoscope.more('timeline.allTracks')
  await expect(page.locator('[data-track=shares]')).toContainText(/67\s?%/)
  expect(await violationsOf(axeOn(page))).toEqual([])
  await order.getByText(cluster.word('set.quotaAndTasks')).click()
  await cluster
    .controls('cpu-hungry')
    .getByRole('textbox', { name: cluster.word('set.cpus') })
    .fill('6')
  await expect(order).toContainText(/Result with your changes: memory-hungry runs 3 tasks .* cpu-hungry runs 1 task /)
})

test('a click on an offer keeps the shares, and the saved picture has that offer', async ({ mesoscope, page }) => {
  const cluster = new Cluster(mesoscope)
  await cluster.open('two-frameworks')
  await cluster.seek(6900)
  await mesoscope.rows
    .filter({ hasText: /offers .* to cpu-hungry/ })
    .last()
    .click()
  await expect(page.locator('[data-share=cpu-hungry]')).toContainText('role B gets the offer')
  await expect(mesoscope.inspector).toHaveCount(0)
  await mesoscope.openExports()
  const download = page.waitForEvent('download')
  await mesoscope.button('share.svg').click()
  const svg = readFileSync(await (await download).path(), 'utf8')
  expect(svg).toMatch(/^<svg [^>]*viewBox="0 0 1132 /)
  for (const text of ['>cpu-hungry gets', 'to cpu-hungry', '>Simulated with Mesoscope<']) expect(svg).toContain(text)
  expect(svg).not.toContain(`>${cluster.word('addMenu')}<`)
  await page.keyboard.press('Escape')
  await mesoscope.caption.getByRole('button', { name: /the source/ }).click()
  await expect(mesoscope.inspector).toBeVisible()
})

test.describe('on a phone, in Chinese', () => {
  test.use({ viewport: PHONE, hasTouch: true, locale: 'zh-CN' })

  test('an agent is crashed from the sheet, which then makes way for the messages', async ({ page }) => {
    const cluster = new Cluster(new Mesoscope(page, 'zh'))
    await cluster.open('playground')
    const strip = page.getByRole('group', { name: cluster.word('strip.title') })
    await strip.getByRole('button').first().tap()
    await cluster.button('do.powerOff').tap()
    await expect(page.getByRole('tabpanel')).toBeHidden()
    await expect(page.locator('[data-diagram] .row.trouble').first()).toBeInViewport()
  })

  test('a competing framework is added, and its weight is doubled', async ({ page }) => {
    const cluster = new Cluster(new Mesoscope(page, 'zh'))
    await cluster.open('playground')
    await page
      .getByRole('group', { name: cluster.word('strip.title') })
      .getByRole('button')
      .first()
      .tap()
    await cluster.add('add')
    await page.getByRole('menuitem', { name: cluster.word('add.batch') }).tap()
    const openSheet = async (): Promise<void> => {
      await expect(page.getByRole('tabpanel')).toBeHidden()
      await page
        .getByRole('group', { name: cluster.word('strip.title') })
        .getByRole('button')
        .first()
        .tap()
    }
    await openSheet()
    await cluster.showTab('shares')
    await expect(cluster.section('order.title')).toContainText('batch', { timeout: 40_000 })
    const label = cluster.word('set.weight', { name: 'batch' })
    await cluster
      .section('order.title')
      .getByRole('button', { name: cluster.word('set.more', { label }) })
      .tap()
    await expect(page.locator('[data-chapter]').last()).toContainText('权重', { timeout: 40_000 })
    await expect(page.getByRole('textbox', { name: label })).toHaveValue('2')
    await expect(page.locator('[data-share=batch]')).toBeInViewport()
  })
})
