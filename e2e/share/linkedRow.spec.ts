import { deflateRawSync } from 'node:zlib'
import type { Locator } from '@playwright/test'
import { nightlyIf } from '../nightly.ts'
import type { Mesoscope } from '../pages/mesoscope.ts'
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

/** Loads the page anew with a link, and expects the last of some rows to be in view. */
async function expectInLink(mesoscope: Mesoscope, hash: string, rows: string): Promise<void> {
  await mesoscope.page.goto('about:blank')
  await mesoscope.open(hash)
  await expect.poll(() => isInView(mesoscope.page.locator(rows).last()), { message: hash }).toBe(true)
}

for (const viewport of WINDOWS)
  test.describe(`a link at ${viewport.width}×${viewport.height}${nightlyIf(viewport.width > 390)}`, () => {
    test.use({ viewport })

    for (const [depth, query] of Object.entries(DEPTHS))
      test(`shows its selected row at ${depth}`, async ({ mesoscope, page }) => {
        await mesoscope.open(`#/s/docker-app?v=1&${query}`)
        const [request, accept] = [
          await mesoscope.find({ type: 'sent', step: 4 }),
          await mesoscope.find({ type: 'sent', step: 6 }),
        ]
        await mesoscope.goto(await mesoscope.find({ type: 'delivered', name: 'deployment_success' }))
        const links = new Map<number, string>()
        for (const record of [accept, request]) {
          const row = mesoscope.rowOf(record).first()
          // Rows far from the view are not drawn.
          await expect(async () => {
            await mesoscope.rows.first().evaluate((first) => first.scrollIntoView({ block: 'end' }))
            expect(await row.count()).toBe(1)
          }).toPass({ intervals: [100] })
          await row.dispatchEvent('click')
          await expect(page).toHaveURL(new RegExp(`sel=ev:${record}\\b`))
          links.set(record, new URL(page.url()).hash)
        }
        for (const [record, hash] of links)
          await expectInLink(mesoscope, hash, `${SELECTED}[data-records~="${record}"]`)
      })

    test('shows an earlier chapter, its row with details, and its row in a comparison', async ({ mesoscope }) => {
      await mesoscope.open('#/s/dead-host?v=1&depth=2')
      const submit = await mesoscope.find({ type: 'action' })
      const request = await mesoscope.find({ type: 'sent', step: 4 })
      const outcome = await mesoscope.find({ type: 'delivered', name: 'deployment_success' })
      const at = await mesoscope.find({ type: 'task', state: 'TASK_UNREACHABLE' })
      const link = `#/s/dead-host?v=1&at=${at}&depth=2`
      const chapter = `action-${submit}`
      await expectInLink(mesoscope, `${link}&sel=ch:${outcome}:${chapter}`, `[data-chapter=${chapter}] [data-row]`)
      await expectInLink(mesoscope, `${link}&sel=ev:${request}.details`, SELECTED)
      await expectInLink(mesoscope, `${link}&sel=ev:${request}&c=${COMPARED}`, SELECTED)
    })
  })
