import { LOGS_TEXTS } from '#content/locales/features/logs.ts'
import { AGENT_LOG, MASTER_LOG, T } from '#model/logs/logs.fixture.ts'
import type { Page } from '@playwright/test'
import { gzipSync } from 'node:zlib'
import { axeOn, violationsOf } from './pages/axe.ts'
import { Opening } from './pages/opening.ts'
import { Overview } from './pages/overview.ts'
import { expect, test } from './test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const paste = (page: Page, text: string) =>
  page.evaluate((pasted) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', pasted)
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)

test('three pasted lines are placed on the twelve steps, and stay text and private', async ({ page, mesoscope }) => {
  await new Opening(page).open()
  await paste(page, AGENT_LOG.map((line) => `${line} <img src=x>`).join('\n'))
  const { dialog } = mesoscope
  await expect(dialog.getByRole('heading', { name: /stopped at step 8/ })).toBeVisible()
  await expect(dialog).toContainText('3 of 3 lines understood')
  await expect(dialog.locator('[aria-current]')).toContainText('did not register within 1mins <img src=x>')
  await expect(dialog.getByRole('button', { name: /accepts \(no line\)/ })).toBeAttached()

  const buffer = gzipSync(MASTER_LOG.join('\n'))
  await dialog.locator('[type=file]').setInputFiles({ name: 'master.log.gz', mimeType: 'application/gzip', buffer })
  await dialog.getByRole('button', { name: /accepts · 12:00:00/ }).press('Enter')
  await expect(dialog.locator('[aria-current]')).toContainText('master.log.gz, line 2')
  expect(await violationsOf(axeOn(page).include('[role=dialog]'))).toEqual([])

  await dialog.getByRole('button', { name: LOGS_TEXTS.en.simulate }).click()
  await mesoscope.setSpeed('16×')
  const overview = new Overview(mesoscope)
  await overview.paused()
  await expect(overview.caption).toContainText(/register/)
  expect(JSON.stringify([page.url(), await mesoscope.state()])).not.toContain(T)
})
