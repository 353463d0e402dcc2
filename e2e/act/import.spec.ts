/** Import of apps and clusters. */
import type { Page } from '@playwright/test'
import { TEXTS } from '../../src/content/locales/allLanguages.ts'
import { FORTY } from '../../src/model/import/fortyApps.fixture.ts'
import { expect, test } from '../test.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Drops several files on the diagram at once. */
async function drop(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  await expect(page.locator('[data-listens]')).toBeAttached()
  await page.evaluate((texts) => {
    const data = new DataTransfer()
    for (const [name, text] of Object.entries(texts)) data.items.add(new File([text], name))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))
  }, files)
}

const en = TEXTS.en.import

test('forty files dropped together are listed one by one and run in a DC/OS cluster', async ({ mesoscope, page }) => {
  await mesoscope.open()
  const others = {
    'pod.json':
      '{"id": "/pod", "containers": [{"name": "a", "exec": {"command": {"shell": "sleep 999"}}, "resources": {"cpus": 0.1, "mem": 32}}]}',
    'short.json': '{"id": "/short", "cmd": "sleep 5", "cpus": 0.1, "mem": 32}',
  }
  await drop(page, { ...FORTY.run, ...FORTY.wait, ...FORTY.refused, ...others })
  const rows = mesoscope.dialog.getByRole('list', { name: en['plan.title'] }).getByRole('listitem')
  await expect(rows.filter({ hasText: '/Shop/Cart_Service' })).toContainText('/shop/cart-service')
  await mesoscope.dialog.getByRole('button', { name: mesoscope.word('notice.import.dcos') }).click()
  const list = mesoscope.dialog.getByRole('list', { name: en['plan.title'] })
  await expect(list).toHaveAttribute('aria-busy', 'false', { timeout: 40_000 })
  await expect(rows.filter({ hasText: '/edge' })).toContainText('Running on public')
  await expect(rows.filter({ hasText: '/huge' })).toContainText(/Waiting, 0 of 1 running: .*CPUs/)
  await expect(rows.filter({ hasText: '/pod' })).toContainText('Running on')
  await expect(rows.filter({ hasText: '/short' })).toContainText(en['plan.crashLoop'])
  const hasNotText = mesoscope.word('notice.keep.private')
  await expect(mesoscope.notices.getByRole('listitem').filter({ hasNotText })).toHaveCount(0)
  expect(await rows.count()).toBeGreaterThan(40)
})

test('an app with a long name has a task’s state on one line, and its update shows the rolling upgrade', async ({
  mesoscope,
  page,
}) => {
  const id = '/platform/payments/payments-gateway-reconciliation-service-worker'
  await mesoscope.open()
  await page.evaluate((app) => window.mesoscope.load(app), { id, cmd: 'sleep 600', cpus: 0.1, mem: 32 })
  // All instances are running at this record.
  await page.evaluate(() => window.mesoscope.goto(1100))
  await mesoscope.apps.getByRole('button', { name: id, exact: true }).click()
  const state = mesoscope.apps.getByText(/ · running/)
  await expect(state).toBeVisible()
  const lines = await state.evaluate(
    (it) => it.getBoundingClientRect().height / parseFloat(getComputedStyle(it).lineHeight),
  )
  expect(lines).toBeLessThan(1.5)
  await drop(page, { 'web.json': JSON.stringify({ id, cmd: 'sleep 600', cpus: 0.1, mem: 64 }) })
  const row = mesoscope.dialog.getByRole('listitem').filter({ hasText: id })
  await expect(row).toContainText(/Upgraded in \d+ s, with 1 to 2 instances serving\. Running on private/)
})
