import { DEMO } from '#features/lessons/content/lessons/demo.ts'
import { COURSE } from '#features/lessons/content/lessons/index.ts'
import { LessonPage } from '../pages/lesson.ts'
import { Opening } from '../pages/opening.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ viewport: LAPTOP })

test('the opening page continues the course with its answers, and a reload keeps an ending', async ({
  mesoscope,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const [opening, shown] = [new Opening(page), new LessonPage(mesoscope, DEMO)]
  const row = page.locator('[data-course]')
  await page.goto('/?lesson=demo')
  for (const part of [0, 1, 2, 3]) {
    await expect(shown.headline(part)).toBeVisible()
    await shown.mainButton.click()
  }
  await shown.answer(4, { isRight: true }).click()
  await expect(shown.headline(5)).toBeVisible()

  await opening.open()
  await expect(row.getByRole('listitem')).toHaveCount(COURSE.length)
  await row.getByRole('link', { name: 'Continue' }).click()
  for (const part of [...DEMO.parts.keys()].slice(5)) {
    await expect(shown.headline(part)).toBeVisible()
    await shown.mainButton.click()
  }
  await expect(page).toHaveURL(
    new RegExp(`lesson=demo.*&p=${DEMO.parts.length + 1}|p=${DEMO.parts.length + 1}.*lesson=demo`),
  )
  await page.reload()
  await expect(shown.ending.locator('[data-mark=right]')).toContainText('About 90 seconds')
  await expect(shown.ending).toBeInViewport({ ratio: 1 })

  await opening.open()
  await expect(row).toContainText(`1 of ${COURSE.length} finished`)
  await expect(row.locator('[aria-current]')).toHaveText('The 12 steps')
  await opening.open('#/story/end')
  await opening.button('course.take').click()
  await expect(shown.region.getByRole('heading', { name: 'The 12 steps' })).toBeVisible()
})

test('the opening page copies the result of a finished course', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const lessons = Object.fromEntries(COURSE.map((id) => [id, { reached: 1, done: true }]))
  const stored = JSON.stringify({ version: 1, lessons })
  await page.addInitScript((text) => localStorage.setItem('mesoscope.learning', text), stored)
  const opening = new Opening(page)
  await opening.open()
  await expect(opening.link('course.continue')).toHaveCount(0)
  await opening.button('course.copy').click()
  await expect(opening.button('course.copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^My result[^]*: solved$/)
})

test('a headline stays in place when its text arrives', async ({ mesoscope, page }) => {
  const shown = new LessonPage(mesoscope, DEMO)
  await page.goto('/?lesson=demo')
  await expect(shown.headline(0)).toBeVisible()
  // The headline on the way may be shown only briefly, so the page itself notes its place.
  const tops = await page.evaluateHandle(() => {
    const found: Record<string, number> = {}
    const note = (): void => {
      const headline = document.querySelector('[data-lesson-text] h3')
      if (headline) found[headline.textContent] = headline.getBoundingClientRect().top
    }
    new MutationObserver(note).observe(document.body, { childList: true, subtree: true })
    return found
  })
  await shown.mainButton.click()
  await expect(shown.headline(1)).toBeVisible()
  const { title, progress } = DEMO.parts[1]
  const found = await tops.jsonValue()
  expect(found[progress.en]).toBeCloseTo(found[title.en], -0.5)
})
