import type { Page } from '@playwright/test'
import { Mesoscope } from '../pages/mesoscope.ts'
import { type View, VIEWS } from '../pages/views.ts'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const LIGHT = { colorScheme: 'light', forcedColors: 'none' } as const
const OTHERS = {
  dark: { colorScheme: 'dark', forcedColors: 'none' },
  forced: { colorScheme: 'light', forcedColors: 'active' },
} as const

/** The themes in which contrast is checked. The colours of a view do not depend on its language, so English has all. */
type Themes = 'all' | 'light' | 'none'

/** Checks all other rules in the light theme. */
async function check(page: Page, { name, within: own }: Pick<View, 'name' | 'within'>, themes: Themes): Promise<void> {
  const within = own ?? 'body'
  await page.emulateMedia(LIGHT)
  const run = axeOn(page).include(within)
  expect(await violationsOf(themes === 'none' ? run.withoutContrast() : run), name).toEqual([])
  if (themes !== 'all') return
  for (const [theme, media] of Object.entries(OTHERS)) {
    await page.emulateMedia(media)
    const contrast = axeOn(page).include(within).withRules(['color-contrast', 'link-in-text-block'])
    expect(await violationsOf(contrast), `${name}, ${theme}`).toEqual([])
  }
}

async function checkAll(mesoscope: Mesoscope, views: readonly View[], themes: Themes): Promise<void> {
  for (const view of views) {
    await mesoscope.alone()
    await view.open(mesoscope)
    await check(mesoscope.page, view, themes)
  }
}

const CHINESE_SAMPLE = ['page', 'dialogs']

for (const lang of ['en', 'zh'] as const) {
  test.describe(`axe, ${lang}`, () => {
    test.use({ locale: lang === 'zh' ? 'zh-CN' : 'en-US' })
    test.setTimeout(180_000)

    test('finds nothing on the first visit', async ({ page }) => {
      await new Mesoscope(page, lang).open()
      await check(page, { name: 'first visit' }, lang === 'en' ? 'all' : 'light')
    })

    for (const [group, views] of Object.entries(VIEWS)) {
      // The structure of a view does not depend on its language.
      if (lang === 'zh' && !CHINESE_SAMPLE.includes(group)) continue
      test(`finds nothing in: ${group}`, async ({ page }) => {
        const mesoscope = new Mesoscope(page, lang)
        await mesoscope.open()
        await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 5 }))
        await checkAll(mesoscope, views, lang === 'en' ? 'all' : 'none')
      })
    }

    test('finds nothing in the embed', async ({ page }) => {
      await new Mesoscope(page, lang).open('', '?embed=1')
      await check(page, { name: 'embed' }, lang === 'en' ? 'all' : 'light')
    })
  })
}

for (const [name, viewport] of Object.entries({
  tablet: { width: 834, height: 1112 },
  phone: PHONE,
})) {
  test.describe(`axe, ${name}`, () => {
    test.use({ viewport })
    test.setTimeout(180_000)

    test('finds nothing', async ({ mesoscope, page }) => {
      await mesoscope.open()
      await mesoscope.goto(240)
      await check(page, { name: 'page' }, 'all')
      await checkAll(mesoscope, VIEWS.beside, 'light')
      await mesoscope.alone()
      await page
        .getByRole('banner')
        .getByRole('button', { name: mesoscope.word('top.more'), exact: true })
        .click()
      await page.getByRole('menu').waitFor()
      await check(page, { name: 'menu', within: '[role=menu]' }, 'all')
    })
  })
}
