// Main-thread time of a frame while playing: the Overview of 1,000 agents and 300 apps, and the depth Messages at
// 20,000 records.
import { withCpuTime } from './cpuTime.mjs'
import { busyCluster, load, open } from './inPage.mjs'

const SECONDS = 8
const APPS = 300

const bigCluster = () => ({
  version: 1,
  title: 'bench',
  agents: [{ id: 'node', count: 1000, resources: 'cpus:4;mem:4096;disk:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: Array.from({ length: APPS }, (_, k) => ({
    atMs: 10_000 + Math.floor(k / 100) * 6000 + (k % 100) * 10,
    do: 'submitApp',
    framework: 'marathon',
    app: { id: `/app-${k}`, cmd: 'sleep infinity', cpus: 1, mem: 256, instances: 3 },
  })),
  untilMs: 30_000,
})

/** Plays, and returns the mean time of the main thread's tasks per frame, in ms. */
async function frameTime(context, page) {
  await page.waitForFunction(() => !document.querySelector('[aria-busy="true"]'))
  await page.waitForLoadState('networkidle')
  const play = () =>
    page.evaluate(async (ms) => {
      window.mesoscope.play()
      let count = 0
      for (const end = performance.now() + ms; performance.now() < end; count += 1)
        await new Promise(requestAnimationFrame)
      if (!window.mesoscope.getState().playing) throw new Error('the run ended during the measurement')
      window.mesoscope.pause()
      return count
    }, SECONDS * 1000)
  const { result: frames, cpuMs } = await withCpuTime(page, play)
  await context.close()
  return cpuMs / frames
}

async function overview(browser, url) {
  const { context, page } = await open(browser, `${url}#/s/playground?v=1&view=overview`)
  await load(page, bigCluster(), 0)
  await page.evaluate(async () => {
    const lines = (await window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER)).split('\n')
    // All apps exist, and the last hundred are launching.
    await window.mesoscope.goto(lines.findLastIndex((line) => line.includes('"type":"action"')))
  })
  return frameTime(context, page)
}

async function detailed(browser, url) {
  const { context, page } = await open(browser, url)
  await load(page, busyCluster(3_600_000), 20_000)
  await page.evaluate(() => window.mesoscope.goto(20_000))
  return frameTime(context, page)
}

export async function benchOverview(browser, url) {
  const [own, other] = [await overview(browser, url), await detailed(browser, url)]
  const row = (name, unit, value) => ({ bench: 'overview', case: name, unit, value })
  return [
    row('frame of the Overview, 1,000 agents and 300 apps', 'ms', own),
    row('frame of the detailed diagram, 20,000 records', 'ms', other),
    row('ratio of the Overview to the detailed diagram', '×', own / other),
  ]
}
