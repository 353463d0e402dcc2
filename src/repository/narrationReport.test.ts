import { expect, it } from 'vitest'
import { narrationReport } from '../../tools/narrationReport.mjs'

const testOf = (hasFailed: boolean, meta = {}) => ({
  fullName: 'seed 7',
  status: hasFailed ? 'failed' : 'passed',
  failureMessages: hasFailed ? ['a false count\n  at …'] : [],
  meta: { command: 'PROPERTY_SEED=7', isAssertion: hasFailed, ...meta },
})

const results = (wrong: number, length: number) =>
  testOf(wrong > 0, {
    results: Array.from({ length }, (_, seed) => (seed < wrong ? { problem: 'blamed', document: { seed } } : {})),
  })

const others = (length: number, hasFailed: boolean) => Array.from({ length }, () => testOf(hasFailed))
const reportOf = (tests, file = {}) =>
  narrationReport({ testResults: [{ name: 'a.test.ts', assertionResults: tests, ...file }] }, 1)

it('passes at 1%, and lists each wrong case with its scenario', () => {
  const { text, scenarios, hasPassed } = reportOf([results(5, 500), ...others(99, false), testOf(true)])
  expect(hasPassed).toBe(true)
  expect(text).toContain('Wrong results: 5 of 500 (1.00%)')
  expect(text.match(/PROPERTY_SEED=7/g)).toHaveLength(6)
  expect(scenarios.at(-1)).toEqual(['case-5.json', { seed: 4 }])
})

it('counts the results without a recognized claim', () => {
  const { text } = reportOf([testOf(false, { results: [{ hasNoClaim: true }, { hasNoClaim: false }] })])
  expect(text).toContain('Results without a claim that the judge recognizes: 1.')
})

it.each([
  ['Over 1% of the results', [results(6, 500), ...others(500, false)], {}],
  ['Over 1% of the cases', [results(0, 500), ...others(6, true)], {}],
  ['Fewer than 500', [results(1, 499)], {}],
  ['seed 7: a false count', [results(0, 500), testOf(true, { isAssertion: false })], {}],
  ['a.test.ts did not finish', [results(1, 500)], { message: 'Cannot find module' }],
  ['Vitest failed', [results(0, 500)], {}],
])('fails with "%s"', (error, tests, file) => {
  expect(reportOf(tests, file)).toMatchObject({ hasPassed: false, text: expect.stringContaining(`FAILED: ${error}`) })
})
