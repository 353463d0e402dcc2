import { TEXTS } from '#content/locales/allLanguages.ts'
import { DRAINING } from '#features/lessons/content/lessons/draining.ts'
import { LOST_AND_FOUND } from '#features/lessons/content/lessons/lost-and-found.ts'
import { TWELVE_STEPS } from '#features/lessons/content/lessons/twelve-steps.ts'
import { LessonPage } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

const LAST = TWELVE_STEPS.parts.length - 1
const GOAL = TWELVE_STEPS.parts.findIndex(({ task }) => task !== undefined)

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test.describe('lesson 1', () => {
  test('is completed by mouse, with the app submitted in its dialog @smoke', async ({ mesoscope }) => {
    const lesson = new LessonPage(mesoscope, TWELVE_STEPS)
    await mesoscope.open()
    await mesoscope.button('command.learn').or(mesoscope.button('top.learn')).first().click()
    await lesson.beginButton.click()
    for (let step = 0; step < LAST; step += 1) {
      await expect(lesson.headline(step)).toBeVisible()
      if (TWELVE_STEPS.parts[step].question) await lesson.answer(step, { isRight: true }).click()
      if (step === GOAL) {
        await expect(lesson.region).toContainText(TWELVE_STEPS.parts[GOAL]?.task?.hint.en ?? '')
        await lesson.doByHand(step)
      } else if (step === GOAL - 1) {
        // More clicks on Next must not perform the task.
        await lesson.next.dblclick()
        await expect(lesson.doIt).toBeVisible()
        await lesson.next.click({ force: true })
        await expect(lesson.region.locator('[data-state=open]')).toContainText(TEXTS.en.lessons.held)
      } else await lesson.next.click()
    }
    await expect(lesson.headline(LAST)).toBeVisible()
    await lesson.answer(LAST, { isRight: false }).click()
    await expect(lesson.answer(LAST, { isRight: true })).toHaveAttribute('data-mark', 'right')
    await lesson.next.click()
    await expect(lesson.ending).toContainText('3 of 4 questions right')
    await mesoscope.button('top.learn').click()
    await expect(mesoscope.dialog.locator('[data-lesson=twelve-steps]')).toHaveAttribute('data-progress', 'completed')
  })

  test('is completed by keyboard alone', async ({ mesoscope, page }) => {
    const lesson = new LessonPage(mesoscope, TWELVE_STEPS)
    await mesoscope.open()
    await page.keyboard.press('ControlOrMeta+k')
    await expect(mesoscope.dialog.getByRole('searchbox')).toBeFocused()
    await page.keyboard.type(mesoscope.word('command.learn'))
    await page.keyboard.press('Enter')
    await expect(mesoscope.dialog.locator('[data-lesson=demo] [data-first]')).toBeFocused()
    await page.keyboard.press('Tab') // The demo's handout.
    await page.keyboard.press('Tab')
    await expect(lesson.beginButton).toBeFocused()
    await page.keyboard.press('Enter')
    for (let step = 0; step < LAST; step += 1) {
      await expect(lesson.headline(step)).toBeVisible()
      const { task, question } = TWELVE_STEPS.parts[step]
      // Enter alone neither answers nor solves anything.
      if (task || question) await expect(lesson.region.locator('[data-lesson-text]')).toBeFocused()
      if (question) {
        const termCount = await lesson.region.locator('[data-lesson-text] > p button').count()
        for (let n = 0; n <= termCount; n += 1) await page.keyboard.press('Tab')
        await page.keyboard.press('Enter')
      }
      if (!task) await expect(lesson.next).toBeFocused()
      await page.keyboard.press(task ? 'PageDown' : 'Enter')
    }
    await expect(lesson.headline(LAST)).toBeVisible()
  })

  test.describe('on a phone', () => {
    test.use({ viewport: PHONE, hasTouch: true })

    test('a question is skipped and a task is done by touch, in Chinese', async ({ page }) => {
      const mesoscope = new Mesoscope(page, 'zh')
      const lesson = new LessonPage(mesoscope, TWELVE_STEPS)
      await page.addInitScript(() =>
        localStorage.setItem('mesoscope.settings', JSON.stringify({ version: 1, lang: 'zh' })),
      )
      await mesoscope.open()
      await page
        .getByRole('banner')
        .getByRole('button', { name: mesoscope.word('top.more') })
        .tap()
      await mesoscope.menuItem(mesoscope.word('command.learn')).tap()
      await lesson.beginButton.tap()
      for (let step = 0; step <= GOAL; step += 1) {
        await expect(lesson.headline(step)).toBeVisible()
        // A tap right after another one is a double tap, which must not perform a task or skip a question.
        if (step === GOAL || TWELVE_STEPS.parts[step].question) await page.waitForTimeout(700)
        await (step === GOAL ? lesson.doIt : lesson.next).tap()
      }
      await expect(lesson.headline(GOAL + 1)).toBeVisible()
    })
  })
})

