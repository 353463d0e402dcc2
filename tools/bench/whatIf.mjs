// Measures What if after a dead host and a crash, beside the plain simulation of the same runs in a worker of the same page.
import { frames, open, quantile, row as drawingRow } from './inPage.mjs'

const USUAL = [1, 2, 5, 10, 20]
const END_MS = 360_000
const FRAME_MS = 1000 / 60
const ROUNDS = 5

const row = (...values) => ({ ...drawingRow(...values), bench: 'whatIf' })

const deadHost = (agents, instances, seed) => ({
  version: 1,
  seed,
  agents: [{ id: 'agent', count: agents, resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    { atMs: 10_000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: './serve', mem: 512, instances } },
    { atMs: 20_000, do: 'powerOff', agent: 'agent-1' },
  ],
  untilMs: END_MS,
})

/** The ms of each run. The question about an unknown offer does nothing but simulate. */
function simulate(page, scenarios) {
  const texts = scenarios.map((scenario) => JSON.stringify(scenario))
  return page.evaluate(
    async ([url, documents, at]) => {
      const worker = (window.plainWorker ??= new Worker(url, { type: 'module' }))
      const times = []
      for (const text of documents) {
        const started = performance.now()
        worker.postMessage({ type: 'ask', n: 1, question: { kind: 'offer', text, offer: '', at } })
        await new Promise((resolve) => (worker.onmessage = ({ data }) => data.type === 'answer' && resolve()))
        times.push(performance.now() - started)
      }
      return times
    },
    [page.workers()[0].url(), texts, scenarios[0].untilMs],
  )
}

/** Ms from a click, or from a move of the slider, until no row is missing. */
function untilDrawn(control, value) {
  return control.evaluate(async (element, position) => {
    const selector = `[data-what-if][aria-busy=false] :is([data-chosen], [data-worst])[data-value="${position ?? 5}"]`
    const isDrawn = new Promise((resolve) => {
      const observer = new MutationObserver(() => document.querySelector(selector) && resolve(observer.disconnect()))
      observer.observe(document.body, { subtree: true, childList: true, attributes: true })
    })
    const started = performance.now()
    if (position === undefined) element.click()
    else {
      Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set.call(element, position)
      element.dispatchEvent(new Event('input', { bubbles: true }))
    }
    await isDrawn
    return performance.now() - started
  }, value)
}

async function openView(page, scenario) {
  await page.evaluate(async (document) => {
    await window.mesoscope.load(document)
    const lines = (await window.mesoscope.lines(0, 80_000)).trim().split('\n')
    await window.mesoscope.goto(lines.findLastIndex((line) => JSON.parse(line).at <= 110_000))
  }, scenario)
  await page.getByRole('button', { name: 'View', exact: true }).click()
  await page.waitForTimeout(500)
  return untilDrawn(page.getByRole('menuitem', { name: 'What if' }))
}

/** Each round has another seed, so that no row is known. The dragged value is the last that is computed ahead. */
async function smallCluster(page) {
  const rounds = []
  for (let seed = 0; seed < ROUNDS; seed += 1) {
    const scenario = deadHost(3, 3, seed)
    const rows = await openView(page, scenario)
    const dragged = await untilDrawn(page.getByRole('slider'), 19)
    await page.getByRole('button', { name: 'Done' }).click()
    await page.waitForTimeout(500)
    const times = await simulate(
      page,
      [...USUAL, 19].map((value) => ({ ...scenario, master: { maxAgentPingTimeouts: value } })),
    )
    const run = times.pop()
    rounds.push({ rows, dragged, run, runs: times.reduce((a, b) => a + b) })
  }
  const median = (of) => quantile(rounds.map(of), 0.5)
  return [
    row(
      'all rows',
      'ms',
      median(({ rows }) => rows),
    ),
    row('all rows, the first time', 'ms', rounds[0].rows),
    row(
      'a dragged value',
      'ms',
      median(({ dragged }) => dragged),
    ),
    row(
      'ratio of all rows to their runs',
      '×',
      median(({ rows, runs }) => rows / runs),
    ),
    row(
      'ratio of a dragged value, less two frames, to its run',
      '×',
      median(({ dragged, run }) => Math.max(0, dragged - 2 * FRAME_MS) / run),
    ),
  ]
}

