// Measures the view Flow while `running-cluster` plays: slow frames, and what a frame and an action cost after a
// simulated minute and after an hour. Then the same while two schedulers compete, with the master's popover open.
import { longestTask, withCpuTime } from './cpuTime.mjs'
import { frames, open, quantile, row } from './inPage.mjs'

const SECONDS = 8
const ACTIONS = 6
const AFTER_ACTION_SECONDS = 1.5
/** The jobs repeat every two minutes, so both times show the same phase. */
const MINUTE_MS = 60_000
const HOUR_MS = 3_600_000 + MINUTE_MS

const endlessJob = (id, runMs) => ({
  id,
  kind: 'batch',
  role: id,
  startAtMs: 15_000,
  tasks: [{ id, count: 100_000, cpus: 1, mem: 512, runMs }],
})
const COMPETITION = {
  version: 1,
  agents: [{ id: 'agent', count: 4, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }, endlessJob('builds', 40_000), endlessJob('reports', 55_000)],
  actions: [
    { atMs: 7000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: './serve', cpus: 1, instances: 3 } },
  ],
  untilMs: 2 * HOUR_MS,
}

async function openCompetition(page) {
  await page.evaluate((scenario) => window.mesoscope.load(scenario), COMPETITION)
  await page.getByRole('radio', { name: 'Flow' }).check({ force: true })
  const box = page.locator('[data-flow] [data-head=master]')
  await box.click()
  // Builds before 1.10 have no popover.
  if ((await box.locator('[aria-expanded]').count()) > 0) await page.locator('[data-component=master]').waitFor()
}

/** Opens Flow, and plays from the first record at or after a time. */
async function playFrom(browser, url, atMs, prepare) {
  const { context, page } = await open(browser, url)
  await page.goto(`${url}#/s/running-cluster?v=1&view=flow`)
  await page.locator('[data-flow]').waitFor()
  await prepare?.(page)
  await page.evaluate(async (ms) => {
    const CHUNK = 500
    for (let from = 0; ; from += CHUNK) {
      const lines = (await window.mesoscope.lines(from, from + CHUNK - 1)).trimEnd().split('\n')
      const found = lines.map((line) => JSON.parse(line)).find(({ at }) => at >= ms)
      if (found) return window.mesoscope.goto(found.i)
    }
  }, atMs)
  await page.waitForLoadState('networkidle')
  await page.evaluate(() => window.mesoscope.play())
  await page.waitForTimeout(2000)
  return { context, page }
}

function countFrames(page, seconds) {
  return page.evaluate(async (ms) => {
    let count = 0
    for (const end = performance.now() + ms; performance.now() < end; count += 1)
      await new Promise(requestAnimationFrame)
    if (!window.mesoscope.getState().playing) throw new Error('playback stopped during the measurement')
    return count
  }, seconds * 1000)
}

/** Adds an instance of /web, or removes it again. A click in the page saves the checks of Playwright's own. */
function scale(page, turn) {
  return page.evaluate(
    (verb) => {
      document.querySelector(`[data-flow-apps] [aria-label="${verb} an instance of /web"]`).click()
    },
    turn % 2 === 0 ? 'Add' : 'Remove',
  )
}

async function measureAt(browser, url, atMs, prepare) {
  const { context, page } = await playFrom(browser, url, atMs, prepare)
  const { result: frameCount, cpuMs } = await withCpuTime(page, () => countFrames(page, SECONDS))
  const slowShare = await frames(page, SECONDS)
  const actions = []
  for (let turn = 0; turn < ACTIONS; turn += 1)
    actions.push(await withCpuTime(page, () => frames(page, AFTER_ACTION_SECONDS, () => scale(page, turn))))
  // Tracing slows the page, so these are further actions.
  const longest = []
  for (let turn = 0; turn < ACTIONS; turn += 1)
    longest.push(await longestTask(page, () => frames(page, AFTER_ACTION_SECONDS, () => scale(page, turn))))
  await context.close()
  return {
    slowShare,
    slowShareAfterAction: actions.reduce((sum, { result }) => sum + result, 0) / ACTIONS,
    frameMs: cpuMs / frameCount,
    actionMs: quantile(
      actions.map((action) => action.cpuMs),
      0.5,
    ),
    longestMs: quantile(longest, 0.5),
  }
}

const rowsOf = (when, figures) => [
  row(`flow ${when}, playing: frames over 17.5 ms`, '%', figures.slowShare),
  row(`flow ${when}, just after an action: frames over 17.5 ms`, '%', figures.slowShareAfterAction),
  row(`flow ${when}, a frame: processor time`, 'ms', figures.frameMs),
  row(`flow ${when}, an action and the next ${AFTER_ACTION_SECONDS} s: processor time`, 'ms', figures.actionMs),
  row(`flow ${when}, an action: longest task`, 'ms', figures.longestMs),
]

export async function benchFlow(browser, url) {
  const early = await measureAt(browser, url, MINUTE_MS)
  const late = await measureAt(browser, url, HOUR_MS)
  return [
    ...rowsOf('after a minute', early),
    ...rowsOf('after an hour', late),
    ...rowsOf('competition after a minute', await measureAt(browser, url, MINUTE_MS, openCompetition)),
    ...rowsOf('competition after an hour', await measureAt(browser, url, HOUR_MS, openCompetition)),
    row('flow, an hour against a minute: a frame', '×', late.frameMs / early.frameMs),
    row('flow, an hour against a minute: an action', '×', late.actionMs / early.actionMs),
    row('flow, an hour against a minute: an action’s longest task', '×', late.longestMs / early.longestMs),
  ]
}
