// @module-tag long
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import type { Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { explainWithShortForecast, momentOf, runningWith } from './incidents.fixture.ts'

/** Public reports with a known cause as scenarios; `expected.json` has the question and the correct causes. */
const FOLDER = path.join(import.meta.dirname, '__cases__/reports')

interface Expected {
  readonly ask: { readonly app?: string; readonly framework?: string; readonly at: number }
  readonly waiting: boolean
  readonly why: readonly string[]
  readonly fix: boolean
}

function read(file: string): unknown {
  return JSON.parse(readFileSync(path.join(FOLDER, file), 'utf8'))
}

const REPORTS = Object.entries(read('expected.json') as Record<string, Expected>)

describe.each(REPORTS)('%s', (file, { ask, waiting, why, fix }) => {
  const document = read(file) as ScenarioDocument
  const { at, ...subject } = ask
  const atMs = at * 1000
  const result = explainWithShortForecast(document, momentOf(document, atMs), subject as Subject)

  it(`waits because of ${why.join(' or ')}, with the begin of the wait`, () => {
    expect(result.waiting).toBe(waiting)
    expect(why).toContain(result.why)
    expect(result.since).toBeLessThanOrEqual(atMs)
  })

  it.runIf(fix)('has more running instances with the first change', () => {
    const running = runningWith(document, subject as Subject, atMs, result.fixes[0])
    expect(running).toBeGreaterThan(result.instances.running)
  })
})
