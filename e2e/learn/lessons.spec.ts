import { INCIDENT_LESSONS } from '#features/lessons/content/gallery/lessons.ts'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { loadLessons } from '#features/lessons/content/lessons/index.ts'
import { predictionsJudgedAt } from '#features/lessons/facts/questions.ts'
import { type HasSubjects, subjectsOf } from '#model/lesson/document.ts'
import type { Locator, Page } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import { LessonPage, WALKED_ON_A_LAPTOP, withAnyValues } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { hiddenSubjects } from '../pages/subjects.ts'
import { notWhole } from '../pages/whole.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

// `demo.spec.ts` and `stories.spec.ts` have the lessons in Flow.
const lessons = (await loadLessons()).filter(({ view }) => view.figure !== 'flow')

async function expectSubjects(page: Page, pointing: HasSubjects, message: string): Promise<void> {
  const hidden = () => page.evaluate(hiddenSubjects, subjectsOf(pointing))
  await expect
    .configure({ soft: true })
    .poll(hidden, { message, intervals: [50] })
    .toEqual([])
}

/** On a phone a question may take the diagram's room, so its rows and lanes need not be in view. */
function outsideDiagram(pointing: HasSubjects): HasSubjects {
  const all = subjectsOf(pointing)
  const subjects = all.filter(({ kind }) => ['agent', 'task', 'share', 'app', 'track', 'bar'].includes(kind))
  // An empty list would stand for a row, which the part may not point at.
  return { subjects: subjects.length > 0 ? subjects : all.slice(0, 1) }
}

/** The verdict on an earlier guess, the text, the task or the question with all its answers, and Next. */
function essentials({ region, lesson, mesoscope }: LessonPage, n: number): Locator[] {
  const { text, task, question } = lesson.parts[n]
  const { lang } = mesoscope
  return [
    region.getByText(withAnyValues(text[lang])),
    region.locator('[data-lesson-buttons] button').last(),
    ...(predictionsJudgedAt(lesson, n).length > 0 ? [region.locator('[data-verdict=wrong]').first()] : []),
    ...(task && !question ? [region.locator('[data-state]').filter({ hasText: mesoscope.word('lesson.goal') })] : []),
    ...(question ? [region.locator('legend, [data-question] button')] : []),
  ]
}

/** Between them, these point at everything that a phone places differently. */
const ON_A_PHONE = ['twelve-steps', 'who-is-next', 'two-acknowledgements', 'state-machines']

const SCREENS = [
  { lang: 'en', locale: 'en-US', viewport: LAPTOP },
  { lang: 'en', locale: 'en-US', viewport: PHONE, hasTouch: true },
  { lang: 'zh', locale: 'zh-CN', viewport: PHONE, hasTouch: true },
] as const
const PROJECTOR = { width: 1280, height: 720 }

