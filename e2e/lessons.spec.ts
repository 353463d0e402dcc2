import { LESSONS, loadLessons } from '#content/lessons/index.ts'
import { LESSON_TEXTS } from '#content/locales/features/lessons.ts'
import { LessonPage } from './pages/lesson.ts'
import { written } from './pages/words.ts'
import { Mesoscope } from './pages/mesoscope.ts'
import { expect, test } from './test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/**
 * Plays each lesson from its link to its last step with the Next button, which also performs the tasks. Each part has
 * its subject in view. The lessons alternate between English on a desktop and Chinese on a phone; their
 * unit tests check the texts of both languages.
 */
for (const [parity, lang] of (['en', 'zh'] as const).entries()) {
  test.describe(`a lesson is played to its end, ${lang}`, () => {
    test.use(
      lang === 'zh'
        ? { locale: 'zh-CN', viewport: { width: 390, height: 844 }, hasTouch: true }
        : { locale: 'en-US', viewport: { width: 1366, height: 768 } },
    )

    for (const [n, { id }] of LESSONS.entries()) {
      if (n % 2 !== parity) continue
      test(id, async ({ page }) => {
        test.setTimeout(120_000)
        const [lesson] = (await loadLessons()).filter((one) => one.id === id)
        if (!lesson) throw new Error(`there is a lesson ${id}`)
        const mesoscope = new Mesoscope(page, lang)
        const shown = new LessonPage(mesoscope, lesson, n + 1)
        await mesoscope.open('', `?lesson=${id}`)
        for (const [step, { text, task }] of lesson.parts.entries()) {
          await expect(shown.headline(step)).toBeVisible({ timeout: 20_000 })
          await expect(shown.region.getByText(text[lang])).toBeVisible()
          await expect(page.locator('[data-subject]'), `subject of part ${step + 1}`).toBeInViewport()
          if (step < lesson.parts.length - 1) await (task ? shown.doIt : shown.next).click()
        }
        const name =
          n === LESSONS.length - 1 ? written(lang, LESSON_TEXTS[lang].real) : mesoscope.word('lesson.following')
        await expect(shown.region.getByRole('button', { name, exact: true })).toBeVisible()
      })
    }
  })
}
