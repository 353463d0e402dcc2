/** `screens.spec.ts` checks the English views on a laptop. These tests add the other pages, sizes and language. */
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { type View, VIEWS } from '../pages/views.ts'
import { expectAccessible, type Themes } from '../pages/accessible.ts'
import { PHONE } from '../pages/windows.ts'
import { test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

async function checkAll(mesoscope: Mesoscope, views: readonly View[], themes: Themes): Promise<void> {
  for (const view of views) {
    await mesoscope.alone()
    await view.open(mesoscope)
    await expectAccessible(mesoscope.page, view, themes)
  }
}

/** The structure of a view does not depend on its language, so a sample is enough in Chinese. */
const GROUPS = { en: ['menus'], zh: ['dialogs', 'page'] } as const

for (const lang of ['en', 'zh'] as const) {
  test.describe(`axe, ${lang}`, () => {
    test.use({ locale: lang === 'zh' ? 'zh-CN' : 'en-US' })
    test.setTimeout(180_000)

    test(`finds nothing on the first visit, or in: ${GROUPS[lang].join(', ')}`, async ({ page }) => {
      const mesoscope = new Mesoscope(page, lang)
      await mesoscope.open()
      await expectAccessible(page, { name: 'first visit' }, lang === 'en' ? 'all' : 'light')
      await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 5 }))
      for (const group of GROUPS[lang]) await checkAll(mesoscope, VIEWS[group], lang === 'en' ? 'all' : 'none')
    })

    test('finds nothing in the embed', async ({ page }) => {
      await new Mesoscope(page, lang).open('', '?embed=1')
      await expectAccessible(page, { name: 'embed' }, lang === 'en' ? 'all' : 'light')
    })
  })
}

for (const [name, viewport] of Object.entries({
  tablet: { width: 834, height: 1112 },
  phone: PHONE,
})) {
  test.describe(`axe, ${name}${nightlyIf(name === 'tablet')}`, () => {
    test.use({ viewport })
    test.setTimeout(180_000)

    test('finds nothing', async ({ mesoscope, page }) => {
      await mesoscope.open()
      await mesoscope.goto(240)
      await expectAccessible(page, { name: 'page' }, 'all')
      await checkAll(mesoscope, VIEWS.beside, 'light')
      await mesoscope.alone()
      await page
        .getByRole('banner')
        .getByRole('button', { name: mesoscope.word('top.more'), exact: true })
        .click()
      await page.getByRole('menu').waitFor()
      await expectAccessible(page, { name: 'menu', within: '[role=menu]' }, 'all')
    })
  })
}
