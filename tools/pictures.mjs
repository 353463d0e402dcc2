// `node tools/pictures.mjs [NAME…]`: takes the pictures of the README and the guide from the built page; all, or the named.
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { ensureDeps, root } from './ensure.mjs'
import { movingPicture } from './movingPicture.mjs'
import { buildPage } from './page.mjs'

ensureDeps()
const { requireChromium } = await import('./browser.mjs')
const { serve } = await import('./bench/serve.mjs')
const { chromium } = await import('playwright-core')
buildPage()

/** Name, size, theme, steps before the picture is taken, address within the page. */
const PICTURES = [
  ['inside', [1366, 650], 'light', (page) => jump(page, 'RunTaskMessage', 'p')],
  ['why', [1366, 650], 'light', why],
  ['lesson', [1366, 650], 'light', (page) => parts(page, 3), '?lesson=who-is-next'],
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
  await page.getByRole('radio', { name: 'Overview' }).click()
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

/** Moves the cursor to the first message with a name, presses `keys`, and lets the message arrive. */
async function jump(page, name, keys = '') {
  await page.evaluate(async (wanted) => {
    const lines = (await window.mesoscope.lines(0, Number.MAX_SAFE_INTEGER)).trim().split('\n')
    const found = lines.findIndex((line) => line.includes(`"name":"${wanted}"`) && line.includes('"type":"sent"'))
    await window.mesoscope.goto(Math.max(0, found))
  }, name)
  for (const key of [...keys, 'ArrowRight']) await page.keyboard.press(key === 'p' ? 'Shift+P' : key)
}

const press = (page, name) => page.getByRole('button', { name }).first().click()

/** Presses a button, and waits until playback has paused at the result. */
async function playTo(page, name) {
  await press(page, name)
  await page.waitForFunction(() => window.mesoscope.getState().playing)
  await page.waitForFunction(() => !window.mesoscope.getState().playing, null, { timeout: 120_000 })
}

/** Opens the playground. `take` lets the panels follow, and takes a picture. */
async function openPlayground() {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 650 },
    locale: 'en-US',
    reducedMotion: 'reduce',
  })
  await page.goto(`${server.url}#/s/playground`)
  await page.getByRole('button', { name: 'Submit app' }).waitFor()
  const take = async (options) => {
    await page.mouse.move(0, 0)
    // Slow panels follow the cursor once a second. A fixed time suffices, as nothing is tested here.
    await page.waitForTimeout(1500)
    await page.waitForFunction(() => !document.querySelector('[data-if-lost]:not([data-delay-ms])'))
    return page.screenshot(options)
  }
  return { page, take }
}

const FRAME_MS = 170

/** The launch of the playground's app as it plays, on a clock that moves only between two frames. */
async function launchPicture() {
  const page = await browser.newPage({ viewport: { width: 1120, height: 540 }, locale: 'en-US' })
  await page.clock.install()
  await page.goto(`${server.url}#/s/playground`)
  const submitButton = page.getByRole('button', { name: /^Submit app$/ })
  await submitButton.waitFor()
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 2000)
  await submitButton.dispatchEvent('click')
  const frames = []
  do {
    await page.clock.runFor(FRAME_MS)
    frames.push({ png: await page.screenshot({ animations: 'disabled' }), ms: FRAME_MS })
  } while (frames.length < 10 || (await page.evaluate(() => window.mesoscope.getState().playing)))
  await page.clock.resume()
  await page.getByRole('button', { name: /^Power off/ }).waitFor()
  frames.push({ png: await page.screenshot({ animations: 'disabled' }), ms: 4000 })
  await page.close()
  return movingPicture(await browser.newPage(), frames)
}

const TUTORIAL = ['submit', 'step', 'result', 'timeline', 'what-if']

/** Follows docs/guide.md, and returns its pictures by name. */
async function tutorialPictures() {
  const { page, take } = await openPlayground()
  const pictures = { submit: await take() }
  await playTo(page, /^Submit app$/)
  await page.locator('[data-diagram]').getByText('accepts agent-1', { exact: true }).click()
  pictures.step = await take()
  await page.keyboard.press('Escape')
  await playTo(page, /^Power off agent/)
  pictures.result = await take()
  pictures.timeline = await take({ clip: { ...(await page.getByRole('contentinfo').boundingBox()), width: 1050 } })
  await press(page, /^What if the missed ping/)
  await page.getByLabel('Value', { exact: true }).fill('2')
  await page.keyboard.press('Tab')
  await page.locator('[data-what-if]:not([aria-busy="true"]) [data-chosen][data-value="2"]').waitFor()
  await page.evaluate(() => document.activeElement.blur())
  pictures['what-if'] = await take()
  await page.close()
  return pictures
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
  for (const [name, [width, height], colorScheme, act, address = ''] of PICTURES) {
    if (!isWanted(name)) continue
    const page = await browser.newPage({
      viewport: { width, height },
      colorScheme,
      locale: 'en-US',
      reducedMotion: 'reduce',
    })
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
  if (isWanted('launch')) writeFileSync(path.join(folder, 'launch.png'), await launchPicture())
  for (const [name, png] of Object.entries(TUTORIAL.some(isWanted) ? await tutorialPictures() : {}))
    if (isWanted(name)) writeFileSync(path.join(folder, `${name}.png`), png)
} finally {
  await browser.close()
  server.close()
}
