/**
 * Benchmarks the two stages that summarize a run: the history (events read from the trace) and the chapters (those
 * events grouped and worded for the Overview). Their CPU time is compared with that of the simulation.
 */
import { median } from '#base/collections.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { dataCentre } from '#content/scenarios/large.ts'
import { overviewOf } from '#narration/chapters/overview.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { simulate } from '#sim/simulate.ts'
import { type BenchRow, processorMs, rowMaker } from './bench.ts'
import { parseScenarioOrFail } from './scenario.ts'
import { historyOf } from '#facts/history/history.ts'

const REPETITIONS = 5
const STEPS = 40
const CHAPTERS_PER_SCREEN = 20
const CRASHING_APP = 7
const OVERSIZED_APP = 24

/** Apps of three instances, submitted one after the other; of a hundred, one is too large and one crashes. */
function busyMarathon(agents: number, apps: number): ScenarioDocument {
  return {
    version: 1,
    title: 'bench',
    agents: [{ id: 'node', count: agents, resources: 'cpus:4;mem:8192;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: Array.from({ length: apps }, (_, k) => {
      const app = {
        id: `/app-${k}`,
        cmd: k % 100 === CRASHING_APP ? 'sleep 2; exit 1' : 'sleep 1000',
        cpus: k % 100 === OVERSIZED_APP ? 8 : 0.5,
        instances: 3,
      }
      return { atMs: 2000 + Math.floor((k * 20_000) / apps), do: 'submitApp' as const, framework: 'marathon', app }
    }),
    untilMs: 30_000,
  }
}

function cpuMs<T>(work: () => T): readonly [ms: number, result: T] {
  const before = processorMs()
  const result = work()
  return [processorMs() - before, result]
}

function measureScenario(document: ScenarioDocument) {
  const scenario = parseScenarioOrFail(document)
  const [simulation, { trace }] = cpuMs(() => simulate(scenario))
  const [history] = cpuMs(() => historyOf({ trace, scenario }))
  const overview = overviewOf(trace, scenario, wordsFor('en', 'chapters'))
  const titlesAt = (cursor: number, newestCount: number) =>
    overview
      .chaptersAt(cursor)
      .slice(-newestCount)
      .map(({ title, why }) => [title, why])
  const [chapters] = cpuMs(() => titlesAt(trace.count - 1, Infinity))
  // From the middle of the run, each step advances the cursor (a record index), lists the chapters and opens one.
  const [steps] = cpuMs(() => {
    for (let k = 0, cursor = Math.floor(trace.count / 2); k < STEPS; k += 1) {
      cursor = overview.nextStop(cursor)?.ordinal ?? cursor
      titlesAt(cursor, CHAPTERS_PER_SCREEN)
      overview.bodyAt(overview.defaultChapterAt(cursor) ?? '', cursor)
    }
  })
  return { records: trace.count, simulation, history, chapters, step: steps / STEPS }
}

function rowsOf(name: string, document: ScenarioDocument): readonly BenchRow[] {
  const runs = Array.from({ length: REPETITIONS }, () => measureScenario(document))
  const row = (what: string, unit: string, of: (run: (typeof runs)[number]) => number): BenchRow =>
    rowMaker('chapters')(`${name}: ${what}`, unit, median(runs.map(of)))
  return [
    row('records', 'records', ({ records }) => records),
    row('simulation', 'ms', ({ simulation }) => simulation),
    row('history', 'ms', ({ history }) => history),
    row('all chapters', 'ms', ({ chapters }) => chapters),
    row('history per record', 'µs', ({ history, records }) => (history * 1000) / records),
    row('chapters per record', 'µs', ({ chapters, records }) => (chapters * 1000) / records),
    row('chapters ÷ simulation', '%', ({ chapters, simulation }) => (chapters * 100) / simulation),
    row('history and chapters ÷ simulation', '%', (run) => ((run.history + run.chapters) * 100) / run.simulation),
    row('one step', 'ms', ({ step }) => step),
  ]
}

export function benchChapters(): readonly BenchRow[] {
  measureScenario(busyMarathon(100, 30)) // Warms up the JIT compiler.
  return [
    ...[1, 2, 4].flatMap((n) => rowsOf(`${250 * n} agents, ${75 * n} apps`, busyMarathon(250 * n, 75 * n))),
    ...rowsOf('2000 agents, 50 competing frameworks', dataCentre(2000, 50, 20)),
  ]
}
