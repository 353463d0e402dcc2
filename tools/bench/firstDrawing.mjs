// Measures the first draw of the diagram in a separate page, for runs of any length and in comparison with other
// libraries.
import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { busyCluster, launch, quantile, row } from './inPage.mjs'

const DOCUMENT = busyCluster(3_600_000)

export async function buildDrawings(checkout, outDir) {
  // A baseline with other dependencies has none installed yet.
  execFileSync(process.execPath, ['tools/ensure.mjs'], { cwd: checkout, stdio: ['ignore', 'ignore', 'inherit'] })
  const { build } = await import('vite')
  const { default: react } = await import('@vitejs/plugin-react')
  await build({
    configFile: false,
    root: path.join(checkout, 'tools', 'bench', 'drawn'),
    base: './',
    plugins: [react()],
    logLevel: 'error',
    build: { outDir, emptyOutDir: true, target: 'es2023', chunkSizeWarningLimit: 4000 },
  })
}

const LENGTHS = [
  ['1,000 messages', { messages: 1000 }],
  ['20,000 records', { records: 20_000 }],
  ['1,000,000 records', { records: 1_000_000 }],
]

async function firstDrawings(page) {
  const rows = []
  for (const [name, length] of LENGTHS) {
    const found = await page.evaluate(([given, asked]) => window.drawings.first(given, asked, 1200), [DOCUMENT, length])
    rows.push(row(`first drawing, run of ${name}: median until in the DOM`, 'ms', quantile(found.times, 0.5)))
    rows.push(row(`first drawing, run of ${name}: the very first`, 'ms', found.times[0]))
    rows.push(row(`model of a run of ${name}, made at once`, 'ms', found.model))
  }
  return rows
}

/** Only visible rows are built, so the size of a chapter should not matter. */
async function chapters(page) {
  const open = (messages) =>
    page.evaluate(([given, asked]) => window.drawings.opening(given, asked), [launch(3000), messages])
  const [small, large] = [await open(100), await open(100_000)]
  const [one, other] = [small, large].map(({ times }) => quantile(times, 0.5))
  return [
    row('a chapter of 100 messages: median until in the DOM', 'ms', one),
    row('a chapter of 100 messages: the very first', 'ms', small.times[0]),
    row('a chapter of 100,000 messages: rows', 'rows', large.rows),
    row('a chapter of 100,000 messages: median until in the DOM', 'ms', other),
    row('a chapter of 100,000 messages: the very first', 'ms', large.times[0]),
    row('a chapter of 100,000 messages against one of 100', '×', other / one),
  ]
}

async function sideBySide(page) {
  const { messages, ours, join, mermaid } = await page.evaluate((given) => window.drawings.whole(given), launch(40))
  const [one, two, three] = [ours, join, mermaid].map(({ times }) => quantile(times, 0.5))
  return [
    row('all in view: messages', 'messages', messages),
    row('all in view: arrows that are in the DOM', 'arrows', ours.arrows.length),
    row('all in view, Mesoscope: median until in the DOM', 'ms', one),
    row('all in view, plain D3 join: median until in the DOM', 'ms', two),
    row('all in view, mermaid: median until in the DOM', 'ms', three),
    row('all in view, mermaid takes so many times as long', '×', three / one),
    row('all in view, the join takes so many times as long', '×', two / one),
  ]
}

export async function benchFirstDrawing(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  try {
    await page.goto(url)
    await page.waitForFunction(() => window.drawings !== undefined)
    return [...(await firstDrawings(page)), ...(await chapters(page)), ...(await sideBySide(page))]
  } finally {
    await page.close()
  }
}
