import { INCIDENT_LESSONS } from '#content/gallery/lessons.ts'
import { loadLessons } from '#content/lessons/index.ts'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { type HasSubjects, subjectsOf } from '#model/lesson/document.ts'
import type { Page } from '@playwright/test'
import { LessonPage, withAnyValues } from './pages/lesson.ts'
import { Mesoscope } from './pages/mesoscope.ts'
import { hiddenSubjects } from './pages/subjects.ts'
import { written } from './pages/words.ts'
import { LAPTOP, PHONE } from './pages/windows.ts'
import { expect, test } from './test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const lessons = await loadLessons()

async function expectSubjects(page: Page, pointing: HasSubjects, message: string): Promise<void> {
  await expect.poll(() => page.evaluate(hiddenSubjects, subjectsOf(pointing)), { message, intervals: [50] }).toEqual([])
}

async function expectPart(shown: LessonPage, n: number, where: string): Promise<void> {
  const { mesoscope, lesson } = shown
  await expect(shown.headline(n)).toBeVisible({ timeout: 20_000 })
  await expectSubjects(mesoscope.page, lesson.parts[n], `part ${n + 1} ${where}`)
  const text = withAnyValues(lesson.parts[n].text[mesoscope.lang])
  await expect(shown.region.getByText(text)).toBeInViewport({ ratio: 0.99 })
}

/** Between them, these point at everything that a phone places differently. `SOAK` plays all lessons there. */
const ON_A_PHONE = ['two-acknowledgements', 'who-is-next', 'rolling-upgrades', 'state-machines']

const SCREENS = {
  en: { locale: 'en-US', viewport: LAPTOP },
  zh: { locale: 'zh-CN', viewport: PHONE, hasTouch: true },
}

for (const lang of ['en', 'zh'] as const) {
  test.describe(`each part has all its subjects in view, ${lang}, ${SCREENS[lang].viewport.width} px`, () => {
    test.use(SCREENS[lang])

    for (const [index, lesson] of lessons.entries()) {
      if (lang === 'zh' && !process.env['SOAK'] && !ON_A_PHONE.includes(lesson.id)) continue
      test(lesson.id, async ({ page }) => {
        test.setTimeout(120_000)
        const mesoscope = new Mesoscope(page, lang)
        const shown = new LessonPage(mesoscope, lesson, index + 1)
        const last = lesson.parts.length - 1
        await mesoscope.open('', `?lesson=${lesson.id}`)
        for (let n = 0; n <= last; n += 1) {
          await expectPart(shown, n, 'in the player')
          if (lang === 'en')
            expect((await page.locator('[data-diagram]').boundingBox()).height).toBeGreaterThanOrEqual(390)
          if (n < last) await page.keyboard.press('PageDown')
        }
        const { answers, explanation } = lesson.parts[last].question
        const answer = answers.find(({ correct }) => !correct)
        await shown.region.getByRole('button', { name: answer.text[lang], exact: true }).click()
        await expect(shown.region.locator('[data-verdict=wrong]')).toBeInViewport({ ratio: 0.95 })
        await expect(shown.region).toContainText((answer.explanation ?? explanation)[lang])
        await expectSubjects(page, answer, 'the answer')
        const name =
          index === lessons.length - 1 ? written(lang, TEXTS[lang].lessons.real) : mesoscope.word('lesson.following')
        await expect(shown.region.getByRole('button', { name, exact: true })).toBeVisible()
        if (lang === 'zh') return
        // Backwards, since the run is already simulated.
        await shown.region.getByRole('button', { name: TEXTS.en.lessons.menu, exact: true }).click()
        await mesoscope.menuItem(mesoscope.word('command.present')).click()
        await expect(page.locator('[data-presenting] aside').getByRole('region').first()).toBeVisible()
        for (let n = last; n >= 0; n -= 1) {
          await page.keyboard.press('PageUp')
          await expectPart(shown, n, 'in a presentation')
        }
      })
    }
  })
}

test('each part of an incident has all its subjects in view', async ({ mesoscope, page }) => {
  test.setTimeout(240_000)
  await page.setViewportSize(SCREENS.en.viewport)
  await mesoscope.open()
  const card = page.getByRole('region', { name: mesoscope.word('lesson.title'), exact: true })
  for (const { id, title, parts } of INCIDENT_LESSONS) {
    await mesoscope.run('command.gallery')
    await mesoscope.dialog.getByRole('button', { name: title.en }).click()
    for (const [n, part] of parts.entries()) {
      if (n > 0) await page.keyboard.press('PageDown')
      await expect(card.getByText(withAnyValues(part.text.en))).toBeInViewport()
      await expectSubjects(page, part, `${id}, part ${n + 1} in the player`)
    }
    await mesoscope.run('command.present')
    await expect(page.locator('[data-presenting] aside').getByRole('region').first()).toBeVisible()
    for (let n = parts.length - 1; n >= 0; n -= 1) {
      await expect(card.getByText(withAnyValues(parts[n].text.en))).toBeInViewport()
      await expectSubjects(page, parts[n], `${id}, part ${n + 1} in a presentation`)
      await page.keyboard.press(n > 0 ? 'PageUp' : 'Escape')
    }
  }
})

test('a released lesson that names the state of a lane has it in that lane’s head', async ({ mesoscope, page }) => {
  const moment = { type: 'delivered', where: { name: 'RunTaskMessage' } }
  const parts = [{ moment, subject: { kind: 'state', id: 'master' }, text: 'This master is the leader.' }] as const
  const view = { figure: 'sequence', depth: 2, scale: 'order' }
  await mesoscope.open()
  await page.locator('[data-listens]').waitFor({ state: 'attached' })
  await page.evaluate(
    (text) => {
      const dataTransfer = new DataTransfer()
      dataTransfer.items.add(new File([text], 'state.lesson.json'))
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
    },
    JSON.stringify({ version: 1, kind: 'lesson', title: 'State', scenario: 'first-app', view, parts }),
  )
  await expect(page.locator('[data-lane=master] [data-subject]')).toContainText(mesoscope.word('state.leading'))
  await expectSubjects(page, parts[0], 'on a laptop')
  await page.setViewportSize(PHONE)
  await expectSubjects(page, parts[0], 'on a phone')
})
