// Benchmarks of the page without throttling, at 1440 × 900: opening, stepping, dragging the slider, an edit, frames
// while playing and scrolling.
import { benchContest } from './contest.mjs'
import { withCpuTime } from './cpuTime.mjs'
import { benchEdit } from './edit.mjs'
import { benchFlow } from './flow.mjs'
import {
  arrowsDrawn,
  busyCluster,
  frames,
  idleFrames,
  jumps,
  launch,
  load,
  open,
  row,
  spread,
  wheel,
} from './inPage.mjs'
import { benchLarge } from './large.mjs'
import { benchMachinePanel } from './machinePanel.mjs'
import { benchResize } from './resize.mjs'
import { benchResultStep } from './resultStep.mjs'

const SECONDS = 8
const JUMPS = 120

async function playing(page) {
  await page.evaluate(() => window.mesoscope.play())
  const share = await frames(page, SECONDS)
  await page.evaluate(() => window.mesoscope.pause())
  return share
}

/** A run of about 28,000 records. */
async function typical(browser, url) {
  const { context, page } = await open(browser, url)
  const loaded = await load(page, busyCluster(60_000), 20_000)
  const rows = [
    row('typical run: records', 'records', loaded.records),
    row('typical run: until the first record', 'ms', loaded.first),
  ]
  await page.evaluate(() => window.mesoscope.goto(10_000))
  rows.push(row('scrolling: frames over 17.5 ms', '%', await frames(page, SECONDS, () => wheel(page, SECONDS - 0.5))))
  await page.evaluate(() => window.mesoscope.goto(1000))
  rows.push(row('playing: frames over 17.5 ms', '%', await playing(page)))
  await context.close()
  return rows
}

async function edit(browser, url) {
  const { context, page } = await open(browser, url)
  await load(page, busyCluster(60_000), 20_000)
  const rows = await benchEdit(page)
  await context.close()
  return rows
}

/** Jumps within a run of 100,000 records. */
async function long(browser, url) {
  const { context, page } = await open(browser, url)
  const loaded = await load(page, busyCluster(400_000), 100_000)
  const rows = [row('long run: records', 'records', loaded.records)]
  for (const kind of ['step', 'back', 'scrub']) {
    await page.evaluate(() => window.mesoscope.goto(50_000))
    const { result: times, cpuMs } = await withCpuTime(page, () => jumps(page, kind, JUMPS, 100_000))
    rows.push(...spread(`${kind}, until in the DOM`, times), row(`${kind}: processor time`, 'ms', cpuMs / JUMPS))
  }
  await context.close()
  return rows
}

/** A large launch at the depth Wire, on a tall screen. */
async function dense(browser, url) {
  const { context, page } = await open(browser, url, 4200)
  await load(page, launch(300), 20_000)
  await page.evaluate(() => window.mesoscope.goto(10_000))
  for (let depth = 1; depth <= 3; depth += 1) await page.keyboard.press('Shift+P')
  await page.getByRole('button', { name: /^Follow:/ }).click()
  await page.getByRole('menu').getByText('everything').click()
  const rows = [
    row('tall screen: arrows in view', 'arrows', await arrowsDrawn(page)),
    row('tall screen, playing: frames over 17.5 ms', '%', await playing(page)),
    row('tall screen: arrows in view after playing', 'arrows', await arrowsDrawn(page)),
    row(
      'tall screen, scrolling: frames over 17.5 ms',
      '%',
      await frames(page, SECONDS, () => wheel(page, SECONDS - 0.5)),
    ),
  ]
  await context.close()
  return rows
}

/** The animated opening of a first visit. */
async function opening(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  await page.goto(url)
  await page.evaluate(() => window.mesoscope.ready)
  const share = await frames(page, SECONDS)
  await page.close()
  return [row('opening in motion: frames over 17.5 ms', '%', share)]
}

async function slowFrames(browser, url) {
  return [
    row('an empty page: frames over 17.5 ms', '%', await idleFrames(browser, SECONDS)),
    ...(await opening(browser, url)),
    ...(await typical(browser, url)),
  ]
}

export const DRAWING = {
  'drawing/frames': slowFrames,
  'drawing/flow': benchFlow,
  'drawing/edit': edit,
  'drawing/steps': long,
  'drawing/result': benchResultStep,
  'drawing/panel': benchMachinePanel,
  'drawing/contest': benchContest,
  'drawing/resize': benchResize,
  'drawing/tall': dense,
  'drawing/large': benchLarge,
}
