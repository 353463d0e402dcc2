import { TEXTS } from '#content/locales/allLanguages.ts'
import type { TextsOf } from '#content/locales/words.ts'
import { played } from '#features/lessons/content/lessons/runs.fixture.ts'
import { WHO_IS_NEXT } from '#features/lessons/content/lessons/who-is-next.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { linkOfLesson } from '#store/links/writeLink.ts'
import { nightlyIf } from '../nightly.ts'
import { LessonPage } from '../pages/lesson.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { axeOn } from '../pages/axe.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const WEIGHT = WHO_IS_NEXT.parts.findIndex(({ task }) => task !== undefined)

for (const lang of ['en', 'zh'] as const) {
  const say = (key: keyof TextsOf<'operate'>): string => String(TEXTS[lang].operate[key])
  test.describe(`operator actions, ${lang}${nightlyIf(lang === 'en')}`, () => {
    test.use({ locale: lang === 'zh' ? 'zh-CN' : 'en-US', colorScheme: lang === 'zh' ? 'dark' : 'light' })

    test('the tasks of the lesson on weights are completed by actions', async ({ page }) => {
      const mesoscope = new Mesoscope(page, lang)
      const lesson = new LessonPage(mesoscope, WHO_IS_NEXT)
      const { dialog } = mesoscope
      const choose = (name: ActionName) =>
        dialog
          .getByRole('combobox')
          .first()
          .selectOption({ label: mesoscope.actionName(name) })
      await page.goto(`/${await linkOfLesson(WHO_IS_NEXT, true)}&p=${WEIGHT + 1}`)
      await expect(lesson.headline(WEIGHT)).toBeVisible({ timeout: 20_000 })
      const { stop } = (await played(WHO_IS_NEXT)).partPositions[WEIGHT]
      await expect.poll(() => mesoscope.state()).toMatchObject({ at: stop.at, playing: false })
      await lesson.answer(WEIGHT, { isRight: true }).click()
      await mesoscope.breakIt('act.more')
      await choose('setWeight')
      await dialog.getByRole('combobox', { name: say('key.role'), exact: true }).fill('B')
      await dialog.getByRole('textbox', { name: say('key.weight'), exact: true }).fill('2')
      const { violations } = await axeOn(page).include('[role=dialog]').analyze()
      expect(violations.map(({ id, nodes }) => `${id} ${nodes[0]?.html}`)).toEqual([])
      await dialog.getByRole('button', { name: say('do'), exact: true }).click()
      await expect(dialog).toHaveCount(0)
      await expect(lesson.headline(WEIGHT + 1)).toBeVisible({ timeout: 20_000 })
      await mesoscope.breakIt('act.more')
      await choose('addAgent')
      await dialog.getByRole('button', { name: say('do'), exact: true }).press('Enter')
      await expect(lesson.headline(WEIGHT + 2)).toBeVisible({ timeout: 20_000 })
    })
  })
}

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true })

  test('an agent is added from Break it', async ({ mesoscope, page }) => {
    await mesoscope.open('#/s/first-app?v=1&at=60')
    await mesoscope.breakIt('act.more')
    await mesoscope.dialog
      .getByRole('combobox')
      .first()
      .selectOption({ label: mesoscope.actionName('addAgent') })
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390)
    await mesoscope.dialog.getByRole('button', { name: TEXTS.en.operate.do, exact: true }).tap()
    await expect.poll(async () => JSON.stringify((await mesoscope.state()).scenario)).toContain('addAgent')
  })
})
