import type { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ prefersDetails: true, contextOptions: { reducedMotion: 'reduce' }, hasTouch: true })

/** Opens the lab after the launch of the task, and returns the middle of that row. */
async function launchArrow(mesoscope: Mesoscope): Promise<{ x: number; y: number }> {
  await mesoscope.open()
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'RunTaskMessage' }))
  await mesoscope.drawn()
  const box = await mesoscope.rowOf(await mesoscope.find({ type: 'sent', name: 'RunTaskMessage' })).boundingBox()
  if (!box) throw new Error('the launch is not drawn')
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

test.describe('the menu of a message', () => {
  test('stays open when the right button is released, until Esc', async ({ mesoscope, page }) => {
    test.skip(process.platform === 'win32', 'Windows opens a menu at the release')
    const { x, y } = await launchArrow(mesoscope)
    await page.mouse.move(x, y)
    await page.mouse.down({ button: 'right' })
    await expect(page.getByRole('menu')).toBeVisible()
    await page.mouse.up({ button: 'right' })
    await expect(page.getByRole('menu')).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(page.getByRole('menu')).toHaveCount(0)
    await expect(mesoscope.diagram.getByRole('button', { pressed: true })).toHaveCount(1)
  })

  test('stays open after a long press, until a tap elsewhere', async ({ mesoscope, page }) => {
    const point = await launchArrow(mesoscope)
    const client = await page.context().newCDPSession(page)
    await client.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [point] })
    await expect(page.getByRole('menu')).toBeVisible()
    await client.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await expect(page.getByRole('menu')).toBeVisible()
    await mesoscope.clock.tap()
    await expect(page.getByRole('menu')).toHaveCount(0)
  })
})
