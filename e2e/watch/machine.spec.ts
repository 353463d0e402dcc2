import { createActor } from 'xstate'
import { machineFromCode } from '../../src/views/charts/xstateCode.fixture.ts'
import { expect, test } from '../test.ts'

test.use({
  contextOptions: { reducedMotion: 'reduce' },
  permissions: ['clipboard-read', 'clipboard-write'],
})

/** What the real font makes of a layout: texts that leave their box or the chart, are too small, or cover each other. */
function flawsOf(chart: HTMLElement): string[] {
  const flaws = chart.scrollWidth > chart.clientWidth || chart.scrollHeight > chart.clientHeight ? ['scrolls'] : []
  const texts = [...chart.querySelectorAll('[data-chart-state], :scope > span')].map((element) => {
    const range = document.createRange()
    range.selectNodeContents(element)
    const [text, box] = [range.getBoundingClientRect(), element.getBoundingClientRect()]
    const isBox = element.hasAttribute('data-chart-state')
    if (isBox && (text.width > box.width || text.height > box.height)) flaws.push(`${element.textContent} overflows`)
    if (parseFloat(getComputedStyle(element).fontSize) < 11) flaws.push(`${element.textContent} is too small`)
    return { name: element.textContent, rect: isBox ? box : text }
  })
  texts.forEach(({ name, rect: a }, k) => {
    for (const { name: other, rect: b } of texts.slice(k + 1))
      if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
        flaws.push(`${other} covers ${name}`)
  })
  return flaws
}

test('the state chart shows the path of an instance, stays still, opens a group, and is copied for XState', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open('#/s/first-app?v=1&at=0&view=overview')
  await page.keyboard.press('End')
  await page.keyboard.press('M')
  const panel = page.getByRole('region', { name: mesoscope.word('beside.title') })
  await panel.getByRole('button', { name: 'Instance', exact: true }).click()
  const chart = panel.locator('[data-chart]')
  await expect(chart.locator('[aria-current]')).toHaveAttribute('data-chart-state', 'Running')
  await expect(panel).toContainText('as seen by Marathon')
  await expect(panel).toContainText(/TASK_RUNNING at [\d.]+ s: starting → running/)
  expect(await chart.evaluate(flawsOf)).toEqual([])

  const places = () =>
    chart.locator('[data-chart-state]').evaluateAll((all) => all.map((box) => box.getAttribute('style')))
  const before = await places()
  const back = page.getByRole('button', { name: 'Back', exact: true })
  // To the result, and then to steps 12, 11 and 10.
  for (let n = 0; n < 4; n += 1) await back.click()
  await expect(chart.locator('[aria-current]')).toHaveAttribute('data-chart-state', 'Starting')
  expect(await places()).toEqual(before)

  await chart.getByRole('button', { name: /^ended/ }).click()
  await expect(chart.locator('[data-chart-state=Failed]')).toBeVisible()
  expect(await chart.evaluate(flawsOf)).toEqual([])

  for (const name of [/^Master$/, /^Allocator$/, /^Offer /, /^Agent record$/, /^Task$/]) {
    await panel.getByRole('button', { name: 'All machines' }).click()
    await panel.getByRole('button', { name }).click()
    await expect(chart.locator('[data-chart-state]').first()).toBeVisible()
    expect(await chart.evaluate(flawsOf), `${name}`).toEqual([])
  }

  await panel.getByRole('button', { name: mesoscope.word('machine.copy') }).click()
  await expect(panel).toContainText(mesoscope.word('share.copied'))
  const copied = await page.evaluate(() => navigator.clipboard.readText())
  expect(createActor(machineFromCode(copied)).start().getSnapshot().status).toBe('active')
})

test('the strips follow a step and open their chart, and so does a state mark, until the cursor moves', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open('#/s/first-app?v=1&at=0&view=overview')
  const heading = page.locator('[data-machines-of]')
  await expect(heading).toHaveAttribute('data-machines-of', 'cluster')
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'ACCEPT' }))
  await expect(heading).toContainText('Who knows what about /')
  const task = await heading.getAttribute('data-machines-of')
  await expect(page.locator(`[data-machine-row="master/task:${task}"]`)).toContainText('in the master')
  const strips = page.locator('[data-machine-row]')
  const states = () => strips.evaluateAll((all) => all.map((strip) => strip.getAttribute('data-state')))
  await expect.poll(states).toEqual(['Provisioned', '', '', ''])
  await page.getByRole('button', { name: 'Next', exact: true }).click()
  await expect(page.locator('[data-machine-row][data-changed]')).toHaveAttribute('data-state', 'live.staging')
  await expect(strips.last()).toBeInViewport({ ratio: 1 })
  await expect(page.locator('[data-agent]')).toBeInViewport({ ratio: 1 })
  await strips.first().click()
  await page.getByRole('button', { name: /^All \d+ states/ }).click()
  await expect(page.getByRole('row', { name: /^scheduled/ })).toContainText('it is not placed yet')
  const back = page.getByRole('button', { name: mesoscope.word('machine.toChart') })
  await expect(back).toBeInViewport({ ratio: 1 })
  await back.click()
  await expect(page.locator('[data-chart] [aria-current]')).toHaveAttribute('data-chart-state', 'Provisioned')
  await page.keyboard.press('Escape')
  await expect(strips.first()).toBeVisible()

  await page.keyboard.press('End')
  const mark = page.locator('[data-transition]', { hasText: 'provisioned' })
  await mark.click()
  const current = page.locator('[data-chart] [aria-current]')
  await expect(current).toHaveAttribute('data-chart-state', 'Provisioned')
  await expect(mark).toBeInViewport()
  expect(await page.locator('[data-chart]').evaluate(flawsOf)).toEqual([])
  await page.getByRole('button', { name: /^Go to \d/ }).click()
  const next = page.getByRole('button', { name: 'Next', exact: true })
  for (let step = 0; step < 5; step += 1) await next.click()
  await expect(current).toHaveAttribute('data-chart-state', 'Starting')
})
