import type { Locator, Page } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import type { Key } from '../pages/dictionary.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Loads the page without its scripts, to test the first paint. */
async function firstPaint(page: Page, search = ''): Promise<void> {
  await page.route('**/assets/*.js', (route) => route.abort())
  await page.goto(`/${search}`)
}

test.describe('before the script is loaded', () => {
  for (const theme of ['dark', 'light'] as const) {
    test(`the page is ${theme} if the user chose that, regardless of the system`, async ({ page }) => {
      await page.emulateMedia({ colorScheme: theme === 'dark' ? 'light' : 'dark' })
      await page.addInitScript((chosen) => {
        localStorage.setItem('mesoscope.settings', JSON.stringify({ version: 1, theme: chosen }))
      }, theme)
      await firstPaint(page)
      const ground = await page.evaluate(() => getComputedStyle(document.body).backgroundColor)
      expect(ground).toBe(theme === 'dark' ? 'rgb(11, 13, 17)' : 'rgb(244, 245, 247)')
    })
  }

  test('an embedded page does not show a bar that later disappears', async ({ page }) => {
    await firstPaint(page, '?embed=1')
    await expect(page.getByText('Mesoscope')).toBeHidden()
    await page.unrouteAll()
    await firstPaint(page)
    await expect(page.getByRole('link', { name: 'Mesoscope' })).toBeVisible()
  })
})

/** Checks that an element does not extend beyond the sides of the window. */
async function isWithin(target: Locator, width: number): Promise<void> {
  const box = await target.boundingBox()
  expect(box?.x ?? -1).toBeGreaterThanOrEqual(-0.5)
  expect((box?.x ?? 0) + (box?.width ?? Infinity)).toBeLessThanOrEqual(width + 0.5)
}

// 1280 × 1024 at 400 % zoom is 320 × 256.
for (const [name, viewport] of Object.entries({
  '320 px wide': { width: 320, height: 568 },
  '400 % of 1280 × 1024': { width: 320, height: 256 },
})) {
  test.describe(`at ${name}${nightlyIf(viewport.height > 256)}`, () => {
    test.use({ viewport })

    test('every dialog and each panel below the diagram fits, and its buttons are reached by scrolling in one direction', async ({
      mesoscope,
      page,
    }) => {
      await mesoscope.open()
      await mesoscope.goto(240)
      const dialogs: readonly Key[] = [
        'command.submit',
        'command.share',
        'command.learn',
        'command.settings',
        'command.help',
        'command.gallery',
        'command.editor',
        'command.why',
      ]
      for (const key of dialogs) {
        await mesoscope.run(key)
        await expect(mesoscope.dialog).toBeVisible()
        await isWithin(mesoscope.dialog, viewport.width)
        const close = mesoscope.dialog.getByRole('button', { name: mesoscope.word('dialog.close'), exact: true })
        await close.scrollIntoViewIfNeeded()
        await expect(close).toBeInViewport()
        const sideways = await mesoscope.dialog.evaluate((dialog) =>
          [...dialog.querySelectorAll('*')]
            .filter((element) => element.scrollWidth > element.clientWidth + 1 && element.clientWidth > 0)
            .filter((element) => /auto|scroll/.test(getComputedStyle(element).overflowX))
            .filter((element) => !element.matches('pre, [role=tablist], .cm-scroller'))
            .map((element) => `${element.tagName} ${element.className}`),
        )
        expect(sideways, key).toEqual([])
        await page.keyboard.press('Escape')
        await expect(mesoscope.dialog).toHaveCount(0)
      }
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(viewport.width)

      for (const key of ['command.transcript', 'command.machine'] as const) {
        await mesoscope.run(key)
        const views = page.getByRole('region', { name: mesoscope.word('beside.title') })
        await views.scrollIntoViewIfNeeded()
        await isWithin(views, viewport.width)
        const close = mesoscope.button('beside.close')
        await close.scrollIntoViewIfNeeded()
        await expect(close).toBeInViewport()
      }
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(viewport.width)
    })
  })
}

test('no text is lost with the text spacing of WCAG 1.4.12', async ({ mesoscope, page }) => {
  await mesoscope.open()
  await mesoscope.goto(240)
  await page.addStyleTag({
    content:
      '* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important; } p { margin-bottom: 2em !important; }',
  })
  const cut = await page.evaluate(() =>
    [...document.querySelectorAll('button')]
      .filter((button) => button.checkVisibility() && button.scrollWidth > button.clientWidth + 1)
      .map((button) => button.textContent),
  )
  expect(cut).toEqual([])
})
