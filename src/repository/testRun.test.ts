import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { playwrightReport } from '../../tools/steps.mjs'

it('gives a property test the same inputs each time', () => {
  expect(fc.sample(fc.string(), 20)).toEqual(fc.sample(fc.string(), 20))
})

it('lists a browser test that passed at its retry as flaky, not as failed', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-report-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const results = [{ duration: 1, errors: [{ message: 'timeout' }] }]
  const spec = (title: string, status: string) => ({
    file: 'a.spec.ts',
    line: 1,
    title,
    tests: [{ status, results, projectName: 'firefox' }],
  })
  const suites = [{ file: 'a.spec.ts', specs: [spec('plays', 'flaky'), spec('steps', 'unexpected')] }]
  const file = path.join(folder, 'e2e.json')
  writeFileSync(file, JSON.stringify({ stats: { expected: 0, unexpected: 1, flaky: 1 }, suites, errors: [] }))
  expect(playwrightReport(file)).toMatchObject({
    passed: 1,
    failed: 1,
    flaky: ['e2e/a.spec.ts:1 › plays (firefox)\ntimeout'],
    failures: ['e2e/a.spec.ts:1 › steps (firefox)\ntimeout'],
  })
})
