/** A case is sent, changed in another profile, and sent back. */
import type { Page } from '@playwright/test'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

const SEARCH = { id: '/search', cmd: './search', cpus: 1, mem: 3072, instances: 4 }
const CASE = {
  version: 1,
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app: SEARCH }],
  untilMs: 60_000,
}

async function share(page: Page, title: string): Promise<string> {
  const mesoscope = new Mesoscope(page)
  await mesoscope.button('top.share').click()
  await mesoscope.dialog.getByRole('textbox', { name: 'Title' }).fill(title)
  const link = mesoscope.dialog.getByRole('textbox', { name: 'Link', exact: true })
  await expect(link).toHaveValue(new RegExp(`name=${Buffer.from(title).toString('base64url')}`))
  return link.inputValue()
}

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a reply says what changed, and its embed leads to that page', async ({ mesoscope, page, browser }) => {
  test.setTimeout(120_000)
  await mesoscope.open()
  await page.evaluate((scenario) => window.mesoscope.load(scenario), CASE)
  await mesoscope.goto(1_000_000)
  const sent = await share(page, 'Why is it stuck?')

  const colleague = await (await browser.newContext({ reducedMotion: 'reduce', serviceWorkers: 'block' })).newPage()
  await colleague.goto(sent)
  await colleague.locator('[data-fixes]').getByRole('button', { name: /3\sGB/ }).first().click({ timeout: 60_000 })
  const expected = /Memory 3\sGB → .*\/search has 4 of 4 instances running instead of 3\./
  await expect(colleague.locator('[data-experiment] [data-changes]')).toHaveText(expected, { timeout: 60_000 })
  await colleague.locator('[data-open-lab]').click()
  const reply = await share(colleague, 'Use less memory')
  await colleague.context().close()

  await page.goto(`/?embed=1${new URL(reply).hash}`)
  const header = page.locator('[data-embed-header]')
  await expect(header.getByRole('heading')).toHaveText('Use less memory')
  await page.goto(await header.getByRole('link', { name: 'Open the whole page' }).getAttribute('href'))
  await expect(page.locator('[data-reply] [data-changes]')).toHaveText(expected, { timeout: 30_000 })
})
