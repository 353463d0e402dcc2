/** The course's lessons in Flow, taken with the main button and the real controls. */
import { TEXTS } from '#content/locales/allLanguages.ts'
import { DUPLICATE } from '#features/lessons/content/lessons/duplicate.ts'
import { THREE_REASONS } from '#features/lessons/content/lessons/three-reasons.ts'
import { UPGRADE } from '#features/lessons/content/lessons/upgrade.ts'
import { nightlyIf } from '../nightly.ts'
import { LessonPage, withAnyValues } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Solves the goal of "Three reasons to wait" in another way than its sample solution. */
async function giveAdminAnotherPort({ mesoscope, region }: LessonPage): Promise<void> {
  const { page, dialog, lang } = mesoscope
  const { submit, apps } = TEXTS[lang]
  await page.locator('[data-app="/admin"] [aria-haspopup]').click()
  await mesoscope.menuItem(apps['apps.edit']).click()
  await dialog.getByLabel(submit['submit.ports']).fill('31081')
  await dialog.getByLabel(submit['submit.force']).check()
  await dialog.locator('[data-variant=primary]').click()
  await expect(region).toContainText(THREE_REASONS.parts[7].goal.cause[lang])
}

for (const [lesson, lang, viewport, isRepeat] of [
  [THREE_REASONS, 'en', LAPTOP, false],
  [UPGRADE, 'en', PHONE, false],
  [DUPLICATE, 'en', LAPTOP, false],
  [THREE_REASONS, 'zh', LAPTOP, true],
  [UPGRADE, 'zh', LAPTOP, true],
  [DUPLICATE, 'zh', PHONE, true],
] as const)
  test.describe(() => {
    test.use({ viewport, locale: lang === 'zh' ? 'zh-CN' : 'en-US' })
    test(`each part of ${lesson.id} is whole, ${lang}, ${viewport.width} px${nightlyIf(isRepeat)}`, async ({
      page,
    }) => {
      test.slow()
      const shown = new LessonPage(new Mesoscope(page, lang), lesson)
      const check = new ScreenCheck(page, { wantsScrollSigns: true })
      await page.goto(`/?lesson=${lesson.id}`)
      for (const [n, { text, question, task, goal }] of lesson.parts.entries()) {
        await expect(shown.headline(n)).toBeVisible()
        const paragraph = shown.region.locator('p', { hasText: withAnyValues(text[lang]) })
        await check.look(`part ${n + 1}`, [paragraph, shown.mainButton])
        if (question) await shown.answer(n, { isRight: false }).click()
        if (question?.explanation) await expect(shown.region).toContainText(question.explanation[lang])
        if (goal) await giveAdminAnotherPort(shown)
        if (task) await shown.doByHand(n)
        else if (!question?.predicts) await shown.mainButton.click()
      }
      await check.look('the ending', [shown.ending.getByText(lesson.takeaways.at(-1)[lang])])
      check.expectNothingBroken()
    })
  })
