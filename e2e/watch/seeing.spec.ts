import { expect, test } from '../test.ts'

test.use({ prefersDetails: true, contextOptions: { reducedMotion: 'reduce' } })

test.describe('the same run in other panels', () => {
  test('as a table that shares the diagram’s selection, moves the cursor at Enter, and can be copied', async ({
    mesoscope,
    page,
  }) => {
    await mesoscope.open()
    const step5 = await mesoscope.find({ type: 'sent', step: 5 })
    await mesoscope.goto(step5)
    await page.keyboard.press('T')
    const table = page.getByRole('table', { name: mesoscope.word('transcript.title') })
    const now = table.getByRole('row').and(page.locator('[aria-current=step]'))
    await expect(now).toContainText(`5 ${mesoscope.word('message.resourceOffer')}`)
    await now.getByRole('button').focus()
    await page.keyboard.press('ArrowUp')
    const before = table.getByRole('button', { pressed: true })
    await expect(before).toBeFocused()
    await expect(page).toHaveURL(/sel=ev/)
    await page.keyboard.press('Enter')
    await expect.poll(async () => (await mesoscope.state()).record).toBeLessThan(step5)

    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await mesoscope.button('transcript.copy.markdown').click()
    await expect(mesoscope.button('share.copied')).toBeVisible()
    const copied = await page.evaluate(() => navigator.clipboard.readText())
    expect(copied).toContain(`| ${mesoscope.word('transcript.event')} |`)
    expect(copied).toContain(`1 ${mesoscope.word('message.init')}`)
    await mesoscope.button('transcript.copy.text').click()
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/ms +client +-> +marathon /)
  })

  test('as a state chart, with the possible next events', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await mesoscope.more('command.toEnd')
    await page.keyboard.press('M')
    const views = page.getByRole('region', { name: mesoscope.word('beside.title') })
    await views.getByRole('heading').getByRole('button', { name: 'agent-1' }).click()
    await expect(views.getByRole('figure', { name: /^State chart of agent-1, \d+ states, now in/ })).toBeVisible()
    await expect(views.getByRole('term').filter({ hasText: mesoscope.word('machine.next') })).toBeVisible()
    await expect(views.getByRole('listitem').first()).toBeVisible()
  })

  test('as the decisions of the allocator', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await page.evaluate(() => window.mesoscope.load('two-frameworks'))
    await mesoscope.computed()
    await mesoscope.more('command.toEnd')
    await page.keyboard.press('G')
    const order = page.getByRole('region', { name: 'Fair shares' })
    await expect(order).toContainText('Current allocation per framework')
    const title = order.getByText(/^Round \d+/)
    const last = (await title.textContent()) ?? ''
    await mesoscope.button('allocation.previous').click()
    await expect(title).not.toHaveText(last)
    await page.keyboard.press('G')
    await expect(title).toBeHidden()
  })
})
