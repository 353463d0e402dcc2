// `npm test [-- --all]`: types, lint, format and the build, then the tests in Node, then those in a browser
// (docs/testing.md). The last line is `N passed, N failed`; `test-results/failed.txt` lists each failure.
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { ensureDeps, root } from './ensure.mjs'
import { playwrightReport, seconds, statics, step, vitestReport } from './steps.mjs'
import { Tally } from './tally.mjs'
import { testFiles } from './testFiles.mjs'

const ENGINES = [
  ['Firefox', ['/usr/bin/firefox-esr'], 'firefox-esr'],
  ['WebKit', ['/usr/bin/WebKitWebDriver', '/usr/bin/Xvfb'], 'webkit2gtk-driver and xvfb'],
]

function readOptions() {
  try {
    return parseArgs({ options: { all: { type: 'boolean', default: false } } }).values
  } catch {
    console.error('Usage: npm test [-- --all]')
    process.exit(2)
  }
}

const { all } = readOptions()
const files = testFiles()

/** The tests that this run does not include, and how to get them. */
function omissions() {
  if (all)
    return ENGINES.filter(([, programs]) => !programs.every((file) => existsSync(file))).map(
      ([name, , packages]) => `the tests in ${name}, which need Debian's ${packages}`,
    )
  return [
    `${files.long.length} long test files, ${files.fuzz.length} fuzz test files and the tests of the package`,
    'the browser tests without @smoke, and those in Firefox and WebKit',
    '(`npm test -- --all` runs them)',
  ]
}

function nodeTests() {
  // All projects share one pool, so that no core waits for the longest file.
  const selection = all ? ['--mode=all'] : []
  const reporters = [
    '--reporter=./tools/progressReporter.mjs',
    '--reporter=json',
    '--outputFile.json=test-results/vitest.json',
  ]
  const args = ['run', `--maxWorkers=${availableParallelism()}`, '--silent=passed-only', ...reporters, ...selection]
  return step('tests', 'node_modules/vitest/vitest.mjs', args, { show: 'live' })
}

function browserTests(browser) {
  const selection = all ? [] : ['--project=chromium', '--grep=@smoke']
  const args = ['test', ...selection]
  const env = { ...process.env, E2E_CHROMIUM: browser.path }
  return step('e2e', 'node_modules/@playwright/test/cli.js', args, { show: 'live', env })
}

const started = Date.now()
if (ensureDeps()) console.log(`[install] ${seconds(started)}`)
const out = path.join(root, 'test-results')
rmSync(out, { recursive: true, force: true })
mkdirSync(out, { recursive: true })
const tally = new Tally(started)

const build = step('build', 'tools/build.mjs', [], { show: 'failed' })
for (const passed of await Promise.all([...statics(), build])) tally.addStep(passed)
// The library's declarations are the output of the type check, so the package is built after it.
if (all && tally.failed === 0) tally.addStep(await step('package', 'tools/pack.mjs', [], { show: 'failed' }))
if (tally.failed > 0) tally.exit(['all tests, because a step above failed'])

tally.addSuite(await nodeTests(), () => vitestReport('test-results/vitest.json'))

const { findChromium, NO_BROWSER } = await import('./browser.mjs')
const browser = await findChromium()
if (browser) {
  console.log(`[browser: ${browser.how}]`)
  tally.addSuite(await browserTests(browser), () => playwrightReport('test-results/e2e.json'))
} else tally.addFailure(NO_BROWSER)
tally.exit(omissions())