for (const { lang, ...screen } of SCREENS) {
  const isPhone = screen.viewport === PHONE
  test.describe(`each part is whole and has its subjects in view, ${lang}, ${screen.viewport.width} px`, () => {
    test.use(screen)

    for (const lesson of lessons) {
      const isRepeat = lang === 'zh' || !(isPhone ? ON_A_PHONE : WALKED_ON_A_LAPTOP).includes(lesson.id)
      test(`${lesson.id}${nightlyIf(isRepeat)}`, async ({ page }) => {
        test.setTimeout(180_000)
        const mesoscope = new Mesoscope(page, lang)
        const shown = new LessonPage(mesoscope, lesson)
        const check = new ScreenCheck(page, { wantsScrollSigns: true })
        const last = lesson.parts.length - 1
        await mesoscope.open('', `?lesson=${lesson.id}`)
        const placesOfNext = new Set<string>()
        for (const [n, part] of lesson.parts.entries()) {
          await expect(shown.headline(n)).toBeVisible({ timeout: 20_000 })
          await expectSubjects(page, isPhone && part.question ? outsideDiagram(part) : part, `part ${n + 1}`)
          await check.look(`part ${n + 1}`, essentials(shown, n))
          const { x, y, height } = await shown.next.boundingBox()
          // Tracks and a task's controls raise the card's lower edge, and Next with it.
          const card = await shown.region.boundingBox()
          placesOfNext.add([x, card.y + card.height - y - height / 2].map(Math.round).join())
          if (!isPhone && lesson.id === 'who-is-next')
            expect(
              (await page.locator('[data-head]', { hasText: 'memory-hungry' }).locator('b').boundingBox()).height,
            ).toBeLessThan(30)
          if (!isPhone) expect((await page.locator('main').boundingBox()).height).toBeGreaterThanOrEqual(390)
          for (const asked of predictionsJudgedAt(lesson, n).filter((earlier) => earlier < n - 1))
            await expect(shown.region).toContainText(lesson.parts[asked].question.text[lang])
          if (part.question?.predicts) {
            await shown.answer(n, { isRight: false }).click()
            await expect(shown.region.locator('[data-question] [data-verdict]')).toHaveCount(0)
            if (part.task) await check.look(`part ${n + 1} after a guess`, [shown.region.locator('[data-state=open]')])
          }
          if (part.task) await shown.doByHand(n)
          else if (n < last) await page.keyboard.press('PageDown')
        }
        expect.soft([...placesOfNext], 'the places of Next').toHaveLength(1)
        const { answers, explanation } = lesson.parts[last].question
        const answer = answers.find(({ correct }) => !correct)
        await shown.region.getByRole('button', { name: answer.text[lang], exact: true }).click()
        await expect(shown.region).toContainText((answer.explanation ?? explanation)[lang])
        await expectSubjects(page, answer, 'the answer')
        const next = shown.region.locator('[data-lesson-next=exit]')
        await check.look('the answer', [shown.region.locator('[data-verdict=wrong]'), shown.next])
        await shown.next.click()
        await expect(next).toBeVisible()
        await check.look('the ending', [shown.ending, next])
        check.expectNothingBroken()
        if (isPhone) return
        // Backwards, since the run is already simulated.
        await page.setViewportSize(PROJECTOR)
        await shown.region.getByRole('button', { name: TEXTS.en.lessons.menu, exact: true }).click()
        await mesoscope.menuItem(mesoscope.word('command.present')).click()
        await expect(page.locator('[data-presenting] aside').getByRole('region').first()).toBeVisible()
        const { x: diagramX } = await page.locator('main').boundingBox()
        for (let n = last; n >= 0; n -= 1) {
          await page.keyboard.press('PageUp')
          await expect(shown.headline(n)).toBeVisible({ timeout: 20_000 })
          await expectSubjects(page, lesson.parts[n], `part ${n + 1} in a presentation`)
          expect.soft((await page.locator('main').boundingBox()).x, 'the diagram stays in place').toBe(diagramX)
          if (lesson.id === 'who-is-next' && n > 0) await expect(page.locator('[data-share]').first()).toBeVisible()
          for (const essential of essentials(shown, n))
            expect.soft(await notWhole(essential), `part ${n + 1} in a presentation`).toEqual([])
        }
      })
    }
  })
}

test('a lesson keeps its text, the shares and Next in view in a narrow window and when it is embedded', async ({
  mesoscope,
  page,
}) => {
  const index = lessons.findIndex(({ id }) => id === 'who-is-next')
  const shown = new LessonPage(mesoscope, lessons[index])
  const check = new ScreenCheck(page, { wantsScrollSigns: true })
  for (const [width, height, search] of [
    [683, 650, ''],
    [800, 600, '&embed=1'],
  ] as const) {
    await page.setViewportSize({ width, height })
    await mesoscope.open('', `?lesson=who-is-next${search}`)
    await shown.next.click()
    await expect(shown.headline(1)).toBeVisible()
    await expectSubjects(page, shown.lesson.parts[1], `${width} px`)
    await check.look(`${width} px`, essentials(shown, 1))
  }
  check.expectNothingBroken()
})

test('each part of an incident has all its subjects in view', async ({ mesoscope, page }) => {
  test.setTimeout(240_000)
  await page.setViewportSize(LAPTOP)
  await mesoscope.open()
  const card = page.getByRole('region', { name: mesoscope.word('lesson.title'), exact: true })
  for (const { id, parts } of INCIDENT_LESSONS) {
    await page.evaluate((link) => window.mesoscope.load(link), `?lesson=${id}`)
    for (const [n, part] of parts.entries()) {
      if (n > 0) await page.keyboard.press('PageDown')
      await expect(card.getByText(withAnyValues(part.text.en))).toBeInViewport()
      await expectSubjects(page, part, `${id}, part ${n + 1} in the player`)
    }
    await page.locator('[data-command=present]').click()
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

test('step 10 marks only the agent, the master and their arrow, and its card points there', async ({
  mesoscope,
  page,
}) => {
  const shown = new LessonPage(mesoscope, lessons[0])
  await shown.openAt(10)
  const hop = page.locator('[data-row][data-subject] .hop:not(.mutedHop)')
  await expect(hop).toHaveText(['10'])
  await expect(page.locator('[data-head][data-active]')).toHaveText([/^Master/, /^Agents/])
  await expect(page.locator('[data-right-column] [data-changed]')).toHaveText([/in the master/])
  const middleOf = (locator: Locator) => locator.boundingBox().then(({ x, width }) => x + width / 2)
  await expect
    .poll(async () => Math.abs((await middleOf(hop)) - (await middleOf(page.locator('[data-contents]')))))
    .toBeLessThan(12)
})
