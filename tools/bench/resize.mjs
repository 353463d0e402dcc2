// Measures resizing an agent on its card, after five actions and two minutes of the playground, beside a step there.
import { withCpuTime } from './cpuTime.mjs'
import { jumps, open, quantile, row, spread } from './inPage.mjs'

const AT_MS = 120_000
const framework = 'marathon'
const app = (id, cpus, instances) => ({ id, cmd: 'sleep infinity', cpus, mem: 512, instances })
const PLAYGROUND = {
  version: 1,
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
  frameworks: [{ id: framework, kind: 'marathon' }],
}
const ACTIONS = [
  { atMs: 10_000, do: 'submitApp', framework, app: app('/web', 1, 3) },
  { atMs: 20_000, do: 'submitApp', framework, app: app('/big', 9, 1) },
  { atMs: 25_000, do: 'scaleApp', framework, app: '/web', instances: 5 },
  { atMs: 30_000, do: 'powerOff', agent: 'agent-1' },
  { atMs: 90_000, do: 'restartAgent', agent: 'agent-1' },
]

/** Returns the last record of the first two minutes. */
function openPlayground(page) {
  return page.evaluate(
    async ([scenario, atMs]) => {
      await window.mesoscope.load(scenario)
      const lines = (await window.mesoscope.lines(0, 6000)).trim().split('\n')
      return lines.findLastIndex((line) => JSON.parse(line).at <= atMs)
    },
    [{ ...PLAYGROUND, actions: ACTIONS }, AT_MS],
  )
}

/** Ms from a press of − or + until the run is replayed, and the card and the diagram show it. */
function resize(page, name, cpus) {
  return page.getByRole('button', { name }).evaluate(async (button, expected) => {
    const isDrawn = () =>
      document.querySelector(`[data-agent="agent-2"][aria-label^="agent-2: ${expected} CPUs"]`) &&
      document.querySelector('[data-edit-remark]') &&
      !document.querySelector('[aria-busy="true"]')
    const started = performance.now()
    button.click()
    do await new Promise((resolve) => setTimeout(resolve, 0))
    while (!isDrawn())
    return performance.now() - started
  }, cpus)
}

export async function benchResize(browser, url) {
  const { context, page } = await open(browser, url)
  const record = await openPlayground(page)
  // `jumps` starts in the middle of a run, so these steps end at the record.
  const steps = await jumps(page, 'step', 60, 2 * (record - 60))
  await page.locator('aside [data-agent="agent-2"][role=button]').click({ position: { x: 24, y: 14 } })
  const times = []
  const cpuTimes = []
  for (let cpus = 5; cpus <= 16; cpus += 1) {
    // The panels finish drawing the previous press first, so that each time covers one resize.
    await page.waitForTimeout(300)
    const { result, cpuMs } = await withCpuTime(page, () => resize(page, 'CPUs: more', cpus))
    times.push(result)
    cpuTimes.push(cpuMs)
  }
  await context.close()
  return [
    ...spread('resizing an agent, until drawn', times),
    row('resizing an agent: processor time', 'ms', quantile(cpuTimes, 0.5)),
    row('resizing an agent: a step in the same run', 'ms', quantile(steps, 0.5)),
    row('resizing an agent takes so many steps', '×', quantile(times, 0.5) / quantile(steps, 0.5)),
  ]
}
