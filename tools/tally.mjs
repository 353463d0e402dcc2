// Adds up the results of the steps of `npm test`, and prints the summary.
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { root } from './ensure.mjs'
import { seconds } from './steps.mjs'

/** Prints a list of tests with their errors, and saves it in `test-results`. */
function report(heading, file, tests) {
  if (tests.length === 0) return
  const list = tests.join('\n\n')
  writeFileSync(path.join(root, 'test-results', file), `${list}\n`)
  console.log(`\n${heading}\n${list}`)
}

export class Tally {
  passed = 0
  failed = 0
  #skipped = 0
  #files = []
  #failures = []
  #flaky = []
  #started

  constructor(started) {
    this.#started = started
  }

  /** Counts a step as one test. */
  addStep(passed) {
    this[passed ? 'passed' : 'failed'] += 1
  }

  addFailure(message) {
    this.failed += 1
    this.#failures.push(message)
  }

  /** Counts the tests of a step from its report. A step without a report or without a passed test has failed. */
  addSuite(succeeded, readReport) {
    try {
      const { passed, failed, skipped, files, failures, flaky = [] } = readReport()
      this.passed += passed
      this.failed += failed
      this.#skipped += skipped
      this.#files.push(...files)
      this.#failures.push(...failures)
      this.#flaky.push(...flaky)
      if (passed === 0 || (!succeeded && failed === 0)) this.failed += 1
    } catch (error) {
      this.addFailure(`A test run wrote no report: ${error.message}`)
    }
  }

  /** Prints the summary and ends the process. */
  exit(omissions) {
    if (this.#files.length > 0) console.log('\nslowest files')
    for (const { file, ms } of this.#files.toSorted((a, b) => b.ms - a.ms).slice(0, 5))
      console.log(`${(ms / 1000).toFixed(1).padStart(7)} s  ${file}`)
    if (omissions.length > 0) console.log(`\nnot run\n${omissions.map((line) => `  ${line}`).join('\n')}`)
    report('flaky: passed only at the retry', 'flaky.txt', this.#flaky)
    report('failures', 'failed.txt', this.#failures)
    console.log(`\ntotal ${seconds(this.#started)}${this.#skipped > 0 ? `; ${this.#skipped} skipped` : ''}`)
    console.log(`${this.passed} passed, ${this.failed} failed`)
    process.exit(this.failed > 0 || this.passed === 0 ? 1 : 0)
  }
}
