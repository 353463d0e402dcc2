/** The outlined controls lead through each task that a built-in lesson sets. */
import { loadLessons } from '#features/lessons/content/lessons/index.ts'
import { played } from '#features/lessons/content/lessons/runs.fixture.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { LessonPage, WALKED_ON_A_LAPTOP } from '../pages/lesson.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

// `stories.spec.ts` does the tasks in Flow, and `lessons.spec.ts` those of the lessons that it walks.
const tasks = (await loadLessons())
  .filter(({ id, view }) => view.figure !== 'flow' && !WALKED_ON_A_LAPTOP.includes(id))
  .flatMap((lesson) => lesson.parts.flatMap(({ task }, part) => (task ? { lesson, part, task } : [])))

for (const { lesson, part, task } of tasks)
  test(`${task.solution.do}, in part ${part + 1} of ${lesson.id}`, async ({ mesoscope, page }) => {
    const shown = new LessonPage(mesoscope, lesson)
    await page.goto(`/${await linkOfLesson(lesson, true)}&p=${part + 1}`)
    await expect(shown.headline(part)).toBeVisible()
    // The page shows the part while it is still doing the earlier tasks.
    const { stop } = (await played(lesson)).partPositions[part]
    await expect.poll(() => mesoscope.state()).toMatchObject({ at: stop.at, playing: false })
    if (lesson.parts[part].question) await shown.answer(part, { isRight: true }).click()
    await shown.doByHand(part)
    await expect(shown.headline(part + 1)).toBeVisible()
  })
