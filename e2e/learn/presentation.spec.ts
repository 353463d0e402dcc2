import type { Page } from '@playwright/test'
import { DRAINING } from '#features/lessons/content/lessons/draining.ts'
import { TWELVE_STEPS } from '#features/lessons/content/lessons/twelve-steps.ts'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { TWO_ACKNOWLEDGEMENTS } from '#features/lessons/content/lessons/two-acknowledgements.ts'
import { nightlyIf } from '../nightly.ts'
import { LessonPage } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Overview } from '../pages/overview.ts'
import { axeOn } from '../pages/axe.ts'
import { settled } from '../pages/settled.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const LAST = TWELVE_STEPS.parts.length - 1
const GOAL = TWELVE_STEPS.parts.findIndex(({ task }) => task !== undefined)

function isFullScreen(page: Page): Promise<boolean> {
  return page.evaluate(() => document.fullscreenElement !== null)
}

async function present(mesoscope: Mesoscope, lesson: LessonPage): Promise<void> {
  await mesoscope.open('', `?lesson=${lesson.lesson.id}`)
  await expect(lesson.headline(0)).toBeVisible()
  await lesson.region.getByRole('button', { name: TEXTS[mesoscope.lang].lessons.menu, exact: true }).click()
  await mesoscope.menuItem(mesoscope.word('command.present')).click()
  await expect(bar(mesoscope)).toBeVisible()
}

function bar(mesoscope: Mesoscope) {
  return mesoscope.page.getByRole('toolbar', { name: TEXTS[mesoscope.lang].presentation.name, exact: true })
}

function notes(mesoscope: Mesoscope, page: Page = mesoscope.page) {
  return page.getByRole('region', { name: mesoscope.word('lesson.notes'), exact: true })
}

for (const lang of ['en', 'zh'] as const) {
  test.describe(`the presentation, ${lang}${nightlyIf(lang === 'zh')}`, () => {
    test.use({ locale: lang === 'zh' ? 'zh-CN' : 'en-US', colorScheme: lang === 'zh' ? 'dark' : 'light' })

    test('a lesson is presented to its end, one beat for each key press, with the notes of each step; Esc closes the notes, and then ends it', async ({
      page,
    }) => {
      test.setTimeout(120_000)
      const mesoscope = new Mesoscope(page, lang)
      const lesson = new LessonPage(mesoscope, TWELVE_STEPS)
      await present(mesoscope, lesson)
      await expect.poll(() => isFullScreen(page)).toBe(true)
      await expect(page.getByRole('banner')).toHaveCount(0)
      await expect(mesoscope.inspector).toHaveCount(0)
      await page.keyboard.press('s')
      for (let step = 0; step <= LAST; step += 1) {
        await expect(lesson.headline(step)).toBeVisible()
        await expect(notes(mesoscope)).toContainText(TWELVE_STEPS.parts[step]?.notes?.[lang] ?? '')
        if (step === GOAL) await expect(notes(mesoscope)).toContainText(TEXTS[lang].presentation.goal)
        if (step < LAST) await page.keyboard.press(step % 2 ? 'ArrowRight' : 'PageDown')
      }
      await expect(notes(mesoscope)).toContainText(TEXTS[lang].presentation.last)
      await page.keyboard.press('PageUp')
      await expect(lesson.headline(LAST - 1)).toBeVisible()
      const { violations } = await axeOn(page).analyze()
      expect(violations.map(({ id }) => id)).toEqual([])
      await page.keyboard.press('Escape')
      await expect(notes(mesoscope)).toHaveCount(0)
      await page.keyboard.press('Escape')
      await expect(bar(mesoscope)).toHaveCount(0)
      await expect(page.getByRole('banner')).toBeVisible()
      await expect(lesson.headline(LAST - 1)).toBeVisible()
      await expect.poll(() => isFullScreen(page)).toBe(false)
    })
  })
}

