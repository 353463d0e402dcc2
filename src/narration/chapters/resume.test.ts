// @module-tag long
/** `SEEDS=200` runs more seeds. */
import { ticks } from 'd3'
import { expect, it } from 'vitest'
import { makeRng, nextInt } from '#base/rng.ts'
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { withAction } from '#model/scenario/edit.ts'
import { TraceStore } from '#model/trace/store.ts'
import { startRun } from '#sim/simulate.ts'
import { taskBarsOf } from '#views/flow/bars.ts'
import { hasUnreportedInstance } from '#facts/history/unreported.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { historyOf } from '#facts/history/history.ts'
import { timelineOf } from '#facts/waits/timeline.ts'
import { userRun } from '#verification/truth/userRun.fixture.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { chance, pick } from '#verification/fuzz/cluster.ts'
import { summarizeBatchTasks } from '#facts/why/batchTasks.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { forkWithIndexes } from '#facts/trace/perTrace.ts'
import { CHECKPOINT_RECORDS } from '#facts/trace/readerCheckpoints.ts'
import { overviewIn, scenarioOf } from './overview.fixture.ts'
import { chapterStarts, scanOf } from './overview.ts'
import { chapterRecords } from './summary.ts'

const SEEDS = seeds(2, { nightly: 6 })
const framework = 'marathon'
const EDITS = [
  { do: 'submitApp', framework, app: { id: '/late', cmd: 'sleep 1000', instances: 2 } },
  { do: 'scaleApp', framework, app: '/shop', instances: 9, force: true },
  { do: 'failTask', task: '/cache' },
  { do: 'crashAgent', agent: 'agent-1' },
  { do: 'crashMaster' },
]

/** Replaces the records after `keptCount`, as the worker does after an edit. */
function simulateFrom(trace, scenario, keptCount) {
  const run = startRun(scenario)
  while (run.records < keptCount) run.advance({ events: 1000, records: keptCount })
  if (keptCount > 0) run.takeChunk()
  trace.truncate(keptCount, keptCount > 0 ? run.strings.length : 0)
  while (run.advance({ events: 5000 }));
  trace.append(run.takeChunk())
}

function shownAt(trace, scenario, cursor) {
  const overview = overviewIn('en', trace, scenario)
  return {
    chapters: chapterRecords(overview, cursor),
    starts: chapterStarts(trace, scenario),
    stops: [overview.previousStop(cursor), overview.nextStop(cursor)],
    settled: overview.chaptersAt(cursor).map(({ id }) => overview.settledAt(id)),
    timeline: timelineOf({ trace, scenario }),
    steps: historyOf({ trace, scenario }).events.map(({ step }) => step),
    unreported: historyOf({ trace, scenario }).workloads.map((workload) =>
      workload.service.map(({ ordinal }) => hasUnreportedInstance(trace, workload, ordinal)),
    ),
    bars: taskBarsOf(runIndex(trace, scenario)).map((bar) => ({ ...bar, task: bar.task.id })),
  }
}

function expectFresh(trace, scenario, ...cursors) {
  const fresh = trace.fork(trace.count)
  for (const cursor of [...cursors, trace.count - 1])
    expect(shownAt(trace, scenario, cursor)).toEqual(shownAt(fresh, scenario, cursor))
}

it.each(SEEDS)('after edits and forks, the history and the chapters equal fresh ones: seed %i', (seed) => {
  const rng = makeRng(seed, 'edits')
  let { document, scenario } = userRun(seed, { isVaried: true })
  let trace = new TraceStore({ isEditable: true })
  simulateFrom(trace, scenario, 0)
  for (let edits = 0; edits < 3; edits += 1) {
    const atMs = nextInt(rng, 10_000, scenario.untilMs - 10_000)
    const keptCount = trace.ordinalAt(atMs - 1) + 1
    shownAt(trace, scenario, keptCount - 1)
    const before = { trace, scenario, chapter: scanOf(trace, scenario).startChapter }
    document = withAction(document, { ...pick(rng, EDITS), atMs })
    scenario = scenarioOf(document)
    if (chance(rng, 50)) trace = forkWithIndexes(trace, keptCount)
    if (chance(rng, 50)) shownAt(trace, scenario, keptCount - 1) // The page draws before the worker answers.
    simulateFrom(trace, scenario, keptCount)
    const hasResumed = scanOf(trace, scenario).startChapter === before.chapter
    expect(hasResumed).toBe(keptCount >= CHECKPOINT_RECORDS)
    expectFresh(trace, scenario, keptCount - 1)
    if (trace !== before.trace) expectFresh(before.trace, before.scenario)
  }
})

it('a view that still holds a workload from before an edit does not spoil later answers', () => {
  const submit = (atMs) => ({ ...EDITS[0], atMs })
  const document = { ...FIRST_APP, actions: [submit(10_000)], untilMs: 30_000 }
  const trace = new TraceStore({ isEditable: true })
  simulateFrom(trace, scenarioOf(document), 0)
  const [stale] = historyOf({ trace, scenario: scenarioOf(document) }).workloads
  const scenario = scenarioOf({ ...document, actions: [submit(5000)] })
  simulateFrom(trace, scenario, trace.ordinalAt(4999) + 1)
  hasUnreportedInstance(trace, stale, trace.count - 1)
  expectFresh(trace, scenario)
})

it.each([false, true])('after an edit, a job’s finished tasks are those of the new run; forked: %s', (isForked) => {
  const document = {
    version: 1,
    agents: [{ id: 'agent', count: 2, resources: 'cpus:2;mem:4096' }],
    frameworks: [{ id: 'builds', kind: 'batch', tasks: [{ id: 'build', count: 40, cpus: 1, mem: 64, runMs: 5000 }] }],
    untilMs: 90_000,
  }
  const summaries = (trace, scenario) =>
    ticks(0, document.untilMs, 30).map((atMs) =>
      summarizeBatchTasks(momentOfRecord({ trace, scenario }, trace.ordinalAt(atMs)), scenario.frameworks[0]),
    )
  let trace = new TraceStore({ isEditable: true })
  simulateFrom(trace, scenarioOf(document), 0)
  summaries(trace, scenarioOf(document))
  const keptCount = trace.ordinalAt(19_999) + 1
  const scenario = scenarioOf(withAction(document, { do: 'powerOff', agent: 'agent-1', atMs: 20_000 }))
  if (isForked) trace = forkWithIndexes(trace, keptCount)
  simulateFrom(trace, scenario, keptCount)
  expect(summaries(trace, scenario)).toEqual(summaries(trace.fork(trace.count), scenario))
})
