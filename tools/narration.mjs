// `npm run narration`: checks sentences and causes in the runs generated from PROPERTY_SEED. Arguments select test files.
// Lists each wrong case, and saves its scenario in test-results/narration.
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { ensureDeps, root, run } from './ensure.mjs'
import { MIN_RESULTS, narrationReport } from './narrationReport.mjs'
import { testFiles } from './testFiles.mjs'

/** A run has four to six results. */
const BLAME_SEEDS = MIN_RESULTS / 4

ensureDeps()
const filters = process.argv.slice(2)
const files = Object.values(testFiles())
  .flat()
  .filter((file) => filters.length === 0 || filters.some((filter) => file.includes(filter)))
  .filter((file) => /\bseeds\b.* from '.*seeds\.fixture/.test(readFileSync(path.join(root, file), 'utf8')))
if (files.length === 0) throw new Error(`No test of generated runs matches ${filters.join(', ')}`)

const folder = path.join(root, 'test-results', 'narration')
const output = path.join(folder, 'tests.json')
rmSync(folder, { recursive: true, force: true })
mkdirSync(folder, { recursive: true })
const reporters = ['--reporter=dot', '--reporter=json', `--outputFile.json=${output}`]
const { status } = run(
  'vitest/vitest.mjs',
  ['run', '--mode=all', '--project=unit', ...files, '-t', 'seed \\d', ...reporters],
  {
    env: { ...process.env, SOAK: '1', BLAME_SEEDS: String(BLAME_SEEDS) },
  },
)

const { text, scenarios, hasPassed } = narrationReport(JSON.parse(readFileSync(output, 'utf8')), status)
for (const [name, document] of scenarios) writeFileSync(path.join(folder, name), `${JSON.stringify(document)}\n`)
writeFileSync(path.join(folder, 'report.txt'), text)
console.log(text)
process.exitCode = hasPassed ? 0 : 1
