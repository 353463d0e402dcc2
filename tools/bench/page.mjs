// Benchmarks of the page in a browser: `node tools/bench/page.mjs NAME…` prints one JSON line for each row. Called by
// `bench`.
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { ensureDeps } from '../ensure.mjs'
import { buildPage, DIST } from '../page.mjs'

ensureDeps()
const { requireChromium } = await import('../browser.mjs')
const { benchSize } = await import('./size.mjs')
const { benchLoad } = await import('./load.mjs')
const { benchDrawing } = await import('./drawing.mjs')
const { benchMachines } = await import('./machines.mjs')
const { benchOverview } = await import('./overview.mjs')
const { benchWhatIf } = await import('./whatIf.mjs')
const { serve } = await import('./serve.mjs')

const names = process.argv.slice(2)
const ofPage = ['size', 'load', 'drawing', 'overview', 'whatIf'].some((name) => names.includes(name))
// A separate folder, so that another build does not replace the files during a measurement of several minutes.
const dist = mkdtempSync(path.join(tmpdir(), 'mesoscope-page-'))
process.on('exit', () => rmSync(dist, { recursive: true, force: true }))
if (ofPage) {
  buildPage()
  cpSync(DIST, dist, { recursive: true })
}
const print = (rows) => {
  for (const row of rows) console.log(JSON.stringify(row))
}

/** `baseline`: the folder of another checkout, or empty. Its rows follow those of this checkout. */
async function benchLoadBeside(browser, baseline) {
  if (baseline === '') return benchLoad(browser, [dist])
  spawnSync(process.execPath, ['tools/build.mjs'], { cwd: baseline, stdio: ['ignore', 'ignore', 'inherit'] })
  return benchLoad(browser, [dist, path.join(baseline, 'dist')])
}

if (names.includes('size')) print(benchSize(dist))
if (names.some((name) => name !== 'size')) {
  const { chromium } = await import('playwright-core')
  const executablePath = await requireChromium()
  const args = [
    ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    '--disable-quic',
    '--disable-background-networking',
  ]
  const browser = await chromium.launch({ executablePath, args: [...args, '--disable-sync', '--no-first-run'] })
  const server = await serve(dist)
  try {
    if (names.includes('machines')) print(await benchMachines(browser))
    if (names.includes('load')) print(await benchLoadBeside(browser, readFileSync(0, 'utf8')))
    if (names.includes('drawing')) print(await benchDrawing(browser, server.url))
    if (names.includes('overview')) print(await benchOverview(browser, server.url))
    if (names.includes('whatIf')) print(await benchWhatIf(browser, server.url))
  } finally {
    await browser.close()
    server.close()
  }
}
