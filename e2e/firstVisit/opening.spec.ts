import type { Route } from '@playwright/test'
import { axeOn } from '../pages/axe.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Opening } from '../pages/opening.ts'
import { Overview } from '../pages/overview.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

for (const lang of ['en', 'zh'] as const) {
  test.describe(`a first visit, ${lang}`, () => {
    // In motion once, in one language.
    test.use(
      lang === 'zh'
        ? { locale: 'zh-CN', colorScheme: 'dark', contextOptions: { reducedMotion: 'reduce' } }
        : { locale: 'en-US', colorScheme: 'light' },
    )

    test('has all three buttons in view, with the demo as the first and only main one', async ({ page }) => {
      const opening = new Opening(page, lang)
      await opening.open()
      for (const size of [LAPTOP, PHONE]) {
        await page.setViewportSize(size)
        for (const key of ['follow', 'submit', 'watch'] as const) {
          const button = opening.link(key)
          await expect(button).toBeInViewport({ ratio: 1 })
          expect((await button.boundingBox())?.height).toBeGreaterThanOrEqual(44)
          expect(await button.evaluate((link) => link.scrollWidth <= link.clientWidth)).toBe(true)
        }
      }
      await expect(page.locator('.go a:first-child.main')).toHaveAccessibleName(opening.word('watch'))
      await expect(page.locator('[data-course] > :is(a, button):visible')).toHaveCount(0)
    })

    test(`shows one question, and leads through the launch to its end with the Next button @smoke${lang === 'en' ? ' @everywhere' : ''}`, async ({
      page,
    }) => {
      const opening = new Opening(page, lang)
      await opening.open()
      await expect(opening.question).toBeVisible()
      await opening.link('follow').click()
      for (let n = 1; n <= 12; n += 1) {
        const heard = await opening.hears(n)
        expect(heard.length).toBeGreaterThan(opening.word('step', { n, count: 12 }).length + 10)
        await opening.button('next').click()
      }
      await expect(opening.thought).toBeVisible()
      await expect(page.locator('.sequence .number')).toHaveText(Array.from({ length: 12 }, (_, k) => String(k + 1)))
      await expect(page.locator('.sequence .row')).toHaveCount(12)
      await expect(page.locator('.sequence .row').last()).toContainText(
        opening.word('means.running', { app: 'my-app' }),
      )
      // A text that is still fading in has less contrast.
      await page.waitForFunction(() => document.getAnimations().every(({ playState }) => playState === 'finished'))
      const { violations } = await axeOn(page).analyze()
      expect(violations.map(({ id }) => id)).toEqual([])
    })
  })
}

test.describe('an impatient user', () => {
  test('reaches the end whenever Next is pressed: before the run is ready, twice, during a flight, after the end', async ({
    page,
  }) => {
    const opening = new Opening(page)
    await page.goto('/')
    await opening.link('follow').click()
    for (let press = 0; press < 40; press += 1) {
      await page.keyboard.press('ArrowRight')
      if (press % 5 === 0) await page.waitForTimeout(130)
    }
    await expect(opening.thought).toBeVisible()
    expect(page.url()).toContain('#/story/end')
    await opening.button('again').click()
    await expect(opening.button('next')).toBeFocused()
    for (let press = 0; press < 30; press += 1) {
      const next = opening.button('next')
      if (!(await next.isVisible())) break
      await next.dblclick({ timeout: 5000 }).catch(() => undefined)
    }
    await expect(opening.thought).toBeVisible()
    // Further presses of Next do not open the lab.
    expect(page.url()).toContain('#/story/end')
  })
})

