import { expect, type Page } from '@playwright/test'
import { axeOn, violationsOf } from './axe.ts'
import type { View } from './views.ts'

const LIGHT = { colorScheme: 'light', forcedColors: 'none' } as const
const OTHERS = {
  dark: { colorScheme: 'dark', forcedColors: 'none' },
  forced: { colorScheme: 'light', forcedColors: 'active' },
} as const

/** The themes in which contrast is checked. The colours of a view do not depend on its language, so English has all. */
export type Themes = 'all' | 'light' | 'none'

/** Checks all other rules in the light theme. */
export async function expectAccessible(
  page: Page,
  { name, within: own }: Pick<View, 'name' | 'within'>,
  themes: Themes,
): Promise<void> {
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
  await page.emulateMedia(LIGHT)
}
