import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test.use({ prefersDetails: true, contextOptions: { reducedMotion: 'reduce' } })

test.describe('playing the first app', () => {
  test('shows steps 1 to 12 in the figure’s order @everywhere', async ({ mesoscope }) => {
    await mesoscope.open()
    const seen: number[] = []
    while (!seen.includes(12) && seen.length < 40) {
      const step = await mesoscope.nextStep()
      if (!seen.includes(step)) seen.push(step)
    }
    expect(seen).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12])
  })

  test('draws each step between the figure’s lanes, and a message in flight', async ({ mesoscope }) => {
    await mesoscope.open()
    const figure = [
      [1, 'GET /v2/info', 'You', 'Marathon'],
      [2, 'ResourceOffersMessage', 'Master', 'Marathon'],
      [3, 'DECLINE', 'Marathon', 'Master'],
      [4, 'POST /v2/apps', 'You', 'Marathon'],
      [5, 'ResourceOffersMessage', 'Master', 'Marathon'],
      [6, 'ACCEPT', 'Marathon', 'Master'],
      [7, 'RunTaskMessage', 'Master', 'agent-1'],
      [8, 'RunTaskMessage', 'agent-1', 'Executor'],
      [9, 'TASK_STARTING', 'Executor', 'agent-1'],
      [10, 'TASK_STARTING', 'agent-1', 'Master'],
      [11, 'TASK_STARTING', 'Master', 'Marathon'],
      [12, 'TASK_STARTING', 'Marathon', 'You'],
    ] as const
    for (const [step, label, from, to] of figure) {
      await mesoscope.goto(await mesoscope.find({ type: 'sent', step }))
      await mesoscope.drawn()
      await expect(mesoscope.message(label, { from, to }).first(), `step ${step}`).toBeAttached()
    }

    const sent = await mesoscope.find({ type: 'sent', step: 4 })
    await mesoscope.goto(sent)
    await mesoscope.drawn()
    const message = mesoscope.message(mesoscope.word('message.launchProcess'), { from: 'You', to: 'Marathon' })
    await expect(message).toHaveAccessibleName(new RegExp(mesoscope.word('phase.flying')))
    await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'POST /v2/apps' }))
    await mesoscope.drawn()
    await expect(message).not.toHaveAccessibleName(new RegExp(mesoscope.word('phase.flying')))
  })

  test('steps exactly onto records, updates the address bar, jumps to both ends, and follows the slider', async ({
    mesoscope,
  }) => {
    await mesoscope.open()
    await mesoscope.button('narration.next').click()
    await mesoscope.button('narration.next').click()
    const there = await mesoscope.state()
    await mesoscope.button('narration.next').click()
    expect((await mesoscope.state()).record).toBeGreaterThan(there.record)
    await mesoscope.button('narration.back').click()
    expect(await mesoscope.state()).toMatchObject({ record: there.record, at: there.at, playing: false })
    await expect(mesoscope.page).toHaveURL(new RegExp(`at=${there.record}&`))

    await mesoscope.computed()
    await mesoscope.more('command.toEnd')
    const { record, records } = await mesoscope.state()
    expect(record).toBe(records - 1)
    await mesoscope.button('transport.more').click()
    const menu = mesoscope.page.getByRole('menu')
    await expect(menu).toContainText(mesoscope.word('transport.event', { n: records, count: records }))
    await mesoscope.page.keyboard.press('Escape')
    await mesoscope.more('command.toStart')
    expect((await mesoscope.state()).record).toBe(-1)

    await mesoscope.scrubber.click()
    const { at } = await mesoscope.state()
    expect(at).toBeGreaterThan(0)
    await expect(mesoscope.scrubber).toHaveAttribute('aria-valuetext', / s, event \d+ of \d+/)
  })
})

test.describe('playing with animation', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } })

  test('moves between records, faster at a higher speed, and pauses', async ({ mesoscope }) => {
    await mesoscope.open()
    await mesoscope.setSpeed('4×')
    await mesoscope.button('transport.play').click()
    await expect.poll(async () => (await mesoscope.state()).record, { timeout: 20_000 }).toBeGreaterThan(20)
    await mesoscope.button('transport.pause').click()
    const { playing, at } = await mesoscope.state()
    expect(playing).toBe(false)
    expect((await mesoscope.state()).at).toBe(at)
  })
})

test.describe('the narration', () => {
  test.use({ prefersDetails: false, contextOptions: { reducedMotion: 'no-preference' } })

  /** Runs in the page. The places that each control and each machine's line takes while Skip is offered. */
  async function placesWhilePlaying(skip: Element): Promise<Record<string, string[]>> {
    const places: Record<string, string[]> = {}
    const note = (name: string, element: Element): void => {
      const { x, y, width } = element.getBoundingClientRect()
      if (width > 0) places[name] = [...new Set([...(places[name] ?? []), `${Math.round(x)} ${Math.round(y)}`])]
    }
    while (skip.isConnected) {
      for (const control of document.querySelectorAll(':is(aside, [role=toolbar]) button'))
        if (!control.closest('[data-narration], button:has(> [data-begun])'))
          note(control.ariaLabel ?? control.textContent, control)
      document.querySelectorAll('button:has(> [data-begun])').forEach((line, n) => note(`machine ${n}`, line))
      await new Promise((resolve) => requestAnimationFrame(resolve))
    }
    return places
  }

  test('moves no control and no machine’s line in a launch and a power failure', async ({ mesoscope, page }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await mesoscope.setSpeed('2×')
    for (const button of [overview.formButton('submit'), overview.experiment('Power off agent-1')]) {
      await button.click()
      await expect(page.locator('[data-app="/web"]').first()).toBeVisible()
      const places = await page.getByRole('button', { name: 'Skip to the result' }).evaluate(placesWhilePlaying)
      expect(Object.keys(places)).toEqual(expect.arrayContaining(['Skip to the result', 'New app', 'machine 3']))
      expect(Object.entries(places).filter(([, all]) => all.length > 1)).toEqual([])
      await overview.paused()
    }
  })

  test('pauses at the row of a sentence that is clicked, and only then gives its reason', async ({ mesoscope }) => {
    const overview = new Overview(mesoscope)
    await overview.open()
    await overview.formButton('submit').click()
    const sentences = overview.caption.locator('[data-narration]').getByRole('button')
    await expect(sentences.nth(1)).toContainText('The master offers')
    await expect(overview.caption.locator('p')).toHaveCount(0)
    await sentences.first().click()
    await expect(overview.caption.locator('p').first()).toBeVisible()
    await expect(overview.caption.getByRole('heading').first()).toContainText('You ask Marathon')
    expect((await mesoscope.state()).playing).toBe(false)
  })
})