test('a lesson continues where it was left, with the user’s own app', async ({ mesoscope }) => {
  const lesson = new LessonPage(mesoscope, TWELVE_STEPS)
  await lesson.openAt(GOAL)
  await lesson.doByHand(GOAL)
  await expect(lesson.headline(GOAL + 1)).toBeVisible()
  await lesson.region.getByRole('button', { name: mesoscope.word('lesson.close') }).click()
  await expect(lesson.region).toHaveCount(0)
  await mesoscope.run('command.learn')
  const title = TWELVE_STEPS.title.en
  await mesoscope.dialog.getByRole('button', { name: `${TEXTS.en.lessons.goOn}: ${title}`, exact: true }).click()
  await expect(lesson.headline(GOAL + 1)).toBeVisible()
  await expect.poll(async () => JSON.stringify((await mesoscope.state()).scenario)).toContain('"/web"')
})

test('the user makes a decision at the end, sees its outcome, and tries the other option', async ({
  mesoscope,
  page,
}) => {
  const lesson = new LessonPage(mesoscope, LOST_AND_FOUND)
  const { answers, explanation } = LOST_AND_FOUND.parts.at(-1).question
  await lesson.openAt(LOST_AND_FOUND.parts.length - 1)
  for (const { text } of answers.toReversed()) {
    await lesson.region.getByRole('button', { name: text.en, exact: true }).click()
    await expect(lesson.region).toContainText(explanation.en)
  }
  const saved = page.waitForEvent('download')
  await lesson.region.getByRole('button', { name: TEXTS.en.lessons.menu, exact: true }).click()
  await mesoscope.menuItem(TEXTS.en.lessons.keep).click()
  expect((await saved).suggestedFilename()).toBe('lesson-lost-and-found.png')
})

test('a guess survives a reload, a skipped question leaves the lesson seen, and What if returns to the ending', async ({
  mesoscope,
  page,
}) => {
  const lesson = new LessonPage(mesoscope, DRAINING)
  await mesoscope.open('', `?lesson=${DRAINING.id}`)
  await lesson.next.click()
  await lesson.answer(1, { isRight: true }).click()
  await lesson.doByHand(1)
  await expect(lesson.headline(2)).toBeVisible()
  await expect(lesson.region.locator('[data-verdict]')).toHaveCount(0)
  await expect(page).toHaveURL(/[?&]t=10\d{3}\b/)
  await page.reload()
  await expect(lesson.headline(2)).toBeVisible()
  await lesson.next.click()
  await expect(lesson.region.locator('[data-verdict=right]')).toBeVisible()
  await lesson.next.click()
  await expect(lesson.region.locator('[data-impact="/shop"]')).toHaveAttribute('data-down-ms', /^[1-9]/)
  await lesson.next.click()
  await lesson.ending.getByRole('button', { name: /^What if/ }).click()
  await expect(page.locator('[data-what-if=perHost] [data-value="1"]').last()).toHaveAttribute('data-down-ms', '0')
  await page.getByRole('button', { name: 'Done', exact: true }).click()
  await expect(lesson.ending).toContainText('1 of 2 questions right')
  await mesoscope.button('top.learn').click()
  await expect(mesoscope.dialog.locator('[data-lesson=draining]')).toHaveAttribute('data-progress', 'seen')
  await page.keyboard.press('Escape')
  await lesson.ending.getByRole('button', { name: /^What if/ }).click()
  await page.locator('[data-value="1"]').last().getByRole('button').click()
  await expect(page.locator('[data-caption]')).toBeVisible()
  await expect(lesson.region).toHaveCount(0)
})