test('the closing page has the short link as its QR code, Home returns to part 1, B blanks the screen, and → opens the next lesson', async ({
  mesoscope,
  page,
}) => {
  const lesson = new LessonPage(mesoscope, DRAINING)
  await present(mesoscope, lesson)
  const reachEnding = async (): Promise<void> => {
    await page.keyboard.press('End')
    await expect(lesson.headline(DRAINING.parts.length - 1)).toBeVisible()
    await expect(page.locator('[data-subject]').first()).toBeVisible()
    await page.keyboard.press('PageDown')
    await expect(lesson.region.locator('[data-question=played]')).toContainText('The answer is')
    await page.keyboard.press('PageDown')
    await expect(lesson.ending).toBeVisible()
  }
  await reachEnding()
  await bar(mesoscope).getByRole('button', { name: TEXTS.en.presentation.qrCode }).click()
  await expect(page.locator('[data-qr-window]')).toContainText('?lesson=draining')
  await page
    .locator('[data-qr-window]')
    .getByRole('button', { name: mesoscope.word('dialog.close') })
    .click()
  await page.keyboard.press('Home')
  await expect(lesson.headline(0)).toBeVisible()

  // The next key press only shows the screen again.
  const blank = page.getByRole('status', { name: TEXTS.en.presentation.blanked })
  await page.keyboard.press('b')
  await expect(blank).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(blank).toHaveCount(0)
  await expect(lesson.headline(0)).toBeVisible()

  await reachEnding()
  await page.keyboard.press('ArrowRight')
  await expect(lesson.region.getByRole('heading', { name: 'Three tickets', exact: true })).toBeVisible()
})

test('End reaches the last part of a lesson with tasks, and Space in the notes window plays', async ({
  mesoscope,
  page,
}) => {
  const lesson = new LessonPage(mesoscope, TWO_ACKNOWLEDGEMENTS)
  await present(mesoscope, lesson)
  const opened = page.waitForEvent('popup')
  await bar(mesoscope).getByRole('button', { name: TEXTS.en.presentation.window, exact: true }).click()
  const other = await opened
  await expect(notes(mesoscope, other)).toBeVisible()
  await other.keyboard.press('Space')
  await expect.poll(() => mesoscope.state()).toMatchObject({ playing: true })
  await page.keyboard.press('PageDown')
  await expect(lesson.headline(1)).toBeVisible()
  await page.keyboard.press('End')
  await expect(lesson.headline(10)).toBeVisible()
  await expect(page.locator('[data-row][data-subject]').first()).toBeVisible()
  expect((await mesoscope.state()).scenario.actions).toHaveLength(3)
})

test('the notes open in a separate window that controls the page @everywhere', async ({ mesoscope, page }) => {
  const lesson = new LessonPage(mesoscope, TWELVE_STEPS)
  await present(mesoscope, lesson)
  const opened = page.waitForEvent('popup')
  await bar(mesoscope).getByRole('button', { name: TEXTS.en.presentation.window, exact: true }).click()
  const other = await opened
  await expect(notes(mesoscope, other)).toContainText(TWELVE_STEPS.parts[0]?.notes?.en ?? '')
  await other.keyboard.press('PageDown')
  await expect(lesson.headline(1)).toBeVisible()
  await expect(notes(mesoscope, other)).toContainText(TWELVE_STEPS.parts[1]?.notes?.en ?? '')
  const closed = other.waitForEvent('close')
  await page.bringToFront()
  await bar(mesoscope).getByRole('button', { name: TEXTS.en.presentation.end, exact: true }).click()
  await closed
  await expect(bar(mesoscope)).toHaveCount(0)
})

