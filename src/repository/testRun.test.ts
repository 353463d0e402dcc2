import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { playwrightCounts, Tally } from '../../tools/tally.mjs'

it('gives a property test the same inputs each time', async () => {
  expect(await fc.sample(fc.string(), 20)).toEqual(await fc.sample(fc.string(), 20))
})

it('counts a browser test that passed at its retry as passed, and a run that broke off as failed', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-report-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = path.join(folder, 'e2e.json')
  writeFileSync(file, JSON.stringify({ stats: { expected: 2, unexpected: 0, flaky: 1, skipped: 0 } }))
  const tally = new Tally()
  tally.addSuite(true, file, playwrightCounts)
  expect(tally).toMatchObject({ passed: 3, failed: 0 })
  tally.addSuite(false, file, playwrightCounts)
  expect(tally).toMatchObject({ passed: 6, failed: 1 })
})
