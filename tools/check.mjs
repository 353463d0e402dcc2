// `npm run check [-- [--all] [COMMIT]]`: runs types, lint, format and the unit tests affected by the changes since
// main, or since the given commit, in parallel. `--all` includes the long tests among them.
import { spawnSync } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { parseArgs } from 'node:util'
import { ensureDeps, root } from './ensure.mjs'
import { seconds, statics, step } from './steps.mjs'

function readOptions() {
  try {
    const { values, positionals } = parseArgs({ options: { all: { type: 'boolean' } }, allowPositionals: true })
    return { all: values.all, commit: positionals[0] ?? 'main' }
  } catch {
    console.error('Usage: npm run check [-- [--all] [COMMIT]]')
    process.exit(2)
  }
}

const { all, commit } = readOptions()
const started = Date.now()
ensureDeps()
const mergeBase = spawnSync('git', ['merge-base', 'HEAD', commit], { cwd: root, encoding: 'utf8' })
const changed = `--changed=${mergeBase.stdout.trim() || 'HEAD'}`
const WITH_LONG = ['--mode=all', '--project=unit', '--project=fuzz']
const vitest = (name, selection) => {
  const args = ['run', '--passWithNoTests', `--maxWorkers=${availableParallelism()}`, ...selection]
  return step(name, 'node_modules/vitest/vitest.mjs', args, { show: 'failed' })
}
const results = await Promise.all([
  ...statics(),
  vitest('unit', [...(all ? WITH_LONG : []), changed]),
  // These tests read the repository instead of importing it, so that Vitest cannot tell when they are affected.
  vitest('repository', [...WITH_LONG, ...['fence', 'unusedWords', 'references'].map((name) => `/${name}.test.ts`)]),
])
const passed = results.every(Boolean)
console.log(`\n${passed ? 'passed' : 'FAILED'}, ${seconds(started)}`)
process.exit(passed ? 0 : 1)
