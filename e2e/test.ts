/** Test fixtures with the page objects. */
import { test as base } from '@playwright/test'
import { Mesoscope } from './pages/mesoscope.ts'
import { SubmitDialog } from './pages/submit.ts'
import { PATIENCE, slowPagesOf } from './slow.ts'
import { Tabs } from './tabs.ts'

interface Pages {
  readonly mesoscope: Mesoscope
  readonly submit: SubmitDialog
  readonly patience: void
  /** Whether the user has chosen the detailed diagram at an earlier visit. Only tests of that diagram set it. */
  readonly prefersDetails: boolean
}

function preferDetails(): void {
  try {
    if (!localStorage.getItem('mesoscope.view')) localStorage.setItem('mesoscope.view', 'sequence')
  } catch {
    // Storage is denied; the test then names the view in its link.
  }
}

export const test = base.extend<Pages, { readonly pace: void; readonly tabs: Tabs }>({
  prefersDetails: [false, { option: true }],
  tabs: [async ({ browser }, provide) => provide(new Tabs(browser)), { scope: 'worker' }],
  // Playwright has no public fixture with all the options of a test's context.
  context: async ({ tabs, _combinedContextOptions: options, prefersDetails, browserName }, provide, { retry }) => {
    const isWanted = retry === 0 && process.env['E2E_REUSE'] !== '0'
    const mayReuse = isWanted && browserName === 'chromium' && options.serviceWorkers === 'block'
    await tabs.lend(options, { initScript: prefersDetails ? preferDetails : undefined, mayReuse }, provide)
  },
  page: async ({ context }, provide) => provide(context.pages()[0]),
  mesoscope: async ({ page }, provide) => provide(new Mesoscope(page)),
  submit: async ({ mesoscope }, provide) => provide(new SubmitDialog(mesoscope)),
  pace: [
    async ({ browser }, provide) => {
      slowPagesOf(browser)
      await provide()
    },
    { scope: 'worker', auto: true },
  ],
  /** Increases the timeout of a test for slowed-down pages. */
  patience: [
    async ({ browserName }, provide, info) => {
      if (browserName === 'chromium') info.setTimeout(info.timeout * PATIENCE)
      await provide()
    },
    { auto: true },
  ],
})
export { expect } from '@playwright/test'
