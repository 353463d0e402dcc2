/** The demo, and with it lessons in Flow. */
import { DEMO } from '#features/lessons/content/lessons/demo.ts'
import { nightlyIf } from '../nightly.ts'
import { LessonPage, withAnyValues } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

/** Opens the demo, and presses Page Down up to a part. */
async function demoAt(mesoscope: Mesoscope, part: number, search = '') {
  const shown = new LessonPage(mesoscope, DEMO)
  await mesoscope.page.goto(`/?lesson=demo${search}`)
  for (let n = 0; n <= part; n += 1) {
    if (n > 0) await mesoscope.page.keyboard.press('PageDown')
    await expect(shown.headline(n)).toBeVisible()
  }
  return shown
}

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  for (const [lang, viewport, isPresented] of [
    ['en', LAPTOP, false],
    ['en', LAPTOP, true],
    ['en', PHONE, false],
    ['zh', PHONE, false],
  ] as const)
    test.describe(() => {
      test.use({ viewport, locale: lang === 'zh' ? 'zh-CN' : 'en-US' })
      const name = `${lang}, ${viewport.width} px${isPresented ? ', in Present' : ''}`
      test(`each part is whole, and every box and task is named, ${name}${nightlyIf(lang === 'zh')}`, async ({
        page,
      }) => {
        test.slow()
        const mesoscope = new Mesoscope(page, lang)
        const shown = await demoAt(mesoscope, 0)
        const check = new ScreenCheck(page, { wantsScrollSigns: true })
        if (isPresented) {
          await page.getByRole('button', { name: 'Present', exact: true }).click()
          await expect(page.locator('[data-presenting] [data-head=client]')).toBeVisible()
          await expect(page.getByRole('timer')).toHaveText('9.000 s')
        }
        await expect(page.locator('[data-callouts] dt')).toHaveText(
          DEMO.parts[0].callouts.map(({ title }) => title[lang]),
        )
        for (const [n, { text, question }] of DEMO.parts.entries()) {
          await expect(shown.headline(n)).toBeVisible()
          const essentials = [shown.region.locator('p', { hasText: withAnyValues(text[lang]) }), shown.mainButton]
          await check.look(`part ${n + 1}`, essentials)
          if (viewport === LAPTOP) {
            await expect(
              page.locator('[data-block]:not(:has(text)), [data-block] [transform*="rotate(-90)"]'),
            ).toHaveCount(0)
            await expect(page.locator('[data-host]').last()).toBeInViewport({ ratio: 0.99 })
          }
          await (question ? shown.answer(n, { isRight: false }) : shown.mainButton).click()
        }
        await expect(shown.ending).toBeVisible()
        await expect(shown.ending).not.toContainText(/first try|首次/)
        check.expectNothingBroken()
      })
    })

  test('the picture does what the main button does, and a row explains itself', async ({
    mesoscope,
    page,
    context,
  }) => {
    const shown = await demoAt(mesoscope, 3)
    await expect(page.locator('[data-head=agent-2]')).toHaveAttribute('data-subject')
    await expect(page.locator('[data-kind=accept]')).toHaveAttribute('data-earlier')
    await expect(page.locator('[data-kind=status]')).not.toHaveAttribute('data-earlier')
    await page.locator('[data-kind=launch] .hit').click({ position: { x: 5, y: 5 } })
    await expect(shown.headline(3)).toHaveCount(0)
    await expect(shown.region.getByRole('heading').last()).toContainText('agent-2')
    await shown.region.getByRole('button', { name: 'Back to the lesson' }).click()

    const powerOff = page.locator('[data-flow]').getByRole('button', { name: /^Power off/ })
    await expect(powerOff).toHaveAccessibleName('Power off agent-2')
    await powerOff.click()
    await expect(shown.headline(4)).toBeVisible()
    await expect(page.locator('[data-outage]')).toHaveText('/web is down 23 s')
    await shown.answer(4, { isRight: true }).click()
    await expect(shown.headline(5)).toBeVisible()
    await expect(shown.region.locator('[data-verdict=right]')).toBeVisible()
    expect((await mesoscope.state()).scenario.actions).toEqual(DEMO.scenario.actions)

    // The address of a part shows its newest row, also after an outage.
    await expect(page).toHaveURL(/t=127000/)
    const other = new Mesoscope(await context.newPage())
    await other.page.goto(page.url())
    await expect(new LessonPage(other, DEMO).headline(5)).toBeVisible()
    await expect(other.page.locator('[data-flow] [data-records]').last()).toBeVisible()
    await expect(other.page.getByText('Back to the newest message')).toHaveCount(0)
  })

  test('a text is shown only beside the run and the moment that it describes', async ({ mesoscope, page }) => {
    const shown = await demoAt(mesoscope, 4)
    await page.reload()
    await expect(shown.headline(4)).toBeVisible()
    await mesoscope.goto((await mesoscope.state()).record + 200)
    await expect(shown.region).toContainText('ping')
    await expect(shown.headline(4)).toHaveCount(0)
    await expect(shown.mainButton).toHaveText('Continue')
    await page.keyboard.press('PageUp')
    await page.keyboard.press('PageUp')
    await expect(shown.headline(3)).toBeVisible()

    // Between exercises, the cluster has no buttons, but its shortcuts work.
    await page.keyboard.press('v')
    await expect(page.getByRole('button', { name: 'Break it' })).toHaveCount(0)
    await page.keyboard.press('x')
    await page.getByRole('menuitem', { name: mesoscope.word('act.crash'), exact: true }).click()
    await mesoscope.menuItem('Crash the master').click()
    await page.keyboard.press('v')
    await expect(page.locator('[data-flow]')).toBeVisible()
    await expect(shown.region).toContainText('You also did this')
    await expect(shown.region).not.toContainText('pulled the image')
    await shown.region.getByRole('button', { name: 'Undo' }).click()
    await expect(shown.headline(3)).toBeVisible()
    await shown.region.getByRole('button', { name: 'Exit the lesson' }).click()
    await expect(page.locator('[data-subject]')).toHaveCount(0)
  })

  test('ends with the cluster at the end of the story, also after What if', async ({ mesoscope, page }) => {
    const shown = new LessonPage(mesoscope, DEMO)
    await shown.openAt(DEMO.parts.length - 1)
    const { at } = await mesoscope.state()
    await shown.mainButton.click()
    await shown.ending.getByRole('button', { name: /^What if/ }).click()
    await page.getByRole('button', { name: 'Done' }).click()
    await expect(shown.ending).toBeVisible()
    await expect.poll(async () => (await mesoscope.state()).at).toBe(at)
    await shown.ending.getByRole('button', { name: 'Upgrade /web' }).click()
    await expect(shown.region).toHaveCount(0)
    await expect(page.locator('[data-flow-apps] [data-app="/web"]')).toBeVisible()
    const { scenario, view } = await mesoscope.state()
    expect([view, scenario.actions.at(-1)]).toMatchObject(['flow', { do: 'updateApp', atMs: at + 1 }])
  })

  test('plays in an embedded page, and prints each box under its lane, and each callout’s line', async ({
    mesoscope,
    page,
  }) => {
    await demoAt(mesoscope, 1, '&embed=1')
    await expect(page.locator('[data-kind=offer]:not([data-earlier])')).toBeVisible()
    const shown = await demoAt(mesoscope, 0)
    await shown.region.getByRole('button', { name: 'Lesson menu' }).click()
    await mesoscope.menuItem(mesoscope.word('command.handout')).click()
    const picture = page.getByRole('img', { name: 'The master is still waiting' })
    await expect(page.getByRole('img', { name: 'Nothing is waiting any more' })).toBeAttached({ timeout: 60_000 })
    const svg = await picture.evaluate(async ({ src }) => decodeURIComponent(src))
    for (const text of ['ping 2 of 5', 'powered off']) expect(svg).toContain(text)

    const first = await page.getByRole('img', { name: /^A cluster with/ }).evaluate(({ src }) => {
      const drawing = new DOMParser().parseFromString(decodeURIComponent(src.replace(/^[^,]*,/, '')), 'image/svg+xml')
      const xOf = (element: Element) => Number(element.getAttribute('x'))
      const names = [...drawing.querySelectorAll('text')].filter((one) =>
        /^(You|Marathon|Master|agent-\d)$/.test(one.textContent),
      )
      const lines = [...drawing.querySelectorAll('rect[width="1.5"]')].map(xOf)
      const nearestName = (x: number) => names.toSorted((a, b) => Math.abs(xOf(a) - x) - Math.abs(xOf(b) - x))[0]
      return {
        boxes: names.toSorted((a, b) => xOf(a) - xOf(b)).map((one) => one.textContent),
        callouts: lines.map((x) => nearestName(x).textContent),
      }
    })
    expect(first).toEqual({
      boxes: ['You', 'Marathon', 'Master', 'agent-1', 'agent-2', 'agent-3'],
      callouts: ['Marathon', 'Master', 'agent-2'],
    })
  })

  test('a trainer’s lesson in Flow leads to the controls of its tasks', async ({ mesoscope, page }) => {
    const taskOf = (solution) => ({ text: 'Do it.', event: { type: 'action', where: { do: solution.do } }, solution })
    const parts = [
      { moment: { atMs: 20_000 }, title: { en: 'One' }, task: taskOf({ do: 'drainAgent', agent: 'agent-1' }) },
      { moment: { afterMs: 3000 }, title: { en: 'Two' }, task: taskOf({ do: 'powerOff', agent: 'agent-3' }) },
      {
        moment: { afterMs: 3000 },
        title: { en: 'Three' },
        task: taskOf({ do: 'restartApp', framework: 'marathon', app: '/web' }),
      },
      { moment: { afterMs: 3000 }, title: { en: 'Four' } },
    ].map((part) => ({ ...part, title: { ...part.title, zh: '一' } }))
    const scenario = { ...DEMO.scenario, actions: DEMO.scenario.actions.slice(0, 1) }
    const lesson = { version: 1, kind: 'lesson', title: 'T', scenario, view: { figure: 'flow' }, parts }
    await mesoscope.open()
    await page.locator('[data-listens]').waitFor({ state: 'attached' })
    await page.evaluate((text) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([text], 'flow.lesson.json'))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
    }, JSON.stringify(lesson))
    const shown = new LessonPage(mesoscope, lesson)
    for (const n of [0, 1, 2]) {
      await expect(shown.headline(n)).toBeVisible()
      await shown.doByHand(n)
    }
    await expect(shown.headline(3)).toBeVisible()
    expect((await mesoscope.state()).view).toBe('flow')
  })

  test('an unknown lesson in the address is reported', async ({ page }) => {
    await page.goto('/?lesson=nope')
    await expect(page.locator('main').getByText(/nope/)).toBeVisible()
  })
})

test('a part’s conclusion appears only on arrival, and Play goes on by itself', async ({ mesoscope, page }) => {
  test.slow()
  const shown = await demoAt(mesoscope, 0)
  await mesoscope.setSpeed('1/16×')
  await shown.mainButton.click()
  await expect(shown.region.getByRole('heading', { name: DEMO.parts[1].progress.en })).toBeVisible()
  await expect(page.locator('[data-callouts]')).toHaveCount(0)
  await expect(shown.mainButton).toHaveText('Skip')
  await shown.mainButton.click()
  await expect(shown.headline(1)).toBeVisible()
  await mesoscope.setSpeed('16×')
  await mesoscope.button('transport.play').click()
  await expect.poll(async () => (await mesoscope.state()).at, { timeout: 60_000 }).toBeGreaterThan(30_000)
  await mesoscope.button('transport.pause').click()
  await expect(mesoscope.button('transport.play')).toBeVisible()
})
