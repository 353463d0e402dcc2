// A press of Next during a launch, with and without the wide panel of state machines.
import { withCpuTime } from './cpuTime.mjs'
import { launch, load, open, row } from './inPage.mjs'

const ROUNDS = 2
/** In a quicker series of steps, the side panels would put off their updates. */
const PAUSE_MS = 400
/** Both stay within the launch. */
const STEPS_BY_DEPTH = { Overview: 7, Messages: 12 }

function launchOn(agents, instances) {
  const scenario = launch(instances)
  return { ...scenario, agents: [{ ...scenario.agents[0], count: agents }], untilMs: 15_000 }
}

/** The main thread's ms per step, including layout and paint. */
async function stepMs(page, from, steps) {
  await page.evaluate((ordinal) => window.mesoscope.goto(ordinal), from)
  // Keeps the deferred drawing of the jump out of the measurement.
  await page.waitForTimeout(PAUSE_MS)
  const next = await page.getByRole('button', { name: 'Next', exact: true }).elementHandle()
  const { cpuMs } = await withCpuTime(page, async () => {
    for (let n = 0; n < steps; n += 1) {
      await next.evaluate((button) => button.click())
      // Paces the steps as a reader would. The pause costs no processor time.
      await page.waitForTimeout(PAUSE_MS)
    }
  })
  return cpuMs / steps
}

async function compare(page, name, from, steps) {
  const total = { closed: 0, open: 0 }
  // Round 0 fills the caches that both variants share.
  for (let round = 0; round <= ROUNDS; round += 1)
    for (const panel of ['closed', 'open']) {
      await page.locator('[data-machines]').waitFor({ state: panel === 'open' ? 'visible' : 'detached' })
      const ms = await stepMs(page, from, steps)
      if (round > 0) total[panel] += ms
      await page.keyboard.press('M')
    }
  return [
    row(`${name}, panel closed: processor time`, 'ms', total.closed / ROUNDS),
    row(`${name}, panel open: processor time`, 'ms', total.open / ROUNDS),
    row(`${name}: open ÷ closed`, 'times', total.open / total.closed),
  ]
}

export async function benchMachinePanel(browser, url) {
  const rows = []
  for (const [agents, instances] of [
    [3, 1],
    [1000, 100],
  ]) {
    const { context, page } = await open(browser, url)
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await load(page, launchOn(agents, instances), 0)
    const submission = await page.evaluate(async () => {
      const lines = await window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER)
      return lines.split('\n').findIndex((line) => line.includes('"submitApp"'))
    })
    for (const [depth, steps] of Object.entries(STEPS_BY_DEPTH)) {
      await page.getByRole('radio', { name: depth }).click()
      rows.push(...(await compare(page, `step at ${depth}, ${agents} agents`, submission, steps)))
    }
    await context.close()
  }
  return rows
}
