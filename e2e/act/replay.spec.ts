import { nightlyIf } from '../nightly.ts'
import { LAPTOP } from '../pages/windows.ts'
import { expect, test } from '../test.ts'

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: 'reduce' } })

const app = { id: '/web', cmd: 'serve', cpus: 1, mem: 128, instances: 3 }
const LONG_RUN = {
  version: 1,
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 600_000, do: 'submitApp', framework: 'marathon', app }],
  untilMs: 1_200_000,
}

for (const rate of [1, 4])
  test(`resizing an agent draws the diagram once, with the processor slowed ${rate}×${nightlyIf(rate === 1)}`, async ({
    mesoscope,
    page,
    browserName,
  }) => {
    test.skip(browserName !== 'chromium', 'Only Chromium can slow its processor.')
    await mesoscope.open()
    await page.evaluate((document) => window.mesoscope.load(document), LONG_RUN)
    await page.getByRole('radio', { name: mesoscope.word('depth.0') }).check()
    await mesoscope.goto((await mesoscope.find({ type: 'task', state: 'TASK_RUNNING' })) + 300)
    await page.locator('[data-agent="agent-1"][role=button]').click({ position: { x: 24, y: 14 } })
    const cpus = page.locator('[data-agent-editor]').getByRole('textbox', { name: 'CPUs', exact: true })
    await cpus.focus()
    await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate })
    // `drawRows` sets this attribute of its background in every call.
    const draws = await page.locator('[data-diagram]').evaluateHandle((diagram) => {
      const seen: MutationRecord[] = []
      const observer = new MutationObserver((records) =>
        seen.push(...records.filter(({ target }) => (target as Element).matches('.ground'))),
      )
      observer.observe(diagram, { subtree: true, attributeFilter: ['aria-hidden'] })
      return seen
    })
    await cpus.press('ArrowUp')
    await expect(page.locator('[data-edit-remark]:not([aria-busy])')).toBeVisible()
    await expect(page.locator('[data-right-column]')).toContainText('of 13 CPUs')
    expect(await draws.evaluate((seen) => seen.length)).toBe(1)
  })