test('the presentation goes on if the browser is slow to open the notes window', async ({ mesoscope, page }) => {
  const lesson = new LessonPage(mesoscope, TWELVE_STEPS)
  await present(mesoscope, lesson)
  await expect.poll(() => isFullScreen(page)).toBe(true)
  await page.evaluate(() => {
    const [open, now] = [window.open.bind(window), Date.now]
    window.open = (...args) => {
      Date.now = () => now() + 10_000
      const popup = open(...args)
      void document.exitFullscreen().catch(() => undefined)
      return popup
    }
  })
  await bar(mesoscope).getByRole('button', { name: TEXTS.en.presentation.window, exact: true }).click()
  await expect.poll(() => isFullScreen(page)).toBe(false)
  await page.keyboard.press('PageDown')
  await expect(lesson.headline(1)).toBeVisible()
  await expect(bar(mesoscope)).toBeVisible()
})

test('text, lanes and buttons have the same size on the wall at every resolution of the projector', async ({
  browser,
  baseURL,
}) => {
  const px = (element: Element): number => element.getBoundingClientRect().height
  const sizes: number[][] = []
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 1920, height: 1080 },
  ]) {
    const page = await browser.newPage({ viewport, baseURL: baseURL ?? '', locale: 'en-US', reducedMotion: 'reduce' })
    const mesoscope = new Mesoscope(page)
    const lesson = new LessonPage(mesoscope, TWO_ACKNOWLEDGEMENTS)
    await present(mesoscope, lesson)
    // The lanes' heads change their height once the diagram has its new width.
    await expect(page.locator('[data-lane][data-subject]')).toBeVisible()
    await settled(page)
    await mesoscope.drawn()
    const read = [
      lesson.headline(0),
      page.locator('[data-lane=master]'),
      bar(mesoscope).getByRole('button', { name: mesoscope.word('transport.play'), exact: true }),
      mesoscope.diagram,
    ]
    sizes.push(await Promise.all(read.map((one) => one.evaluate(px))))
    await page.close()
  }
  const [small = [], large = []] = sizes
  for (const [k, before] of small.entries()) expect((large[k] ?? 0) / before).toBeCloseTo(1.5, 1)
})

test('in the enlarged page a message is selected at its visible position, and a zoom of the timeline is ended', async ({
  mesoscope,
  page,
}) => {
  await mesoscope.open('#/s/first-app?v=1&at=240')
  await mesoscope.run('command.present')
  await expect(bar(mesoscope)).toBeVisible()
  // The diagram is laid out again once it has noticed the enlargement.
  await settled(page)
  await mesoscope.drawn()
  const offer = mesoscope.diagram.getByRole('button', { name: 'ACCEPT' }).last()
  const box = await offer.boundingBox()
  // In the middle of the row is a state, which would open its chart.
  await page.mouse.click((box?.x ?? 0) + (box?.width ?? 0) / 10, (box?.y ?? 0) + (box?.height ?? 0) / 2)
  await expect(offer).toHaveAttribute('aria-pressed', 'true')

  await page.locator('[data-timeline]').getByRole('slider').first().hover()
  await page.keyboard.down('Control')
  await page.mouse.wheel(0, -600)
  await page.keyboard.up('Control')
  const wholeRun = page.getByRole('button', { name: 'Whole run' })
  await wholeRun.click()
  await expect(wholeRun).toBeHidden()
})

