/**
 * Passes a tab of Chromium from one test to the next. It has the page's code cached and compiled, which halves the cost
 * of opening the page. A tab that cannot be reset completely is closed. Playwright's own `reuseContext` clears the
 * cache, and so saves nothing.
 */
import type { Browser, BrowserContext, BrowserContextOptions, Page } from '@playwright/test'

/** Each set of options needs its own context, and each context keeps a process. */
const MAX_IDLE_TABS = 4
/** A page that takes longer to leave is stuck. */
const LEAVE_MS = 10_000

/** Methods of a page, its keyboard and mouse, a context or its clock whose effects `reset` does not undo. */
const LASTING = [
  'addCookies',
  'addInitScript',
  'addLocatorHandler',
  'down',
  'exposeBinding',
  'exposeFunction',
  'install',
  'newCDPSession',
  'pauseAt',
  'route',
  'routeFromHAR',
  'routeWebSocket',
  'setDefaultNavigationTimeout',
  'setDefaultTimeout',
  'setExtraHTTPHeaders',
  'setFixedTime',
  'setGeolocation',
  'setOffline',
  'setSystemTime',
]

/** Reports the calls of some methods until the returned function is called. */
function spy(target: object, names: readonly string[], onCall: (...args: unknown[]) => void): () => void {
  const methods = names.filter((name) => name in target)
  for (const name of methods) {
    const method = target[name].bind(target)
    target[name] = (...args: unknown[]) => {
      onCall(...args)
      return method(...args)
    }
  }
  return () => methods.forEach((name) => delete target[name])
}

/** Watches a test. The returned function removes its listeners, and says whether the tab can be reset. */
function watch(page: Page, origin: string): () => boolean {
  const context = page.context()
  let isResettable = true
  const targets = [page, page.keyboard, page.mouse, context, context.clock]
  const undo = targets.map((target) => spy(target, LASTING, () => (isResettable = false)))
  for (const target of [page, context])
    undo.push(spy(target, ['on', 'once'], (event, listener) => undo.push(() => target.off(event, listener))))
  context.on('page', () => (isResettable = false))
  // The storage of other origins, such as a saved page or a live cluster, is not cleared.
  page.on('framenavigated', (frame) => {
    if (!frame.url().startsWith(`${origin}/`) && !frame.url().startsWith('about:')) isResettable = false
  })
  return () => {
    for (const step of undo) step()
    return isResettable && !page.isClosed()
  }
}

async function reset(page: Page, options: BrowserContextOptions): Promise<void> {
  const { baseURL: origin, viewport, colorScheme = 'light', reducedMotion = 'no-preference' } = options
  const { forcedColors = 'none', contrast = 'no-preference' } = options
  // The page saves its state when it is left. A file of its origin then gives access to the tab's own storage.
  await page.goto('/icon.svg', { timeout: LEAVE_MS })
  await page.evaluate(() => {
    sessionStorage.clear()
    window.name = ''
  })
  await page.goto('about:blank')
  const session = await page.context().newCDPSession(page)
  await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' })
  await session.send('Page.resetNavigationHistory')
  await session.detach()
  await page.context().clearPermissions()
  if (options.permissions) await page.context().grantPermissions(options.permissions)
  await page.setViewportSize(viewport)
  await page.emulateMedia({ media: null, colorScheme, reducedMotion, forcedColors, contrast })
  await page.mouse.move(-1, -1)
}

export class Tabs {
  private readonly browser: Browser
  /** By their options and init script, the least recently used first. */
  private readonly idle = new Map<string, Page>()

  constructor(browser: Browser) {
    this.browser = browser
  }

  /** Lends a context with one blank tab to a test. */
  async lend(
    options: BrowserContextOptions,
    { initScript, mayReuse }: { readonly initScript?: () => void; readonly mayReuse: boolean },
    runTest: (context: BrowserContext) => Promise<void>,
  ): Promise<void> {
    const key = JSON.stringify([options, initScript?.name])
    const page = (mayReuse && this.idle.get(key)) || (await this.open(options, initScript))
    this.idle.delete(key)
    const stopWatching = watch(page, options.baseURL)
    await runTest(page.context())
    if (stopWatching() && mayReuse) {
      // A page that is stuck or still navigating can interrupt the reset. Its tab is then closed.
      await reset(page, options).then(
        () => this.idle.set(key, page),
        () => undefined,
      )
    }
    if (this.idle.size > MAX_IDLE_TABS) this.idle.delete(this.idle.keys().next().value)
    // This includes the contexts that the test has opened: their pages would keep playing beside all later tests.
    const kept = [...this.idle.values()].map((tab) => tab.context())
    for (const context of this.browser.contexts()) if (!kept.includes(context)) await context.close()
  }

  private async open(options: BrowserContextOptions, initScript?: () => void): Promise<Page> {
    const context = await this.browser.newContext(options)
    if (initScript) await context.addInitScript(initScript)
    return context.newPage()
  }
}
