// @module-tag long
import { expect, it } from 'vitest'
import { TraceStore } from '#model/trace/store.ts'
import { startRun } from '#sim/simulate.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { HAS_DEFAULT_SEEDS, savedRun, seeds } from './seeds.fixture.ts'
import { userRun } from './userRun.fixture.ts'

const LATER_MS = 25 * 60_000
/** A run that gets this far is taken for an endless one, such as a crash loop. */
const LIMITS = { untilMs: 3_600_000, records: 40_000 }
const LEAN = { bodies: false, recordsSeries: false }

/** When the run ends by itself, and which processes start or stop if it is continued. Null if it does not end. */
function endOf(document) {
  const run = startRun(scenarioOf({ ...document, untilMs: undefined }), LEAN)
  run.advance(LIMITS)
  if (run.halted !== 'quiet') return null
  const [longer, trace] = [startRun(scenarioOf({ ...document, untilMs: run.now + LATER_MS }), LEAN), new TraceStore()]
  longer.advance()
  trace.append(longer.takeChunk())
  const laterChanges = []
  for (let i = trace.ordinalAt(run.now) + 1; i < trace.count; i += 1)
    if (trace.typeOf(i) === 'state' && /^(?:task|process):/.test(trace.fromAt(i)))
      laterChanges.push(`${trace.at[i]} ms: ${trace.fromAt(i)} ${trace.newStateAt(i)}`)
  return { atMs: run.now, laterChanges }
}

const SEEDS = seeds(12, { nightly: 40 })
let endedRuns = 0

it.each(SEEDS)('no task starts or stops after a run has ended by itself: seed %i', (seed) => {
  // A run with a BCS process never ends by itself.
  const { document } = userRun(seed, { scheduler: 'marathon' })
  // A new master forgets what the old one was about to report.
  const failover = ['crashMaster', 'restartMaster'].map((name, k) => ({
    atMs: document.actions.at(-1).atMs + 3000 * (k + 1),
    do: name,
  }))
  const end = endOf({ ...document, actions: [...document.actions, ...(seed % 3 === 0 ? failover : [])] })
  if (end) endedRuns += 1
  expect(end?.laterChanges[0], `after the end at ${end?.atMs} ms`).toBeUndefined()
})

it.runIf(HAS_DEFAULT_SEEDS)('many of these runs end by themselves', () => {
  expect(endedRuns).toBeGreaterThan(SEEDS.length / 4)
})

it.each([
  ['ends/ends-early-power', 694_000],
  ['ends/ends-early-crash', 1_330_000],
])('%s ends after the reconciliation at %i ms, once the decline filters have expired', (name, reconciledMs) => {
  const { atMs, laterChanges } = endOf(savedRun(name).document)
  expect(laterChanges).toEqual([])
  expect(atMs).toBeGreaterThan(reconciledMs)
  expect(atMs).toBeLessThan(reconciledMs + 130_000)
})

it('a run goes on after a last action that finishes within its millisecond', () => {
  const { document } = savedRun('ends/reactivation-ends-run')
  const { atMs, laterChanges } = endOf(document)
  expect(laterChanges).toEqual([])
  expect(atMs).toBeGreaterThan(document.actions.at(-1).atMs)
})
