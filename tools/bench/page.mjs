// Benchmarks of the page: `node tools/bench/page.mjs NAME CHECKOUT…` measures the checkouts' builds in the given order,
// and prints their rows as one JSON line. Called by `bench`.
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { chromium } from 'playwright-core'
import { requireChromium } from '../browser.mjs'
import { root } from '../ensure.mjs'
import { DRAWING } from './drawing.mjs'
import { benchFirstDrawing, buildDrawings } from './firstDrawing.mjs'
import { prepareLoad } from './load.mjs'
import { benchMachines } from './machines.mjs'
import { benchOverview } from './overview.mjs'
import { serve } from './serve.mjs'
import { benchSize } from './size.mjs'
import { benchWhatIf } from './whatIf.mjs'

const [name, ...checkouts] = process.argv.slice(2)
const ON_SERVED_PAGE = { ...DRAWING, 'drawing/first': benchFirstDrawing, overview: benchOverview, whatIf: benchWhatIf }

/** Builds into a separate folder, so that another build does not replace the files during a measurement. */
async function build(checkout) {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-page-'))
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
  if (name === 'drawing/first') await buildDrawings(checkout, folder)
  else {
    execFileSync(process.execPath, ['tools/build.mjs'], { cwd: checkout, stdio: ['ignore', 'ignore', 'inherit'] })
    cpSync(path.join(checkout, 'dist'), folder, { recursive: true })
  }
  return folder
}

async function launch() {
  const args = ['--disable-quic', '--disable-background-networking', '--disable-sync', '--no-first-run']
  return chromium.launch({ executablePath: await requireChromium(), args })
}

/** Builds and serves a checkout. Returns `measure`, which runs one round, and `close` if it started a server. */
async function prepare(browser, checkout) {
  if (name === 'machines') return { measure: () => benchMachines(browser) }
  const folder = await build(checkout)
  if (name === 'size') return { measure: () => benchSize(folder) }
  if (name === 'load') return prepareLoad(browser, folder)
  const { url, close } = await serve(folder)
  return { measure: () => ON_SERVED_PAGE[name](browser, url), close }
}

const browser = name === 'size' ? null : await launch()
const builds = new Map()
const unsupported = new Set()

/** An old baseline may lack the controls that a benchmark uses. It then has no rows. */
async function attempt(checkout, work) {
  if (unsupported.has(checkout)) return null
  try {
    return await work()
  } catch (error) {
    if (checkout === root) throw error
    console.error(`${name} does not run on the baseline: ${error.message}`)
    unsupported.add(checkout)
    for (const context of browser?.contexts() ?? []) await context.close()
    return null
  }
}

try {
  for (const checkout of new Set(checkouts))
    builds.set(checkout, await attempt(checkout, () => prepare(browser, checkout)))
  const results = []
  for (const checkout of checkouts) results.push((await attempt(checkout, () => builds.get(checkout).measure())) ?? [])
  console.log(JSON.stringify(results))
} finally {
  await browser?.close()
  for (const prepared of builds.values()) prepared?.close?.()
}
