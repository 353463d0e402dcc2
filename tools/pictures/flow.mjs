// The animation at the top of the READMEs. The page's clock moves only between frames, so a slow computer drops none.

/** A frame takes about 32 kB, so 2 MB allow about 60 of them. */
const FRAME_MS = 150
const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app: { cmd: './serve', ...app } })
const START_MS = 30_000
/** Without recurring jobs, whose rows would make the animation twice as long. */
const COMPETITION = {
  version: 1,
  title: { en: 'Four hosts', zh: '四台主机' },
  agents: [{ id: 'agent', count: 4, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    {
      id: 'batch',
      kind: 'batch',
      role: 'batch',
      startAtMs: 20_000,
      suppressWhenIdle: true,
      tasks: [{ id: 'train', count: 20, cpus: 1, mem: 512, runMs: 11_000 }],
    },
  ],
  actions: [
    submit(7000, { id: '/web', cpus: 1, mem: 512, instances: 3, constraints: [['hostname', 'UNIQUE']] }),
    submit(28_000, { id: '/api', cpus: 1, mem: 1024, instances: 4 }),
  ],
}

/** In Flow, two schedulers compete for the hosts, and then a host loses power. */
export async function flow({ page, url, save }) {
  await page.clock.install()
  await page.goto(`${url}#/s/playground?v=1`)
  await page.waitForFunction(() => window.mesoscope)
  await page.evaluate(
    async ({ scenario, startMs }) => {
      await window.mesoscope.ready
      await window.mesoscope.load(scenario)
      const lines = (await window.mesoscope.lines(0, 5000)).trim().split('\n')
      await window.mesoscope.goto(lines.findLastIndex((line) => JSON.parse(line).at <= startMs))
    },
    { scenario: COMPETITION, startMs: START_MS },
  )
  await page.keyboard.press('v')
  await page.locator('[data-flow] [data-host]').first().waitFor()
  await page.waitForLoadState('networkidle')
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1000))
  await page.evaluate(() => window.mesoscope.play())

  const frames = []
  const hold = async (ms) => frames.push({ still: await page.screenshot({ animations: 'disabled' }), ms })
  /** Records at a multiple of the page's speed, until the run reaches a time or pauses. */
  const playUntil = async (untilMs, speed) => {
    let state
    do {
      await page.clock.runFor(FRAME_MS * speed)
      await hold(FRAME_MS)
      state = await page.evaluate(() => window.mesoscope.getState())
    } while (state.playing && state.at < untilMs)
  }
  const click = async (button) => {
    await button.hover({ force: true })
    await hold(2000)
    await button.click({ force: true })
    await page.mouse.move(0, 0)
  }

  await playUntil(33_000, 3)
  await hold(2000)
  await playUntil(40_000, 10)
  await click(page.locator('[data-host=agent-2]').getByRole('button').last())
  const lossMs = await page.evaluate(() => window.mesoscope.getState().at)
  await playUntil(lossMs + 75_000, 10)
  await playUntil(lossMs + 100_000, 6)
  await hold(2500)
  save('flow', { frames })
}
