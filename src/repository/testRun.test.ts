import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { slowest } from '../../tools/slowest.mjs'
import { readPlaywright, readVitest, Tally } from '../../tools/tally.mjs'

it('gives a property test the same inputs each time', async () => {
  expect(await fc.sample(fc.string(), 20)).toEqual(await fc.sample(fc.string(), 20))
})

it('counts a browser test that passed at its retry as passed, and a run that broke off as failed', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-report-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = path.join(folder, 'e2e.json')
  writeFileSync(file, JSON.stringify({ stats: { expected: 2, unexpected: 0, flaky: 1, skipped: 0 }, suites: [] }))
  const tally = new Tally()
  tally.addSuite(true, file, readPlaywright)
  expect(tally).toMatchObject({ passed: 3, failed: 0 })
  tally.addSuite(false, file, readPlaywright)
  expect(tally).toMatchObject({ passed: 6, failed: 1 })
})

it('lists the ten slowest files of both runners, with nested suites and retries', () => {
  const spec = (...durations: number[]) => ({ tests: [{ results: durations.map((duration) => ({ duration })) }] })
  const suites = [{ file: 'watch/play.spec.ts', specs: [spec(300, 400)], suites: [{ specs: [spec(350)] }] }]
  const testResults = Array.from({ length: 12 }, (_, n) => ({
    name: path.resolve(import.meta.dirname, `${n}.test.ts`),
    startTime: 5000,
    endTime: 5000 + 100 * n,
  }))
  const listed = slowest([...readVitest({ testResults }).times, ...readPlaywright({ stats: {}, suites }).times])
  expect(listed).toHaveLength(10)
  expect(listed.slice(0, 3)).toEqual([
    { file: 'src/repository/11.test.ts', ms: 1100 },
    { file: 'e2e/watch/play.spec.ts', ms: 1050 },
    { file: 'src/repository/10.test.ts', ms: 1000 },
  ])
})
