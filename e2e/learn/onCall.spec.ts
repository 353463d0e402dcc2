import { ON_CALL } from '#features/lessons/content/lessons/on-call.ts'
import { nightlyIf } from '../nightly.ts'
import { LessonPage } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: LAPTOP })

for (const lang of ['en', 'zh'] as const)
  test.describe(() => {
    test.use({ locale: lang === 'zh' ? 'zh-CN' : 'en-US' })
    test(`each reply of On call fits with its question and answers, ${lang}${nightlyIf(lang === 'zh')}`, async ({
      page,
    }) => {
      test.slow()
      const shown = new LessonPage(new Mesoscope(page, lang), ON_CALL)
      const { region } = shown
      const check = new ScreenCheck(page, { wantsScrollSigns: true })
      const reply = region.locator('[data-request]')
      await page.goto('/?lesson=on-call')
      for (const [n, { requests, question }] of ON_CALL.parts.entries()) {
        await expect(shown.headline(n)).toBeVisible()
        for (const { label } of requests) {
          if (label) await region.getByRole('button', { name: label[lang], exact: true }).click()
          await expect(reply).toContainText('HTTP')
          if (question)
            await check.look(`part ${n + 1}, ${label?.en}`, [shown.headline(n), reply, region.locator('fieldset')])
        }
        await shown.mainButton.click()
      }
      await expect(shown.ending.locator('[data-course-result]')).toBeInViewport()
      await expect(shown.ending.locator('[data-runbook]')).toBeVisible()
      check.expectNothingBroken()
    })
  })
