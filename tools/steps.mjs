// Steps of `npm test` and `npm run check`. Steps may run in parallel: the output of each is printed as a whole when it
// ends.
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { root } from './ensure.mjs'

export const seconds = (since) => `${((Date.now() - since) / 1000).toFixed(1)} s`

/**
 * Runs a script of the project or of a package, given by its path from the root; resolves to whether it succeeded.
 * `show`: when its output is printed.
 */
export function step(name, script, args, { show = 'ended', env = process.env } = {}) {
  const since = Date.now()
  const output = []
  const live = show === 'live'
  if (live) console.log(`\n== ${name}`)
  const child = spawn(process.execPath, [path.join(root, script), ...args], {
    cwd: root,
    env,
    stdio: live ? 'inherit' : ['ignore', 'pipe', 'pipe'],
  })
  child.stdout?.on('data', (bytes) => output.push(bytes))
  child.stderr?.on('data', (bytes) => output.push(bytes))
  return new Promise((resolve) => {
    child.on('error', (error) => output.push(Buffer.from(`${error.message}\n`)))
    child.on('close', (code) => {
      const text = Buffer.concat(output).toString().trimEnd()
      const silent = text === '' || live || (show === 'failed' && code === 0)
      if (!silent) console.log(`\n== ${name}\n${text}`)
      console.log(`[${name}] ${code === 0 ? 'passed' : 'FAILED'}, ${seconds(since)}`)
      resolve(code === 0)
    })
  })
}

/** Types, lint, format and unused code; they print only failures. */
export const statics = () => [
  step('types', 'tools/types.mjs', [], { show: 'failed' }),
  step('lint', 'node_modules/oxlint/bin/oxlint', [], { show: 'failed' }),
  step('unused', 'tools/unused.mjs', ['--no-progress'], { show: 'failed' }),
  step('format', 'node_modules/oxfmt/bin/oxfmt', ['--check', 'src', 'e2e', 'tools', 'playwright.config.ts'], {
    show: 'failed',
  }),
]

const read = (report) => JSON.parse(readFileSync(path.resolve(root, report), 'utf8'))

/** The first lines of an error, without terminal colours. */
const brief = (message = '') => stripVTControlCharacters(message).trim().split('\n').slice(0, 12).join('\n')

/** Test counts of a Vitest report, its failed tests, and the time of each file in ms. */
export function vitestReport(report) {
  const { numPassedTests: passed, numFailedTests: failed, numPendingTests: skipped, testResults } = read(report)
  const failures = testResults.flatMap(({ name, message, status, assertionResults }) => {
    const file = path.relative(root, name)
    const tests = assertionResults.filter((test) => test.status === 'failed')
    if (status === 'failed' && tests.length === 0) return [`${file}\n${brief(message)}`]
    return tests.map(({ fullName, failureMessages }) => `${file} › ${fullName}\n${brief(failureMessages[0])}`)
  })
  const files = testResults.map(({ name, startTime, endTime }) => ({
    file: path.relative(root, name),
    ms: endTime - startTime,
  }))
  return { passed, failed, skipped, failures, files }
}

/** Test counts of a Playwright report, its failed and flaky tests, and the time of each file in ms. */
export function playwrightReport(report) {
  const { stats, suites, errors } = read(report)
  const testsWith =
    (outcome) =>
    ({ specs = [], suites: inner = [] }) => [
      ...specs
        .filter(({ tests }) => tests.some(({ status }) => status === outcome))
        .map(({ file, line, title, tests }) => {
          // After a timeout, only the second error names the step that was waiting.
          const testErrors = tests.flatMap(({ results }) => results).flatMap((result) => result.errors)
          const name = `e2e/${file}:${line} › ${title} (${tests.map(({ projectName }) => projectName).join(', ')})`
          return [name, ...testErrors.map(({ message }) => brief(message))].join('\n')
        }),
      ...inner.flatMap(testsWith(outcome)),
    ]
  const timeOf = ({ specs = [], suites: inner = [] }) =>
    specs
      .flatMap(({ tests }) => tests)
      .flatMap(({ results }) => results)
      .reduce((sum, { duration }) => sum + duration, 0) + inner.reduce((sum, suite) => sum + timeOf(suite), 0)
  return {
    passed: stats.expected + stats.flaky,
    failed: stats.unexpected,
    skipped: stats.skipped,
    failures: [...errors.map(({ message }) => brief(message)), ...suites.flatMap(testsWith('unexpected'))],
    flaky: suites.flatMap(testsWith('flaky')),
    files: suites.map((suite) => ({ file: `e2e/${suite.file}`, ms: timeOf(suite) })),
  }
}
