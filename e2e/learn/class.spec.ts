import type { Locator, Page } from '@playwright/test'
import { held } from '../pages/held.ts'
import { LessonEditor } from '../pages/lessonEditor.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

function card(page: Page): Locator {
  return new LessonEditor(new Mesoscope(page)).player
}

test('a link with a note opens at its moment, and asks its question where it stops', async ({ mesoscope, page }) => {
  await mesoscope.open('#/s/first-app?v=1&at=62&to=107&title=Who%20decides%3F&note=Watch%20this.&ask=Why%20not%3F')
  await expect(card(page)).toContainText('Watch this.')
  await expect(card(page)).not.toContainText('Why not?')
  expect(await mesoscope.state()).toMatchObject({ record: 62, view: 'sequence', scenario: 'first-app' })
  await new LessonEditor(mesoscope).next()
  await expect(card(page)).toContainText('Why not?')
  expect(await mesoscope.state()).toMatchObject({ record: 107, playing: false })
})

test.describe('the texts of a link', () => {
  const HOSTILE = '<img src=x onerror="window.hurt=1"> https://example.org/ \u202Eevil'

  test('are rendered as plain text, survive a reload, and are removed from the address when they are closed', async ({
    mesoscope,
    page,
  }) => {
    const query = new URLSearchParams({ v: '1', at: '107', title: HOSTILE, note: HOSTILE, ask: HOSTILE })
    await mesoscope.open(`#/s/first-app?${query.toString().replaceAll('+', '%20')}`)
    await expect(card(page).getByText('<img src=x onerror="window.hurt=1">')).toHaveCount(3)
    await expect(card(page).getByRole('img')).toHaveCount(0)
    await expect(card(page).getByRole('link')).toHaveCount(0)
    expect(await card(page).textContent()).not.toContain('\u202E')
    expect(await page.evaluate(() => 'hurt' in window)).toBe(false)
    await page.reload()
    await mesoscope.ready()
    await expect(card(page)).toBeVisible()
    await card(page)
      .getByRole('button', { name: mesoscope.word('lesson.close') })
      .click()
    await expect(card(page)).toHaveCount(0)
    await expect(page).not.toHaveURL(/&(title|l)=/)
  })

  test('belong to their run: another scenario opens without them', async ({ mesoscope, page }) => {
    await mesoscope.open('#/s/first-app?v=1&at=107&ask=Why')
    await expect(card(page)).toContainText('Why')
    await page.evaluate(() => window.mesoscope.load('two-frameworks'))
    await expect(card(page)).toHaveCount(0)
    await expect(page).toHaveURL(/two-frameworks/)
    await page.goBack()
    await expect(card(page)).toContainText('Why')
  })
})

test('a link whose run is still being simulated shows that, and explains no wrong step', async ({ page, context }) => {
  const mesoscope = new Mesoscope(page)
  const release = await held(context, '**/assets/host*.js')
  await page.goto('/#/s/first-app?v=1&at=178&t=8405')
  await expect(mesoscope.clock).toContainText(mesoscope.word('dialog.loading'))
  await expect(mesoscope.caption).toBeEmpty()
  release()
  await mesoscope.ready()
  await expect(mesoscope.clock).toContainText('8.405')
})
