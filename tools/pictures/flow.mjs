// The animation at the top of the READMEs. The page's clock moves only between frames, so a slow computer drops none.

/** A frame takes about 22 kB, so 2 MB allow about 85 of them. */
const FRAME_MS = 130
const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app: { cmd: './serve', ...app } })
/** Without batch jobs, whose rows would make the animation twice as long. */
const FOUR_HOSTS = {
  version: 1,
  title: { en: 'Four hosts', zh: '四台主机' },
  agents: [{ id: 'agent', count: 4, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    submit(7000, { id: '/web', cpus: 1, mem: 512, instances: 3, constraints: [['hostname', 'UNIQUE']] }),
    submit(18_000, { id: '/db', cpus: 2, mem: 1024 }),
  ],
}
const START_MS = 30_000

/** In Flow, an app is submitted, and one of its hosts loses power. */
export async function flow({ page, url, labels, save }) {
  await page.clock.install()
  await page.goto(`${url}#/s/playground?v=1`)
  await page.waitForFunction(() => window.mesoscope)
  await page.evaluate(
    async ({ scenario, startMs }) => {
      await window.mesoscope.ready
      await window.mesoscope.load(scenario)
      const lines = (await window.mesoscope.lines(0, 1500)).trim().split('\n')
      await window.mesoscope.goto(lines.findLastIndex((line) => JSON.parse(line).at <= startMs))
    },
    { scenario: FOUR_HOSTS, startMs: START_MS },
  )
  await page.keyboard.press('v')
  await page.locator('[data-flow] [data-host]').first().waitFor()
  await page.getByRole('button', { name: labels.newApp }).click()
  await page.getByRole('button', { name: labels.submit }).waitFor()
  await page.waitForLoadState('networkidle')
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 1000))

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
    await hold(900)
    await button.click({ force: true })
    await page.mouse.move(0, 0)
  }

  await click(page.getByRole('button', { name: labels.submit }))
  await playUntil(33_000, 2)
  await click(page.locator('[data-host=agent-2]').getByRole('button'))
  await playUntil(115_000, 5)
  await playUntil(122_000, 3)
  await hold(2500)
  save('flow', { frames })
}
