/**
 * Opens every view, panel, menu and dialog, and fails on text that overlaps or is cut off and on controls out of reach.
 * On a laptop, axe checks each view too.
 */
import { expectAccessible } from '../pages/accessible.ts'
import { Deciding } from '../pages/decide.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { Opening } from '../pages/opening.ts'
import { ScreenCheck } from '../pages/screen.ts'
import { VIEWS } from '../pages/views.ts'
import { LAPTOP, PHONE } from '../pages/windows.ts'
import { test } from '../test.ts'

const SCREENS = {
  laptop: { viewport: LAPTOP },
  phone: { viewport: PHONE, hasTouch: true },
}

for (const [size, screen] of Object.entries(SCREENS)) {
  test.describe(`nothing is broken on a ${size}`, () => {
    test.use({ ...screen, contextOptions: { reducedMotion: 'reduce' } })
    test.setTimeout(180_000)

    test('in the story and “Now you decide”', async ({ page }) => {
      const check = new ScreenCheck(page)
      for (const address of ['', '#/story/5', '#/story/end']) {
        await new Opening(page).open(address)
        await check.look(`story ${address}`)
      }
      const deciding = new Deciding(page)
      await deciding.open()
      await check.look('the offer')
      await deciding.app('/web').click()
      await deciding.button('accept', { apps: '/web' }).click()
      await deciding.button('toAllocator').waitFor()
      await check.look('the verdict')
      await deciding.button('toAllocator').click()
      await check.look('the allocator')
      check.expectNothingBroken()
    })

    test('in the menus', async ({ page }) => {
      const mesoscope = new Mesoscope(page)
      const check = new ScreenCheck(page)
      await mesoscope.open('#/s/first-app?v=1')
      await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 12 }))
      await check.look('the Overview')
      await page.keyboard.press('b')
      await check.lookAtMenus('page')
      if (size === 'phone') {
        await mesoscope.openSheet()
        await page.getByRole('tab').first().waitFor()
        await check.lookAtMenus('sheet')
        for (const tab of await page.getByRole('tab').all()) {
          await tab.click()
          await check.look(`sheet: ${await tab.textContent()}`)
        }
      }
      check.expectNothingBroken()
    })

    for (const [group, views] of Object.entries(VIEWS)) {
      if (group === 'menus') continue
      test(`in: ${group}`, async ({ page }) => {
        const mesoscope = new Mesoscope(page)
        const check = new ScreenCheck(page)
        await mesoscope.open('#/s/first-app?v=1')
        await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 12 }))
        // A phone has its panels in the sheet.
        for (const view of views.filter(({ name }) => size === 'laptop' || !name.startsWith('panel '))) {
          await mesoscope.alone()
          await view.open(mesoscope)
          await check.look(view.name)
          if (size === 'laptop') await expectAccessible(page, view, 'all')
        }
        check.expectNothingBroken()
      })
    }
  })
}
