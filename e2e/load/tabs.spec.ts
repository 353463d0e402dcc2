/** Checks the tests' own setup: nothing of a test reaches the next one, which may get the same tab (`../tabs.ts`). */
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.describe.configure({ mode: 'serial' })
test.use({ contextOptions: { reducedMotion: 'reduce' } })

let loads = 0

for (const turn of [1, 2, 3]) {
  test(`test ${turn} starts with a blank tab`, async ({ page, context }) => {
    loads = 0
    await page.goto('/embed-example.css')
    const found = await page.evaluate(async () => ({
      stored: [localStorage.length, sessionStorage.length, (await indexedDB.databases()).length, window.name],
      history: history.length,
      width: innerWidth,
      hasMedia: matchMedia('screen and (prefers-color-scheme: light) and (prefers-reduced-motion: reduce)').matches,
      clipboard: (await navigator.permissions.query({ name: 'clipboard-read' })).state === 'granted',
      hasScript: 'planted' in window,
    }))
    const blank = { history: 2, width: LAPTOP.width, hasMedia: true, clipboard: false, hasScript: false }
    expect(found).toEqual({ stored: [0, 0, 0, ''], ...blank })
    expect(loads).toBe(0)

    page.on('load', () => (loads += 1))
    await context.grantPermissions(['clipboard-read'])
    await page.setViewportSize(PHONE)
    await page.emulateMedia({ media: 'print', colorScheme: 'dark', reducedMotion: 'no-preference' })
    await page.evaluate(async () => {
      for (const storage of [localStorage, sessionStorage]) storage.setItem('planted', '1')
      window.name = 'planted'
      history.pushState(null, '', '#planted')
      await new Promise((resolve) => (indexedDB.open('planted').onsuccess = resolve))
    })
    // The first tab is reset, and the second must be replaced.
    if (turn === 2) await page.addInitScript('window.planted = true')
  })
}
