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

    test('the list and a lesson have no axe violations', async ({ page }) => {
      const mesoscope = new Mesoscope(page, lang)
      const lesson = new LessonPage(mesoscope, SAYING_NO)
      const findings = (): Promise<readonly string[]> => violationsOf(axeOn(page))
      await mesoscope.open()
      await mesoscope.button('top.learn').click()
      await expect(lesson.beginButton).toBeVisible()
      expect(await findings(), 'list').toEqual([])
      await lesson.beginButton.click()
      for (let step = 0; step < 5; step += 1) {
        await expect(lesson.headline(step)).toBeVisible()
        await lesson.next.click()
      }
      await expect(lesson.region).toContainText(SAYING_NO.parts[5]?.task?.text[lang] ?? '')
      expect(await findings(), 'task').toEqual([])
    })
  })
}
