/**
 * Simulates slow machines in Chromium, so that tests that depend on the machine's speed fail reliably. `E2E_SLOW=4`
 * makes the processor of each page four times slower; `E2E_LATE=300` delays files and the simulator's answers by 300
 * ms.
 */
import type { Browser, BrowserContext, Page } from '@playwright/test'

function positive(name: string, least: number): number {
  return Math.max(least, Number(process.env[name] ?? least) || least)
}

const SLOW = positive('E2E_SLOW', 1)
const LATE_MS = positive('E2E_LATE', 0)
/** Factor for the timeouts of tests. */
export const PATIENCE = SLOW * (1 + LATE_MS / 300)

async function slowDown(page: Page): Promise<void> {
  try {
    const session = await page.context().newCDPSession(page)
    await session.send('Emulation.setCPUThrottlingRate', { rate: SLOW })
  } catch {
    // The page was closed in the meantime.
  }
}

/** Delays all files that the page loads, except those served by a service worker. */
async function delayFiles(context: BrowserContext): Promise<void> {
  await context.route('**/*', async (route) => {
    await new Promise((resolve) => setTimeout(resolve, LATE_MS))
    await route.fallback().catch(() => undefined)
  })
}

/** Delays the messages of a page's workers. They keep their order, with a pause between two messages. */
async function delayAnswers(context: BrowserContext): Promise<void> {
  await context.addInitScript((ms) => {
    const { set } = Object.getOwnPropertyDescriptor(Worker.prototype, 'onmessage') ?? {}
    // A message goes to the handler that is set when it arrives, as it does without a delay.
    const handlers = new WeakMap<Worker, ((event: MessageEvent) => void) | null>()
    Object.defineProperty(Worker.prototype, 'onmessage', {
      set(this: Worker, hear: ((event: MessageEvent) => void) | null) {
        const isListening = handlers.has(this)
        handlers.set(this, hear)
        if (isListening) return
        let last = 0
        const later = (event: MessageEvent): void => {
          const now = performance.now()
          last = Math.min(Math.max(now + ms, last + ms / 10), now + 3 * ms)
          setTimeout(() => handlers.get(this)?.call(this, event), last - now)
        }
        set?.call(this, later)
      },
    })
  }, LATE_MS)
}

/** Slows down every page that the browser opens from now on, including those in contexts created by a test. */
export function slowPagesOf(browser: Browser): void {
  if (browser.browserType().name() !== 'chromium') return
  if (SLOW > 1) browser.on('context', (context) => context.on('page', (page) => void slowDown(page)))
  if (LATE_MS === 0) return
  browser.on('context', (context) => void delayFiles(context).catch(() => undefined))
  browser.on('context', (context) => void delayAnswers(context).catch(() => undefined))
}
