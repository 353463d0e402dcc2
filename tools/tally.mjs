// Adds up the results of the steps of `npm test`. Vitest and Playwright report the failures themselves.
import { readFileSync } from 'node:fs'

/** Test counts from the JSON report of Vitest. */
export const vitestCounts = ({ numPassedTests, numFailedTests, numPendingTests }) => ({
  passed: numPassedTests,
  failed: numFailedTests,
  skipped: numPendingTests,
})

/** Test counts from the JSON report of Playwright. A test that passed at its retry has passed. */
export const playwrightCounts = ({ stats }) => ({
  passed: stats.expected + stats.flaky,
  failed: stats.unexpected,
  skipped: stats.skipped,
})

export class Tally {
  passed = 0
  failed = 0
  skipped = 0

  /** Counts a step as one test. */
  addStep(passed) {
    this[passed ? 'passed' : 'failed'] += 1
  }

  /** Counts the tests of a step from its report. A step without a report or without a passed test has failed. */
  addSuite(succeeded, reportFile, countsOf) {
    try {
      const { passed, failed, skipped } = countsOf(JSON.parse(readFileSync(reportFile, 'utf8')))
      this.passed += passed
      this.failed += failed
      this.skipped += skipped
      if (passed === 0 || (!succeeded && failed === 0)) this.failed += 1
    } catch (error) {
      console.log(`FAIL A test run wrote no report: ${error.message}`)
      this.failed += 1
    }
  }
}
