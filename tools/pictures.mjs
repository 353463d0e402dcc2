// `node tools/pictures.mjs [NAME…]`: takes the pictures of the README and the guide from the built page; all, or the named.
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { ensureDeps, root, run } from './ensure.mjs'
import { movingPicture } from './movingPicture.mjs'

ensureDeps()
const { requireChromium } = await import('./browser.mjs')
const { serve } = await import('./bench/serve.mjs')
const { chromium } = await import('playwright-core')
if (run('vite/bin/vite.js', ['build', '--logLevel', 'warn']).status !== 0) process.exit(1)

/** Name, size, theme, steps before the picture is taken, address within the page, language. */
const PICTURES = [
  ['twelve-steps', [1440, 900], 'light', (page) => jump(page, 'RunTaskMessage')],
  ['inside', [1440, 900], 'light', (page) => jump(page, 'RunTaskMessage', 'p')],
  ['dark', [1440, 900], 'dark', (page) => jump(page, 'status_update_event'), '', 'zh-CN'],
  ['submit', [1440, 900], 'light', submit],
  ['phone', [390, 844], 'light', (page) => jump(page, 'RunTaskMessage')],
  ['why', [1440, 900], 'light', why],
  ['lesson', [1440, 900], 'light', (page) => parts(page, 3), '?lesson=who-is-next'],
  ['presentation', [1280, 720], 'dark', present, '?lesson=twelve-steps'],
]

/** Steps through the parts of the lesson. */
async function parts(page, count) {
  await page.getByRole('region', { name: 'Lesson', exact: true }).waitFor()
  for (let n = 0; n < count; n += 1) {
    await page.keyboard.press('PageDown')
    // Waits until animations have ended. A fixed time suffices, as nothing is tested here.
    await page.waitForTimeout(500)
  }
}

async function present(page) {
  await parts(page, 0)
  await page.keyboard.press('Control+k')
  await page.getByRole('dialog').getByRole('searchbox').fill('Present: full')
  await page.keyboard.press('Enter')
  await page.getByRole('toolbar', { name: 'Presentation' }).waitFor()
  await parts(page, 2)
  await page.keyboard.press('s')
}

const app = (id, cpus, more) => ({ id, cmd: 'sleep infinity', cpus, mem: 128, ...more })
/** Three agents with one free CPU each, so that an app with two CPUs has to wait. */
const HALF_FREE = {
  version: 1,
  title: 'Half free',
  agents: [{ id: 'node', count: 3, resources: 'cpus:2;mem:2048;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    {
      atMs: 2000,
      do: 'submitApp',
      framework: 'marathon',
      app: app('/small', 1, { instances: 3, constraints: [['hostname', 'UNIQUE']] }),
    },
    { atMs: 12_000, do: 'submitApp', framework: 'marathon', app: app('/big', 2) },
  ],
  untilMs: 20_000,
}

/** Shows the caption of a waiting app, with its fixes. */
async function why(page) {
  await page.evaluate(async (scenario) => {
    await window.mesoscope.load(scenario)
    await window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER)
    await window.mesoscope.goto(window.mesoscope.getState().records - 1)
  }, HALF_FREE)
  // Waits for the first suggested change.
  await page
    .getByRole('button', { name: /^Request .*CPU/ })
    .first()
    .waitFor()
}

async function submit(page) {
  await page.keyboard.press('n')
  await page.getByRole('dialog').getByRole('textbox').first().waitFor()
}

/** Moves the cursor to the first message with a name, presses `keys`, and lets the message arrive. */
async function jump(page, name, keys = '') {
  await page.evaluate(async (wanted) => {
    const lines = (await window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER)).trim().split('\n')
    const found = lines.findIndex((line) => line.includes(`"name":"${wanted}"`) && line.includes('"type":"sent"'))
    await window.mesoscope.goto(Math.max(0, found))
  }, name)
  for (const key of [...keys, 'ArrowRight']) await page.keyboard.press(key === 'p' ? 'Shift+P' : key)
}

/** Takes a picture at each row of a launch in the playground, and of the crash of its agent. */
async function playground() {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    locale: 'en-US',
    reducedMotion: 'reduce',
  })
  await page.goto(`${server.url}#/s/playground`)
  const frames = []
  const take = async (ms) => {
    // Waits until the panels have followed. A fixed time suffices, as nothing is tested here.
    await page.waitForTimeout(400)
    frames.push({ png: await page.screenshot(), ms })
  }
  const state = () => page.evaluate(() => window.mesoscope.getState())
  const play = async (control) => {
    await control.hover()
    await take(2000)
    await control.click()
    await page.waitForFunction(() => window.mesoscope.getState().playing)
    for (let now = await state(); now.playing; now = await state()) {
      await take(1200)
      await page.waitForFunction(
        (n) => window.mesoscope.getState().record !== n || !window.mesoscope.getState().playing,
        now.record,
      )
    }
  }
  await play(page.getByRole('button', { name: 'Submit app', exact: true }))
  await play(page.locator('[data-caption]').getByRole('button', { name: /^Power off agent/ }))
  await take(6000)
  await page.close()
  return frames
}

const names = process.argv.slice(2)
const isWanted = (name) => names.length === 0 || names.includes(name)
const executablePath = await requireChromium()
const args = [
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  '--disable-quic',
  '--disable-background-networking',
]
const browser = await chromium.launch({ executablePath, args })
const server = await serve(path.join(root, 'dist'))
const folder = path.join(root, 'docs', 'pictures')
mkdirSync(folder, { recursive: true })
try {
  for (const [name, [width, height], colorScheme, act, address = '', locale = 'en-US'] of PICTURES) {
    if (!isWanted(name)) continue
    const page = await browser.newPage({ viewport: { width, height }, colorScheme, locale, reducedMotion: 'reduce' })
    await page.addInitScript(() => {
      localStorage.setItem('mesoscope.lab', '1')
      localStorage.setItem('mesoscope.view', 'sequence')
    })
    await page.goto(server.url + address)
    await page.evaluate(async () => {
      while (!window.mesoscope) await new Promise((resolve) => setTimeout(resolve, 10))
      await window.mesoscope.ready
    })
    // Waits for the parts that are loaded after the first picture.
    await page.waitForLoadState('networkidle')
    await page.keyboard.press('Escape')
    await act(page)
    await page.waitForLoadState('networkidle')
    await page.waitForFunction(
      () =>
        !document.querySelector('[aria-busy="true"]') &&
        document.getAnimations().every((it) => it.playState !== 'running'),
    )
    await page.screenshot({ path: path.join(folder, `${name}.png`) })
    await page.close()
  }
  if (isWanted('launch')) writeFileSync(path.join(folder, 'launch.png'), movingPicture(await playground()))
} finally {
  await browser.close()
  server.close()
}
