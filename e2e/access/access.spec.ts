/** The opening page, the story, a launch and a lesson: by keyboard, with forced colours, and at 200% zoom. */
import { WHO_IS_NEXT } from '#features/lessons/content/lessons/who-is-next.ts'
import { Cluster } from '../pages/cluster.ts'
import { Keyboard } from '../pages/keyboard.ts'
import { LessonPage } from '../pages/lesson.ts'
import { Opening } from '../pages/opening.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('the focus follows the arrow keys from a chapter, and moves from Power off to Restart', async ({
  mesoscope,
  page,
}) => {
  const [overview, keyboard] = [new Overview(mesoscope), new Keyboard(page)]
  await overview.open()
  await overview.example('plain')
  await expect(overview.caption).toBeFocused()
  await overview.chapters.first().press('ArrowDown')
  await expect(overview.chapters.nth(1)).toBeFocused()
  await keyboard.press('ArrowDown')
  await expect(overview.rows.first()).toBeFocused()
  await expect(overview.rows.first()).toHaveAttribute('aria-pressed', 'true')
  await keyboard.press('Escape')
  const agent = new Cluster(mesoscope).agent('agent-1')
  await agent.press('Enter')
  await expect(agent).toHaveAttribute('aria-expanded', 'true')
  const card = page.locator('[data-agent-editor]')
  await expect(card).toBeVisible()
  await keyboard.use(card.getByRole('button', { name: 'Power off' }))
  await expect(card.getByRole('button', { name: 'Restart' })).toBeFocused()
})

test('forced colours keep the label of the main button, and leave an unused share empty', async ({
  mesoscope,
  page,
}) => {
  await page.emulateMedia({ forcedColors: 'active' })
  const opening = new Opening(page)
  await opening.open()
  await expect(opening.link('watch')).toHaveCSS('forced-color-adjust', 'none')
  await mesoscope.open('', '?lesson=who-is-next')
  await page.keyboard.press('PageDown')
  await expect(page.locator('[data-winner] [class*=bar]').first()).toHaveCSS('background-color', 'rgb(255, 255, 255)')
})

test.describe('at 200% zoom', () => {
  test.use({ viewport: { width: 683, height: 325 } })

  test('the story keeps Next in view, and hands the focus to its conclusion', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    const opening = new Opening(page)
    await opening.open('#/story/12')
    await expect(opening.button('next')).toBeInViewport({ ratio: 1 })
    await opening.button('next').press('Enter')
    await expect(opening.thought).toBeFocused()
  })

  test('Next shows a question before it skips it', async ({ mesoscope }) => {
    const lesson = new LessonPage(mesoscope, WHO_IS_NEXT)
    await mesoscope.open('', '?lesson=who-is-next')
    const answer = lesson.answer(0, { isRight: true })
    await expect(answer).not.toBeInViewport()
    await lesson.next.click()
    await expect(answer).toBeInViewport()
    await lesson.next.click()
    await expect(lesson.headline(1)).toBeInViewport()
  })
})