/** A Docker app whose master crashes, and is restarted 7 s later. The rows of the steps cover ten minutes. */
const crashAt = (atMs, seed) => {
  const app = { id: '/web', container: { type: 'DOCKER', docker: { image: 'nginx' } }, mem: 512, instances: 2 }
  const actions = [
    { atMs: 10_000, do: 'submitApp', framework: 'marathon', app },
    { atMs, do: 'crashMaster' },
    { atMs: atMs + 7000, do: 'restartMaster' },
  ]
  return { ...deadHost(3, 2, seed), actions, untilMs: 617_000 }
}

async function crashSteps(page) {
  const rounds = []
  for (let seed = 0; seed < ROUNDS; seed += 1) {
    await page.evaluate(
      async (document) => {
        await window.mesoscope.load(document)
        const lines = (await window.mesoscope.lines(0, 80_000)).trim().split('\n')
        await window.mesoscope.goto(lines.length - 1)
      },
      crashAt(12_000, seed),
    )
    // A pause lets the jump finish drawing, so that its work is not counted in the measurement.
    await page.waitForTimeout(500)
    const rows = await untilDrawn(page.getByRole('button', { name: 'What if it happened at another step?' }))
    const faultTimes = await page
      .locator('[data-fault-ms]')
      .evaluateAll((all) => all.map(({ dataset }) => Number(dataset.faultMs)))
    await page.getByRole('button', { name: 'Done' }).click()
    // Likewise, closing the view must not slow down the runs that are timed next.
    await page.waitForTimeout(500)
    const times = await simulate(
      page,
      faultTimes.map((atMs) => crashAt(atMs, seed)),
    )
    rounds.push({ rows, ratio: rows / times.reduce((a, b) => a + b) })
  }
  const [rows, ratio] = ['rows', 'ratio'].map((key) =>
    quantile(
      rounds.map((round) => round[key]),
      0.5,
    ),
  )
  return [row('the nine steps', 'ms', rows), row('ratio of the nine steps to their runs', '×', ratio)]
}

/** The heaps of the page and its workers after a garbage collection, in MiB. */
async function memory(browser) {
  const session = await browser.newBrowserCDPSession()
  const { targetInfos } = await session.send('Target.getTargets')
  let bytes = 0
  for (const { targetId } of targetInfos.filter(({ type }) => type === 'page' || type === 'worker')) {
    const { sessionId } = await session.send('Target.attachToTarget', { targetId })
    const call = (method) =>
      new Promise((resolve) => {
        const onMessage = ({ message }) => {
          const { id, result } = JSON.parse(message)
          if (id === undefined) return // An event, not the reply.
          session.off('Target.receivedMessageFromTarget', onMessage)
          resolve(result)
        }
        session.on('Target.receivedMessageFromTarget', onMessage)
        void session.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) })
      })
    await call('HeapProfiler.collectGarbage')
    const { usedSize, backingStorageSize = 0 } = await call('Runtime.getHeapUsage')
    bytes += usedSize + backingStorageSize
  }
  await session.detach()
  return bytes / 2 ** 20
}

async function mediumCluster(browser, page) {
  const rows = await openView(page, deadHost(200, 200, 0))
  const before = await memory(browser)
  const slowFrames = await frames(page, 4, async () => {
    for (let value = 3; value < 20; value += 1) await untilDrawn(page.getByRole('slider'), value)
  })
  return [
    row('200 agents: all rows', 'ms', rows),
    row('200 agents: frames over 17.5 ms while dragging', '%', slowFrames),
    row('200 agents: memory after 5 values', 'MiB', before),
    row('200 agents: memory after 20 values', 'MiB', await memory(browser)),
  ]
}

export async function benchWhatIf(browser, url) {
  const { context, page } = await open(browser, url)
  const rows = [...(await smallCluster(page)), ...(await crashSteps(page)), ...(await mediumCluster(browser, page))]
  await context.close()
  return rows
}
