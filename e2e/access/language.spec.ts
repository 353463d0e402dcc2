import { expect, test } from '../test.ts'
import { Mesoscope } from '../pages/mesoscope.ts'

test.describe('the language', () => {
  test.describe('of a Chinese browser', () => {
    test.use({ locale: 'zh-CN', contextOptions: { reducedMotion: 'reduce' } })

    test('is Chinese, including the caption @smoke', async ({ page }) => {
      const mesoscope = new Mesoscope(page, 'zh')
      await mesoscope.open()
      await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 7 }))
      await expect(mesoscope.caption).toContainText('管理节点')
      await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
    })

    test('finds messages by Chinese words', async ({ page }) => {
      const mesoscope = new Mesoscope(page, 'zh')
      await mesoscope.open()
      await mesoscope.goto(await mesoscope.find({ type: 'sent', step: 5 }))
      await mesoscope.run('command.transcript')
      const table = page.getByRole('table', { name: mesoscope.word('transcript.title') })
      await expect(table.getByRole('row', { name: '资源邀约' }).first()).toBeVisible()
      await page.keyboard.press('/')
      await expect(page.getByRole('search').getByRole('searchbox')).toBeFocused()
      await page.keyboard.type('拒绝邀约')
      await expect(page.getByRole('search')).toContainText(/[1-9]/)
      await page.keyboard.press('Enter')
      const chosen = table.getByRole('button', { pressed: true })
      await expect(chosen).toHaveAccessibleName(/拒绝邀约/)
    })
  })

  test('can be changed, is part of the link, and is kept', async ({ mesoscope, page }) => {
    await mesoscope.open()
    await mesoscope.button('command.language').click()
    const chinese = new Mesoscope(page, 'zh')
    await expect(chinese.button('act.newApp')).toBeVisible()
    await expect(page).toHaveURL(/lang=zh/)
    await page.reload()
    await expect(chinese.button('act.newApp')).toBeVisible()
  })
})
