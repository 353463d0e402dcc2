// `npm run check`: runs types, lint, format and the unit tests that import a changed file in parallel. Changed files
// are those that differ from main, or from a given commit: `npm run check -- HEAD~3`.
import { spawnSync } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { ensureDeps, root } from './ensure.mjs'
import { importersOf, isLong, testsOf } from './imports.mjs'
import { seconds, statics, step } from './steps.mjs'

/** Unit tests that read the whole source instead of importing it; each takes about a second. */
const OF_ALL_SOURCE = ['fence', 'unusedWords', 'unusedExports'].map((name) => `src/cli/${name}.test.ts`)

const git = (...args) => spawnSync('git', args, { cwd: root, encoding: 'utf8' }).stdout.trim()
const lines = (text) => text.split('\n').filter((line) => line !== '')

function changedFiles(since) {
  const base = git('merge-base', 'HEAD', since ?? 'main') || 'HEAD'
  return [...lines(git('diff', '--name-only', base)), ...lines(git('ls-files', '--others', '--exclude-standard'))]
}

const started = Date.now()
ensureDeps()
const changed = changedFiles(process.argv[2])
const related = testsOf(changed, importersOf())
// Tests that run whole clusters are included only if they import a changed file directly.
const near = related.filter(({ file, step }) => step <= 1 || !isLong(file)).map(({ file }) => file)
const tests = [...new Set([...near, ...OF_ALL_SOURCE])]
const left = related.length - near.length
console.log(`changed files: ${changed.length}, tests that import them: ${near.length}`)
if (left > 0) console.log(`left to npm test, since they run whole clusters: ${left}`)
const args = ['run', '--project=unit', `--maxWorkers=${availableParallelism()}`, ...tests]
const unit = step('unit', 'node_modules/vitest/vitest.mjs', args, { show: 'failed' })
const good = await Promise.all([...statics(), unit])
console.log(`\n${good.every(Boolean) ? 'passed' : 'FAILED'}, ${seconds(started)}`)
process.exit(good.every(Boolean) ? 0 : 1)