test('a run of your own is presented with large rows, its cluster and Try next', async ({ mesoscope, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  await mesoscope.run('command.present')
  await expect(bar(mesoscope)).toBeVisible()
  await settled(page)
  const label = mesoscope.rows.locator('text').filter({ hasText: 'accepts' }).last()
  const fontPx = (text: SVGTextElement) =>
    parseFloat(getComputedStyle(text).fontSize) * (text.getBoundingClientRect().width / text.getBBox().width)
  await expect.poll(() => label.evaluate(fontPx)).toBeGreaterThanOrEqual(19.9)
  await expect(page.locator('[data-agent=agent-3]')).toBeInViewport({ ratio: 0.99 })
  await expect(overview.experiment('Power off agent-1')).toBeInViewport({ ratio: 0.99 })
  const column = page.locator('[data-right-column]')
  expect(await column.locator('text').filter({ hasText: '4 CPUs' }).first().evaluate(fontPx)).toBeGreaterThanOrEqual(18)
  await expect(column.getByText('its process')).toBeInViewport({ ratio: 0.99 })
  await expect(column.getByRole('button', { name: TEXTS.en.cluster.addMenu, exact: true })).toHaveCount(0)
  await page.keyboard.press('Shift+M')
  const state = column.locator('[data-machine-row] [aria-current]').last()
  await expect(state).toBeInViewport({ ratio: 0.99 })
  const statePx = (one: HTMLElement) =>
    parseFloat(getComputedStyle(one).fontSize) * (one.getBoundingClientRect().height / one.offsetHeight)
  expect(await state.evaluate(statePx)).toBeGreaterThanOrEqual(18)
  const event = column.locator('[data-machine-row] [data-lit] > span').first()
  await expect.poll(() => event.evaluate(statePx)).toBeGreaterThanOrEqual(18)
  await page.keyboard.press('Shift+M')
  await page.keyboard.press('Escape')
  await page.getByRole('banner').getByText('Messages', { exact: true }).click()
  await mesoscope.run('command.present')
  const message = mesoscope.rows.locator('text').filter({ hasText: 'TASK_RUNNING' }).last()
  await expect.poll(() => message.evaluate(fontPx)).toBeGreaterThanOrEqual(19.9)
  await expect(page.locator('[data-strip]')).toContainText('agent-3')
  await overview.experiment('Power off agent-1').click()
  await expect(overview.caption.getByRole('heading')).toContainText('agent-1')
  expect((await mesoscope.state()).playing).toBe(false)
})

test('without a lesson, the twelve steps are presented, from the palette', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/first-app?v=1&depth=1')
  // The first two steps are simulated, so that a key press jumps to them immediately.
  await expect.poll(async () => (await mesoscope.state()).records).toBeGreaterThan(200)
  await page.keyboard.press('ControlOrMeta+k')
  // Typed immediately: text typed while the palette is loading appears in its field.
  const wanted = mesoscope.word('command.present')
  await page.keyboard.type(wanted)
  await expect(page.getByRole('searchbox', { name: mesoscope.word('palette.label') })).toHaveValue(wanted)
  await page.keyboard.press('Enter')
  await expect(bar(mesoscope)).toBeVisible()
  expect(await mesoscope.nextStep()).toBe(1)
  const { record } = await mesoscope.state()
  expect(await mesoscope.nextStep()).toBe(2)
  await expect(mesoscope.caption).toContainText(/offer/)
  await page.keyboard.press('PageUp')
  await expect.poll(async () => (await mesoscope.state()).record).toBe(record)
  await page.keyboard.press('Escape')
  await expect(bar(mesoscope)).toHaveCount(0)
})

test('in a run of your own, the notes have the headline on the wall, and announce the next one', async ({
  mesoscope,
  page,
}) => {
  const overview = new Overview(mesoscope)
  await overview.open()
  await overview.example('plain')
  await mesoscope.run('command.present')
  await expect(bar(mesoscope)).toBeVisible()
  // A closed dialog leaves the focus on no button, which Space would press.
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('searchbox', { name: mesoscope.word('palette.label') })).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('complementary', { name: TEXTS.en.presentation.name })).toBeFocused()

  await page.keyboard.press('s')
  const headline = notes(mesoscope).getByRole('heading')
  await expect(headline).toContainText('/web is running')
  await overview.experiment('Power off agent-1').click()
  await expect(headline).toContainText('host')
  for (const topic of [/ping/, /unreachable/]) {
    const next = notes(mesoscope).getByText(/^Next: /)
    await expect(next).toContainText(topic)
    const announced = (await next.innerText()).replace('Next: ', '')
    await page.keyboard.press('ArrowRight')
    await expect(mesoscope.caption.getByRole('heading')).toHaveText(announced)
    await expect(headline).toHaveText(announced)
  }
})
