// Shared by the benchmarks of the page: opening it, documents of a known size, jumps, frames, memory.

export const quantile = (values, q) => {
  const sorted = [...values].sort((a, b) => a - b)
  return sorted[Math.min(sorted.length - 1, Math.floor(q * sorted.length))]
}

/** Creates a row of results. In a terminal, it is also printed immediately, as all benchmarks together take minutes. */
export function row(name, unit, value) {
  if (process.stderr.isTTY) process.stderr.write(`${name}: ${Number(value.toPrecision(4))} ${unit}\n`)
  return { bench: 'drawing', case: name, unit, value }
}

/** Median and 95th percentile of a list of times, as two rows. */
export const spread = (name, times) => [
  row(`${name}: median`, 'ms', quantile(times, 0.5)),
  row(`${name}: 95th percentile`, 'ms', quantile(times, 0.95)),
]

/**
 * A cluster that writes about 28,000 records a minute: frameworks on 20 agents that decline repeatedly, and an idle
 * Marathon.
 */
export const busyCluster = (untilMs) => ({
  version: 1,
  title: 'bench',
  seed: 1,
  agents: [{ id: 'node', count: 20, resources: 'cpus:4;mem:4096;disk:4096;ports:[31000-32000]' }],
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    { id: 'a', kind: 'batch', refuseMs: 1000, tasks: [{ id: 't', count: 40, cpus: 1, mem: 64, runMs: 5000 }] },
    {
      id: 'b',
      kind: 'batch',
      refuseMs: 1000,
      tasks: [{ id: 'u', count: 40, cpus: 1, mem: 64, runMs: 5000, atMs: 9000 }],
    },
  ],
  untilMs,
})

/** One app on so many agents that its launch does not wait. */
export const launch = (instances) => ({
  version: 1,
  agents: [{ id: 'node', count: 50, resources: 'cpus:64;mem:65536;disk:65536;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    {
      atMs: 10_000,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/web', cmd: 'sleep infinity', cpus: 0.1, mem: 32, instances },
    },
  ],
  untilMs: 600_000,
})

/** Opens the depth Messages in a new browser context, as for a returning user. `height`: px of a window 1440 wide. */
export async function open(browser, url, height = 900) {
  // A returning user's browser does not store the whole page for offline use in the middle of a measurement.
  const context = await browser.newContext({ viewport: { width: 1440, height }, locale: 'en', serviceWorkers: 'block' })
  const page = await context.newPage()
  await page.addInitScript(() => {
    localStorage.setItem('mesoscope.settings', JSON.stringify({ version: 1 }))
    localStorage.setItem('mesoscope.view', 'sequence')
  })
  await page.goto(`${url}#/s/first-app?v=1`)
  await page.evaluate(async () => {
    while (!window.mesoscope) await new Promise((resolve) => setTimeout(resolve, 10))
    await window.mesoscope.ready
  })
  return { context, page }
}

/**
 * Opens a scenario and waits until a number of records is simulated. Returns the ms until the first one, and until all.
 */
export async function load(page, scenario, records) {
  return page.evaluate(
    async ([document_, wanted]) => {
      const started = performance.now()
      await window.mesoscope.load(document_)
      await window.mesoscope.lines(0, 0)
      const first = performance.now() - started
      await window.mesoscope.lines(wanted, wanted)
      return { first, whole: performance.now() - started, records: window.mesoscope.getState().records }
    },
    [scenario, records],
  )
}

/**
 * Measures `count` jumps in a run with `records` records: ms from the request until the DOM is updated, without waiting
 * for a frame.
 */
export async function jumps(page, kind, count, records) {
  return page.evaluate(
    async ([how, times, length]) => {
      /** Waits until the diagram is completely drawn. */
      const isDrawn = async () => {
        while (document.querySelector('[aria-busy="true"]')) await new Promise((resolve) => setTimeout(resolve, 0))
      }
      const found = []
      let at = Math.floor(length / 2)
      await window.mesoscope.goto(at)
      for (let k = 0; k < times; k += 1) {
        at = how === 'step' ? at + 1 : how === 'back' ? at - 1 : Math.floor((((k + 1) * 0.618034) % 1) * 0.99 * length)
        const started = performance.now()
        await window.mesoscope.goto(at)
        await isDrawn()
        found.push(performance.now() - started)
        await new Promise((resolve) => requestAnimationFrame(() => resolve()))
      }
      return found
    },
    [kind, count, records],
  )
}

/** Number of rows with a message that are drawn. */
export const arrowsDrawn = (page) => page.locator('[data-diagram] [data-phase]').count()

/** Share of frames that took longer than 17.5 ms during an activity, in %. */
export async function frames(page, seconds, act = async () => {}) {
  const measuring = page.evaluate(
    (ms) =>
      new Promise((resolve) => {
        const gaps = []
        let last = null
        const end = performance.now() + ms
        // Uses the timestamps of the frames, as callbacks may run at any time within their frame.
        const frame = (now) => {
          if (last !== null) gaps.push(now - last)
          last = now
          if (now < end) requestAnimationFrame(frame)
          else resolve(gaps)
        }
        requestAnimationFrame(frame)
      }),
    seconds * 1000,
  )
  await act()
  const gaps = await measuring
  // With fewer than two frames in the whole time, all of them were too long.
  return gaps.length < 2 ? 100 : (gaps.filter((gap) => gap > 17.5).length / gaps.length) * 100
}

/** The same share for an idle page: frames lost by the machine itself. */
export async function idleFrames(browser, seconds) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  const share = await frames(page, seconds)
  await page.close()
  return share
}

/** Turns the mouse wheel over the diagram, up and down in turn. */
export async function wheel(page, seconds) {
  await page.mouse.move(700, 450)
  const end = Date.now() + seconds * 1000
  for (let k = 0; Date.now() < end; k += 1) await page.mouse.wheel(0, k % 80 < 40 ? -60 : 60)
}
