import { deflateRawSync } from 'node:zlib'
import type { Browser, Locator, Page } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import { Mesoscope } from '../pages/mesoscope.ts'
import { expect, test } from '../test.ts'

const WINDOWS = [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
]
const DEPTHS = { Overview: 'view=overview', Messages: 'depth=1', Inside: 'depth=2', Wire: 'depth=3' }
const SELECTED = '[data-row].selected'
/** A second branch without the scenario's second action. */
const COMPARED = deflateRawSync(JSON.stringify([null, null, [1, '/actions/1']])).toString('base64url')

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Whether the middle of a row can be seen: it is neither scrolled away, nor under a chapter's line or a panel. */
const isInView = (row: Locator): Promise<boolean> =>
  row.evaluate((element) => {
    const { x, y, width, height } = (element.querySelector('[data-row-label]') ?? element).getBoundingClientRect()
    return element.closest('svg')?.contains(document.elementFromPoint(x + width / 2, y + height / 2)) === true
  })

/** Opens a link in a new browser with the sender's window, and expects the last of some rows to be in view. */
async function expectInLink(browser: Browser, page: Page, hash: string, rows: string): Promise<void> {
  const { origin } = new URL(page.url())
  const context = await browser.newContext({ baseURL: origin, viewport: page.viewportSize(), reducedMotion: 'reduce' })
  const fresh = new Mesoscope(await context.newPage())
  await fresh.open(hash)
  await expect.poll(() => isInView(fresh.page.locator(rows).last()), { message: hash }).toBe(true)
  await context.close()
}

for (const viewport of WINDOWS)
  test.describe(`a link at ${viewport.width}×${viewport.height}${nightlyIf(viewport.width > 390)}`, () => {
    test.use({ viewport })

    for (const [depth, query] of Object.entries(DEPTHS))
      test(`shows its selected row at ${depth}`, async ({ mesoscope, page, browser }) => {
        await mesoscope.open(`#/s/docker-app?v=1&${query}`)
        const [request, accept] = [
          await mesoscope.find({ type: 'sent', step: 4 }),
          await mesoscope.find({ type: 'sent', step: 6 }),
        ]
        await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'deployment_success' }))
        for (const record of [accept, request]) {
          const row = mesoscope.rowOf(record).first()
          // Rows far from the view are not drawn.
          await expect(async () => {
            await mesoscope.rows.first().evaluate((first) => first.scrollIntoView({ block: 'end' }))
            expect(await row.count()).toBe(1)
          }).toPass({ intervals: [100] })
          await row.dispatchEvent('click')
          await expect(page).toHaveURL(new RegExp(`sel=ev:${record}\\b`))
          await expectInLink(browser, page, new URL(page.url()).hash, `${SELECTED}[data-records~="${record}"]`)
        }
      })

    test('shows an earlier chapter, its row with details, and its row in a comparison', async ({
      mesoscope,
      page,
      browser,
    }) => {
      await mesoscope.open('#/s/dead-host?v=1&depth=2')
      const submit = await mesoscope.find({ type: 'action' })
      const request = await mesoscope.find({ type: 'sent', step: 4 })
      const outcome = await mesoscope.find({ type: 'delivered', name: 'deployment_success' })
      const at = await mesoscope.find({ type: 'task', state: 'TASK_UNREACHABLE' })
      const link = `#/s/dead-host?v=1&at=${at}&depth=2`
      const chapter = `action-${submit}`
      await expectInLink(browser, page, `${link}&sel=ch:${outcome}:${chapter}`, `[data-chapter=${chapter}] [data-row]`)
      await expectInLink(browser, page, `${link}&sel=ev:${request}.details`, SELECTED)
      await expectInLink(browser, page, `${link}&sel=ev:${request}&c=${COMPARED}`, SELECTED)
    })
  })
