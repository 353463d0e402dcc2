/** The outlined controls lead through each task that a built-in lesson sets. */
import { loadLessons } from '#features/lessons/content/lessons/index.ts'
import { LessonPage, WALKED_ON_A_LAPTOP } from '../pages/lesson.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

// `stories.spec.ts` does the tasks in Flow, and `lessons.spec.ts` those of the lessons that it walks.
const lessons = (await loadLessons()).filter(
  ({ id, view, parts }) => view.figure !== 'flow' && !WALKED_ON_A_LAPTOP.includes(id) && parts.some(({ task }) => task),
)

for (const lesson of lessons)
  test(`each task of ${lesson.id} is done by hand`, async ({ mesoscope, page }) => {
    const shown = new LessonPage(mesoscope, lesson)
    const first = lesson.parts.findIndex(({ task }) => task)
    const last = lesson.parts.findLastIndex(({ task }) => task)
    await shown.openAt(first)
    for (let n = first; n <= last; n += 1) {
      const { task, question } = lesson.parts[n]
      if (question && (task || question.predicts)) await shown.answer(n, { isRight: true }).click()
      if (task) await shown.doByHand(n)
      else await page.keyboard.press('PageDown')
      await expect(shown.headline(n + 1)).toBeVisible()
      await expect.poll(() => mesoscope.state()).toMatchObject({ playing: false })
    }
  })
