// `npm run mutate -- FILE… [--most N]`: mutation test. Inserts one fault at a time into a copy of the source, runs the
// nearest tests, and lists the faults that no test detects. FILE is a path such as src/sim/kernel/queue.ts; N limits
// the faults of a file, default 20.
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { root } from './ensure.mjs'
import { testFiles } from './testFiles.mjs'

const LIMIT_MS = 120_000
const MAX_TESTS = 3

/**
 * Patterns and their replacements. Operators are matched with surrounding blanks, so that types and arrow functions are
 * not affected.
 */
const FAULTS = [
  [/ < /g, ' <= '],
  [/ <= /g, ' < '],
  [/ > /g, ' >= '],
  [/ >= /g, ' > '],
  [/ === /g, ' !== '],
  [/ !== /g, ' === '],
  [/ && /g, ' || '],
  [/ \|\| /g, ' && '],
  [/ \+ /g, ' - '],
  [/ - /g, ' + '],
  [/ \+= /g, ' -= '],
  [/return true\b/g, 'return false'],
  [/return false\b/g, 'return true'],
  [/Math\.max\(/g, 'Math.min('],
  [/Math\.min\(/g, 'Math.max('],
]

/** All faults for a text, in order: the changed text, and the changed line. */
function faultsOf(text) {
  const comments = [...text.matchAll(/\/\*[\s\S]*?\*\/|\/\/.*$/gm)].map((m) => [m.index, m.index + m[0].length])
  const isComment = (at) => comments.some(([from, to]) => at >= from && at < to)
  return FAULTS.flatMap(([pattern, fault]) =>
    [...text.matchAll(pattern)].map((m) => ({ at: m.index, old: m[0], fault })),
  )
    .filter(({ at }) => !isComment(at))
    .sort((a, b) => a.at - b.at)
    .map(({ at, old, fault }) => {
      const changed = text.slice(0, at) + fault + text.slice(at + old.length)
      const line = text.slice(0, at).split('\n').length
      return { changed, line, shown: changed.split('\n')[line - 1].trim() }
    })
}

/** At most `most` elements of a list, evenly distributed. */
const sampled = (list, most) =>
  list.filter((_, i) => Math.floor((i * most) / list.length) !== Math.floor(((i - 1) * most) / list.length))

const words = process.argv.slice(2)
const flag = words.indexOf('--most')
const most = flag < 0 ? 20 : Number(words.splice(flag, 2)[1])
if (words.length === 0 || !(most > 0)) {
  console.error('Usage: npm run mutate -- FILE… [--most N]')
  process.exit(2)
}

const copy = mkdtempSync(path.join(tmpdir(), 'mutate-'))
process.on('exit', () => rmSync(copy, { recursive: true, force: true }))
for (const name of ['src', 'docs', 'tools', 'package.json', 'vitest.config.ts', '.oxlintrc.json'])
  cpSync(path.join(root, name), path.join(copy, name), { recursive: true })
symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction')

function passes(tests) {
  const args = [path.join(root, 'node_modules/vitest/vitest.mjs'), 'run', '--project=unit', '--bail=1', ...tests]
  return spawnSync(process.execPath, args, { cwd: copy, stdio: 'ignore', timeout: LIMIT_MS }).status === 0
}

const unitTests = testFiles().unit

/** The tests of a file's folder and those that import it, ordered by relevance: its own test, importers, neighbours. */
function nearestTests(file) {
  const rank = (test) => {
    const relative = path.posix.relative(path.posix.dirname(test), file)
    const text = readFileSync(path.join(root, test), 'utf8')
    if (test.replace('.test.', '.') === file) return 3
    if (test.endsWith('/newAction.test.ts')) return 0 // It imports the source only for its names.
    if ([`#${file.slice('src/'.length)}'`, `'./${relative}'`, `'${relative}'`].some((name) => text.includes(name)))
      return 2
    return relative.includes('/') ? 0 : 1
  }
  const ranked = unitTests.map((test) => ({ test, rank: rank(test) })).filter((entry) => entry.rank > 0)
  return ranked.sort((a, b) => b.rank - a.rank).map(({ test }) => test)
}

let [planted, survived] = [0, 0]
for (const file of words) {
  const text = readFileSync(path.join(root, file), 'utf8')
  const tests = nearestTests(file).slice(0, MAX_TESTS)
  if (tests.length === 0 || !passes(tests)) {
    console.log(
      `${file}: ${tests.length === 0 ? 'no test imports it or lies beside it' : 'its tests fail without a fault'}`,
    )
    continue
  }
  for (const { changed, line, shown } of sampled(faultsOf(text), most)) {
    writeFileSync(path.join(copy, file), changed)
    planted += 1
    if (!passes(tests)) continue
    survived += 1
    console.log(`${file}:${line}  ${shown}`)
  }
  writeFileSync(path.join(copy, file), text)
}
console.log(`${planted} planted, ${survived} not noticed`)
