import { DeliveryPage } from '../pages/delivery.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

test.use({ prefersDetails: true, contextOptions: { reducedMotion: 'reduce' } })

/** Moves the cursor to the launch of the task, whose arrow is then drawn, after the whole run was seen. */
async function behindLaunch(mesoscope: Mesoscope): Promise<{ readonly sentAt: number; readonly arrivedAt: number }> {
  await mesoscope.open()
  await mesoscope.run('command.toEnd')
  const sent = await mesoscope.find({ type: 'sent', name: 'RunTaskMessage' })
  await mesoscope.goto(sent)
  const sentAt = (await mesoscope.state()).at
  await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'RunTaskMessage' }))
  const arrivedAt = (await mesoscope.state()).at
  await mesoscope.drawn()
  return { sentAt, arrivedAt }
}

test.describe('a delivery', () => {
  test('is changed by keyboard, its row slopes, and the former run stays as another branch', async ({
    mesoscope,
    page,
  }) => {
    const delivery = new DeliveryPage(mesoscope)
    const { sentAt, arrivedAt } = await behindLaunch(mesoscope)
    await mesoscope.diagram.focus()
    await page.keyboard.press('ArrowUp')
    await page.keyboard.press('i')
    await expect(mesoscope.inspector).toContainText(mesoscope.word('message.launchTask'))
    await page.keyboard.press('L')
    await expect(delivery.dialog).toBeVisible()
    await expect(delivery.field('delay')).toHaveValue(String(arrivedAt - sentAt))
    await delivery.field('at').fill('0.001')
    await expect(delivery.dialog).toContainText('It cannot arrive before it is sent')
    await expect(delivery.send).toBeDisabled()
    await delivery.field('delay').fill('4000')
    await expect(delivery.field('at')).toHaveValue(((sentAt + 4000) / 1000).toFixed(3))
    await page.keyboard.press('Enter')
    await expect(delivery.dialog).toBeHidden()
    const name = mesoscope.actionLabel('deliverAt', { name: 'launch task', s: ((sentAt + 4000) / 1000).toFixed(3) })
    await expect(mesoscope.notices).toContainText(mesoscope.word('notice.branched', { name }))
    expect(await delivery.requests()).toEqual([{ atMs: sentAt, deliverMs: sentAt + 4000 }])
    await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'RunTaskMessage' }))
    expect((await mesoscope.state()).at).toBe(sentAt + 4000)
    await expect(mesoscope.message('RunTaskMessage', { from: 'Master', to: 'agent-1' })).toContainText('delayed')
    await expect(mesoscope.diagram.locator('.slope')).toHaveCount(1)
    await expect(page.getByRole('button', { name: /^Branch: Deliver launch task at/ })).toBeVisible()
  })

  test('is offered in the menu of its row, except for a lost message', async ({ mesoscope, page }) => {
    await behindLaunch(mesoscope)
    const entry = mesoscope.menuItem(new RegExp(`^${mesoscope.word('act.deliver')}`))
    await mesoscope.message('RunTaskMessage', { from: 'Master', to: 'agent-1' }).click({ button: 'right' })
    await entry.click()
    await expect(new DeliveryPage(mesoscope).dialog).toBeVisible()
    await page.keyboard.press('Escape')
    await mesoscope.breakIt({ label: 'Lose this message' })
    await expect.poll(() => mesoscope.find({ type: 'lost' }).catch(() => -1)).toBeGreaterThan(0)
    await mesoscope.goto(await mesoscope.find({ type: 'lost' }))
    await mesoscope.drawn()
    await mesoscope.diagram.focus()
    await page.keyboard.press('ArrowUp')
    await page.keyboard.press('i')
    await expect(mesoscope.inspector).toContainText('your action dropped it')
    await page.keyboard.press('x')
    await expect(entry).toContainText(mesoscope.word('refusal.isLost'))
    await expect(entry).toHaveAttribute('aria-disabled', 'true')
  })
})
