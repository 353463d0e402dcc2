/** Steps of the tests of the browser's Back and Forward. */
import { expect, type Page } from '@playwright/test'
import type { Mesoscope } from './mesoscope.ts'
import { Overview } from './overview.ts'

export const actionsIn = (page: Page) => page.evaluate(() => window.mesoscope.getState().scenario.actions ?? [])
export const entryIn = (page: Page): Promise<number> => page.evaluate(() => history.state.index)
export const whatIfIn = (page: Page) => page.locator('[data-what-if]').first()

/** Waits until the change has its history entry. */
export async function addEntry(page: Page, change: () => Promise<void>): Promise<void> {
  const before = await entryIn(page)
  await change()
  await expect.poll(() => entryIn(page)).toBe(before + 1)
}

/** Submits an app, and powers off its host. */
export async function causeOutage(mesoscope: Mesoscope): Promise<void> {
  const { page, caption } = mesoscope
  const overview = new Overview(mesoscope)
  await overview.open()
  await addEntry(page, () => page.locator('form [type=submit]').click())
  await overview.skipToResult()
  await addEntry(page, () => overview.experiment('Power off').click())
  await expect(overview.experiment('Power off agent-1')).toBeHidden()
  await overview.skipToResult()
  await expect(caption).toContainText('was down')
}
