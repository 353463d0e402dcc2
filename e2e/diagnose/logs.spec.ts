import { TEXTS } from '#content/locales/allLanguages.ts'
import { AGENT_LOG, marathon, MASTER_LOG, T } from '#features/logs/model/logs.fixture.ts'
import type { Page } from '@playwright/test'
import { gzipSync } from 'node:zlib'
import { axeOn, violationsOf } from '../pages/axe.ts'
import { Opening } from '../pages/opening.ts'
import { Overview } from '../pages/overview.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const paste = (page: Page, text: string) =>
  page.evaluate((pasted) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', pasted)
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)

test('a post is taken apart: its app is submitted, and its log is read', async ({ page, mesoscope }) => {
  await new Opening(page).open()
  const log = [
    marathon('Offer [O1]. Not all basic resources satisfied: cpus NOT SATISFIED (64.0 > 8.0)'),
    marathon('Offer [O1]. Insufficient resources for [/big] (need cpus=64.0'),
    'E0101 10:00:00.000000  4711 store.cpp:1] Failed to open https://me:hunter2@example.com/a',
  ]
  const app = '{ "id": "/big", "cmd": "sleep 1000", "cpus": 64 }'
  await paste(page, ['It never starts:', '```json', app, '```', 'Marathon says', ...log].join('\n'))
  const { dialog } = mesoscope
  await expect(dialog.getByRole('heading', { name: /the offers are too small/ }).first()).toBeVisible()
  await expect(dialog.getByRole('button', { name: /run \/big/ })).toBeAttached()
  await expect(dialog.getByRole('button', { name: /declines · 10:00:00/ })).toBeAttached()
  await expect(dialog.getByRole('region', { name: /does not know this/ })).toContainText('https://…@example.com')
  await expect(dialog).toContainText('The document /big (the pasted text, line 3)')
  await page.keyboard.press('Escape')
  await expect(page.getByText('/big').first()).toBeVisible()
})

test('the log of a post comes first if Marathon refuses its app', async ({ page, mesoscope }) => {
  await new Opening(page).open()
  await paste(page, ['My app:', '```', '{ "id": "/old", "cpus": "1", "cmd": "" }', '```', ...AGENT_LOG].join('\n'))
  await expect(mesoscope.dialog.getByRole('heading', { name: /stopped at step 8/ })).toBeVisible()
  await page.keyboard.press('Escape')
  await mesoscope.button('notice.import.show').click()
  await expect(mesoscope.dialog).toContainText('422')
})

test('three pasted lines are placed on the twelve steps, and stay text and private', async ({ page, mesoscope }) => {
  await new Opening(page).open()
  await paste(page, AGENT_LOG.map((line) => `${line} <img src=x>`).join('\n'))
  const { dialog } = mesoscope
  await expect(dialog.getByRole('heading', { name: /stopped at step 8/ })).toBeVisible()
  await expect(dialog).toContainText('3 of 3 lines understood')
  await expect(dialog.locator('[aria-current]')).toContainText('did not register within 1mins <img src=x>')
  await expect(dialog.getByRole('button', { name: /accepts \(no line\)/ })).toBeAttached()

  // One gzip member for each line, as `cat *.gz` gives: a browser's DecompressionStream reads only the first.
  // It also takes zeros after a member for an error.
  const buffer = Buffer.concat(MASTER_LOG.flatMap((line) => [gzipSync(`${line}\n`), Buffer.alloc(512)]))
  const choosing = page.waitForEvent('filechooser')
  await dialog.getByRole('button', { name: TEXTS.en.logs.add }).click()
  await (await choosing).setFiles({ name: 'master.log.gz', mimeType: 'application/gzip', buffer })
  await dialog.getByRole('button', { name: /accepts · 12:00:00/ }).press('Enter')
  await expect(dialog.locator('[aria-current]')).toContainText('master.log.gz, line 2')
  expect(await violationsOf(axeOn(page).include('[role=dialog]'))).toEqual([])

  await dialog.getByRole('button', { name: TEXTS.en.logs.simulate }).click()
  await mesoscope.setSpeed('16×')
  const overview = new Overview(mesoscope)
  await overview.skipToResult()
  await expect(overview.caption).toContainText(/register/)
  expect(JSON.stringify([page.url(), await mesoscope.state()])).not.toContain(T)
})

test('the scenario menu leads to a sample, whose failure is diagnosed', async ({ mesoscope, page }) => {
  await mesoscope.open()
  await page.getByRole('banner').getByRole('button').first().click()
  await mesoscope.menuItem(mesoscope.word('command.logs')).click()
  await page.getByRole('button', { name: 'Try a sample' }).click()
  await expect(mesoscope.dialog).toContainText(/pull.*example\/shop:2\.1/)
})
