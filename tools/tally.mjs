// Adds up the results of the steps of `npm test`. Vitest and Playwright report the failures themselves.
import { readFileSync } from 'node:fs'
import { playwrightTimes, vitestTimes } from './slowest.mjs'

/** Test counts and the times of the files, from the JSON report of Vitest. */
export const readVitest = (report) => ({
  passed: report.numPassedTests,
  failed: report.numFailedTests,
  skipped: report.numPendingTests,
  times: vitestTimes(report),
})

/** The same from the JSON report of Playwright. A test that passed at its retry has passed. */
export const readPlaywright = ({ stats, suites }) => ({
  passed: stats.expected + stats.flaky,
  failed: stats.unexpected,
  skipped: stats.skipped,
  times: playwrightTimes({ suites }),
})

export class Tally {
  passed = 0
  failed = 0
  skipped = 0
  /** `{ file, ms }` of each test file. */
  times = []

  /** Counts a step as one test. */
  addStep(passed) {
    this[passed ? 'passed' : 'failed'] += 1
  }

  /** Counts the tests of a step from its report. A step without a report or without a passed test has failed. */
  addSuite(succeeded, reportFile, read) {
    try {
      const { passed, failed, skipped, times } = read(JSON.parse(readFileSync(reportFile, 'utf8')))
      this.passed += passed
      this.failed += failed
      this.skipped += skipped
      this.times.push(...times)
      if (passed === 0 || (!succeeded && failed === 0)) this.failed += 1
    } catch (error) {
      console.log(`FAIL A test run wrote no report: ${error.message}`)
      this.failed += 1
    }
  }
}
