import type { Page } from '@playwright/test'

/** Number of frames without a change after which the page counts as settled. */
const QUIET_FRAMES = 6

/** Waits until fonts are loaded and, for some frames, no file has arrived and no element has been added or removed. */
export function settled(page: Page): Promise<void> {
  return page.evaluate(async (frames) => {
    await document.fonts.ready
    const state = (): string =>
      `${performance.getEntriesByType('resource').length} ${document.querySelectorAll('*').length}`
    for (let quiet = 0; quiet < frames;) {
      const before = state()
      await new Promise(requestAnimationFrame)
      quiet = state() === before ? quiet + 1 : 0
    }
  }, QUIET_FRAMES)
}
