import { expect, test } from '../test.ts'

test('a dialog returns the focus to its button without checkVisibility, as in Safari 17.0', async ({
  mesoscope,
  page,
}) => {
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  await page.addInitScript(() => Reflect.deleteProperty(Element.prototype, 'checkVisibility'))
  await mesoscope.open()
  const button = mesoscope.button('top.learn')
  await button.click()
  await expect(mesoscope.dialog).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(mesoscope.dialog).toHaveCount(0)
  await expect(button).toBeFocused()
  await expect(page.getByRole('alert')).toHaveCount(0)
  expect(errors).toEqual([])
})

test('a browser without popovers is told the oldest supported versions', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(HTMLElement.prototype, 'popover'))
  await page.goto('/')
  await expect(page.getByRole('alert')).toContainText('Chrome or Edge 117, Firefox 125 or Safari 17')
})
