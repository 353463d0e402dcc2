// Finds the slowest test files in the JSON reports of Vitest and Playwright.
import path from 'node:path'
import { root } from './ensure.mjs'

const SHOWN = 10

/** The time of each file from its first test to its last. Imports and the bodies of `describe` are not included. */
export const vitestTimes = ({ testResults }) =>
  testResults.map(({ name, startTime, endTime }) => ({
    file: path.relative(root, name).replaceAll('\\', '/'),
    ms: endTime - startTime,
  }))

function suiteMs({ specs, suites = [] }) {
  const results = specs.flatMap(({ tests }) => tests.flatMap((test) => test.results))
  return [...results.map(({ duration }) => duration), ...suites.map(suiteMs)].reduce((sum, ms) => sum + ms, 0)
}

/** The sum of each file's tests in all browsers, with retries. */
export const playwrightTimes = ({ suites }) =>
  suites.map((suite) => ({ file: `e2e/${suite.file}`, ms: suiteMs(suite) }))

export const slowest = (times) => times.toSorted((a, b) => b.ms - a.ms).slice(0, SHOWN)
