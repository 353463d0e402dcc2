import { SAYING_NO } from '#features/lessons/content/lessons/saying-no.ts'
import { nightlyIf } from '../nightly.ts'
import { LessonPage } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { violationsOf, axeOn } from '../pages/axe.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

for (const [lang, colorScheme] of [
  ['en', 'light'],
  ['zh', 'dark'],
] as const) {
  test.describe(`learning, ${lang}, ${colorScheme}${nightlyIf(lang === 'zh')}`, () => {
    test.use({ colorScheme, locale: lang === 'zh' ? 'zh-CN' : 'en-US' })

    test('a lesson with an open task has no axe violations', async ({ page }) => {
      const lesson = new LessonPage(new Mesoscope(page, lang), SAYING_NO)
      await lesson.openAt(5)
      await expect(lesson.region).toContainText(SAYING_NO.parts[5]?.task?.text[lang] ?? '')
      expect(await violationsOf(axeOn(page))).toEqual([])
    })
  })
}
