import { deflateRawSync } from 'node:zlib'
import { runOf } from '#views/diagram/diagram.fixture.ts'
import { recordAt } from '#model/trace/decode.ts'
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

/** Simulates a built-in scenario. The returned function finds the ordinal of its first record with some properties. */
function recordsOf(id: string) {
  const { trace } = runOf(id)
  const records = Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
  return (wanted: object): number =>
    records.findIndex((record) => Object.entries(wanted).every(([key, value]) => record[key] === value))
}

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
        const find = recordsOf('docker-app')
        const [request, accept] = [find({ type: 'sent', step: 4 }), find({ type: 'sent', step: 6 })]
        const at = find({ type: 'delivered', name: 'deployment_success' })
        const expectSelected = (hash: string, record: number) =>
          expectInLink(mesoscope, hash, `${SELECTED}[data-records~="${record}"]`)
        await expectSelected(`#/s/docker-app?v=1&at=${at}&${query}&sel=ev:${accept}`, accept)
        const row = mesoscope.rowOf(request).first()
        // Rows far from the view are not drawn.
        await expect(async () => {
          await mesoscope.rows.first().evaluate((first) => first.scrollIntoView({ block: 'end' }))
          expect(await row.count()).toBe(1)
        }).toPass({ intervals: [100] })
        await row.dispatchEvent('click')
        await expect(page).toHaveURL(new RegExp(`sel=ev:${request}\\b`))
        await expectSelected(new URL(page.url()).hash, request)
      })

    test('shows an earlier chapter, its row with details, and its row in a comparison', async ({ mesoscope }) => {
      const find = recordsOf('dead-host')
      const submit = find({ type: 'action' })
      const request = find({ type: 'sent', step: 4 })
      const outcome = find({ type: 'delivered', name: 'deployment_success' })
      const at = find({ type: 'task', state: 'TASK_UNREACHABLE' })
      const link = `#/s/dead-host?v=1&at=${at}&depth=2`
      const chapter = `action-${submit}`
      await expectInLink(mesoscope, `${link}&sel=ch:${outcome}:${chapter}`, `[data-chapter=${chapter}] [data-row]`)
      await expectInLink(mesoscope, `${link}&sel=ev:${request}.details`, SELECTED)
      await expectInLink(mesoscope, `${link}&sel=ev:${request}&c=${COMPARED}`, SELECTED)
    })
  })