test.describe('in the story', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  test('Next, Back and the explanation keep their positions, and the last screen has Back', async ({ page }) => {
    const opening = new Opening(page)
    await opening.open('#/story/1')
    const places: string[] = []
    for (let n = 1; n <= 12; n += 1) {
      await opening.hears(n)
      const boxes = await Promise.all(
        ['back', 'more', 'next'].map((key) => opening.button(key as 'back').boundingBox()),
      )
      places.push(JSON.stringify(boxes))
      if (n < 12) await page.keyboard.press('Space')
    }
    expect(new Set(places).size).toBe(1)
    await page.keyboard.press('Space')
    await expect(opening.thought).toBeVisible()
    await opening.button('back').click()
    await expect(page).toHaveURL(/#\/story\/12$/)
  })

  test('Escape closes the explanation, and the address follows Play', async ({ page }) => {
    const opening = new Opening(page)
    await opening.open('#/story/10')
    await opening.button('more').click()
    await page.keyboard.press('Escape')
    await expect(opening.button('more')).toHaveAttribute('aria-expanded', 'false')
    await opening.button('play').click()
    await expect(page).toHaveURL(/#\/story\/(12|end)$/)
  })

  test('the browser’s Back leaves it', async ({ page }) => {
    const opening = new Opening(page)
    await opening.open()
    await opening.link('follow').click()
    await opening.hears(1)
    await opening.button('next').click()
    await opening.hears(2)
    await page.goBack()
    await expect(opening.question).toBeVisible()
  })
})

test.describe('from the opening into the lab', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  test('the lab opens at the moment of the story, and Back returns to the story', async ({ page }) => {
    const opening = new Opening(page)
    const mesoscope = new Mesoscope(page)
    await opening.open('#/story/6')
    await opening.hears(6)
    // The first time, the lab is still loading.
    await opening.link('lab').click()
    await expect(page).toHaveURL(/first-app/)
    await page.goBack()
    await opening.hears(6)
    const { record } = await mesoscope.state()
    await opening.link('lab').click()
    await mesoscope.drawn()
    await expect.poll(async () => (await mesoscope.state()).record).toBe(record)
    await page.goBack()
    await opening.hears(6)
  })

  test('single keys do nothing in the story after they were switched off', async ({ page }) => {
    const opening = new Opening(page)
    await page.addInitScript(() => localStorage.setItem('mesoscope.settings', '{"version":1,"shortcuts":false}'))
    await opening.open('#/story/6')
    await opening.hears(6)
    for (const key of ['0', 'n', '?', '/', 'Space']) await page.keyboard.press(key)
    expect(await opening.hears(7)).toContain('The master sends the task to agent-1')
    await page.keyboard.press('ControlOrMeta+k')
    await expect(page.getByRole('dialog').getByRole('searchbox')).toBeVisible()
  })

  test('Learn opens the lessons and the glossary, which knows the terms of Kubernetes', async ({ page }) => {
    const opening = new Opening(page)
    await opening.open()
    await opening.link('learn').click()
    await page.getByRole('tab', { name: 'Glossary' }).click()
    await page.getByRole('searchbox').fill('kubelet')
    await expect(page.getByRole('term').first()).toContainText('agent')
  })

  test('on a phone, the short form opens on the empty playground', async ({ page }) => {
    const [opening, mesoscope] = [new Opening(page), new Mesoscope(page)]
    await page.setViewportSize(PHONE)
    await opening.open()
    await opening.link('submit').click()
    await expect(new Overview(mesoscope).formButton('submit')).toBeVisible()
    expect((await mesoscope.state()).scenario).toBe('playground')
  })

  test('the button “big” plays to its conclusion', async ({ page }) => {
    const [opening, overview] = [new Opening(page), new Overview(new Mesoscope(page))]
    await opening.open('#/story/end')
    await page.getByRole('button', { name: opening.word('door.big') }).click()
    await overview.skipToResult()
    await expect(overview.caption).toContainText(/\/my-app is waiting.*4 CPUs/)
    await expect(page).toHaveURL(/at=\d/)
    await page.goBack()
    await expect(opening.thought).toBeVisible({ timeout: 20_000 })
  })

  test('the button “crash” leads from the lost report to its arrival', async ({ page }) => {
    const [opening, mesoscope] = [new Opening(page), new Mesoscope(page)]
    await opening.open('#/story/end')
    await page.getByRole('button', { name: opening.word('door.crash') }).click()
    const card = page.getByRole('region', { name: mesoscope.word('lesson.title'), exact: true })
    for (const title of ['The report is lost', 'A new master takes over']) {
      await expect(card.getByRole('heading', { name: title })).toBeVisible({ timeout: 20_000 })
      await expect(page.locator('[data-subject]').first()).toBeVisible()
      await card.getByRole('button', { name: mesoscope.word('narration.next'), exact: true }).click()
    }
    await expect(card).toContainText('The process never stopped')
    await expect(mesoscope.apps).toContainText('1 of 1 running')
    await page.goBack()
    await expect(opening.thought).toBeVisible({ timeout: 20_000 })
  })

  test('a returning user gets the opening page, where programs read the run, and change it in the lab', async ({
    page,
  }) => {
    const opening = new Opening(page)
    const mesoscope = new Mesoscope(page)
    await opening.open()
    await opening.link('lab').click()
    await expect(new Overview(mesoscope).region).toBeVisible()
    await page.goto('about:blank')
    await page.goto('/')
    await mesoscope.ready()
    await expect(opening.question).toBeVisible()
    await expect(page.getByRole('button', { name: opening.word('latestRun') })).toHaveCount(0)

    expect(await mesoscope.state()).toMatchObject({ scenario: 'first-app', record: -1, playing: false, lang: 'en' })
    const lines = await page.evaluate(() => window.mesoscope.lines(0, 20))
    expect(lines.trim().split('\n')).toHaveLength(21)
    await expect(opening.question).toBeVisible()
    await mesoscope.goto(88)
    expect((await mesoscope.state()).record).toBe(88)
    await expect(new Overview(mesoscope).region).toBeVisible()
  })
})

for (const scenario of ['playground', 'dead-host']) {
  test(`a link to ${scenario} works before the story's script has loaded`, async ({ mesoscope, page }) => {
    const script = new Promise<Route>((resolve) => void page.route('**/assets/story-*.js', resolve, { times: 1 }))
    await page.goto('/', { waitUntil: 'commit' })
    await page.locator(`a[href^="#/s/${scenario}"]`).first().click()
    await (await script).fallback()
    await expect(new Overview(mesoscope).region).toBeVisible()
    await expect(new Opening(page).question).toBeHidden()
    await mesoscope.ready()
    expect((await mesoscope.state()).scenario).toBe(scenario)
    await page.goBack()
    await expect(new Opening(page).question).toBeVisible()
  })
}
