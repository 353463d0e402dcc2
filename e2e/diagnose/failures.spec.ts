import { TEXTS } from '#content/locales/allLanguages.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('an app that outgrows its memory shows its failures, and more memory as the fix', async ({
  page,
  mesoscope,
  submit,
}) => {
  await mesoscope.open('#/s/docker-app?v=1')
  await submit.open()
  await submit.type('submit.id', '/hungry')
  await submit.type('submit.mem', '64')
  await mesoscope.dialog.getByText(mesoscope.word('submit.behavior')).click()
  await submit.type('submit.memoryUse', '200')
  await submit.send()
  await mesoscope.computed()
  await mesoscope.more('command.toEnd')
  await page.keyboard.press('u')
  await expect(mesoscope.dialog.locator('[data-failures=memory]')).toContainText('Memory limit exceeded')
  await expect(mesoscope.dialog.getByRole('region', { name: TEXTS.en.why.fixes })).toContainText('256 MB', {
    timeout: 60_000,
  })
})
