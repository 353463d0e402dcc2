// The step onto a result, at which the diagram fits the incident into a laptop's window.
import { open, quantile, row } from './inPage.mjs'

const STEPS = 15
const PAUSE_MS = 500

export async function benchResultStep(browser, url) {
  const { context, page } = await open(browser, `${url}#/s/dead-host?v=1&view=overview`, 650)
  await page.evaluate(async () => {
    const lines = (await window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER)).split('\n')
    await window.mesoscope.goto(lines.findLastIndex((line) => line.includes('"RunTaskMessage"')))
  })
  const button = (name) => page.getByRole('button', { name, exact: true })
  const press = async (name) => {
    // Pauses as a reader would. In a quick series of steps, the side panels would put off their updates.
    await page.waitForTimeout(PAUSE_MS)
    return button(name).evaluate(async (element) => {
      const started = performance.now()
      element.click()
      await Promise.resolve() // React renders a click's updates in a microtask.
      return { ms: performance.now() - started, isResult: document.querySelector('[data-result]') !== null }
    })
  }
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const times = []
  for (let presses = 0; times.length < STEPS; presses += 1) {
    if (presses > 3 * STEPS) throw new Error('Next does not reach the result')
    const { ms, isResult } = await press('Next')
    if (!isResult) continue
    times.push(ms)
    await press('Back')
  }
  await context.close()
  return [
    row('step onto a result, until in the DOM: first', 'ms', times[0]),
    row('step onto a result, until in the DOM: median', 'ms', quantile(times, 0.5)),
  ]
}
