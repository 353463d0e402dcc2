/** Benchmarks whole runs of built-in scenarios and of large clusters: number of records, time and memory. */
import { assert } from '#base/assert.ts'
import { BUILT_IN, SCENARIOS } from '#content/scenarios/index.ts'
import { componentsOf } from '#facts/trace/components.ts'
import { TextLog } from '#narration/text/text.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { TraceStore } from '#model/trace/store.ts'
import { calibration } from '#sim/allocator/bench.ts'
import { CLUSTER } from '#sim/components/index.ts'
import { Run } from '#sim/kernel/run.ts'
import { streamTraceChunks } from './chunks.ts'
import { parseScenarioOrFail } from './scenario.ts'
import { type BenchRow, medianMs, nowMs, processorMs, rowMaker } from './bench.ts'

const row = rowMaker('kernel')
/** Number of events after which the records are taken from the run. */
const EVENTS_PER_CHUNK = 50_000
const LARGE = {
  version: 1 as const,
  title: 'bench',
  agents: [{ id: 'node', count: 10_000, resources: 'cpus:4;mem:8192;disk:20480;ports:[31000-32000]' }],
  frameworks: Array.from({ length: 50 }, (_, k) => ({
    id: `f${k}`,
    kind: 'batch' as const,
    role: '*',
    refuseMs: 120_000,
    tasks: [{ id: 't', count: 20, cpus: 1, mem: 512, atMs: 2000 + 100 * k, runMs: 20_000, perOffer: 1 }],
  })),
  untilMs: 60_000,
}

function benchBuiltIn(): BenchRow[] {
  return SCENARIOS.flatMap(({ id, document }) => {
    const scenario = parseScenarioOrFail({ ...document, untilMs: document.untilMs ?? 60_000 })
    let records = 0
    const ms = medianMs(() => {
      const run = Run.start(scenario, CLUSTER)
      run.advance()
      records = run.records
    })
    return [row(`${id}: records`, 'records', records), row(`${id}: whole run`, 'ms', ms)]
  })
}

const LARGE_NAME = '10,000 agents × 50 frameworks, 60 s'

/** Returns a function that gives two rows: the elapsed time and the processor time since this call. */
function startTiming(): (name: string) => BenchRow[] {
  const [startedMs, usedMs] = [nowMs(), processorMs()]
  return (name) => [row(name, 'ms', nowMs() - startedMs), row(`${name}, processor time`, 'ms', processorMs() - usedMs)]
}

/** Appends the time of a fixed loop, which shows the machine's speed. Cases are named `scenario: measurement`. */
function withCalibration(rows: readonly BenchRow[]): BenchRow[] {
  const [name = ''] = rows[0]?.case.split(':') ?? []
  return [...rows, row(`${name}: calibration loop`, 'ms', calibration(nowMs))]
}

/**
 * Measures a run as the command `run` prints it: as text, without time series or message bodies, and in a worker
 * thread if the run is large.
 */
async function benchTextOutput(name: string, document: ScenarioDocument): Promise<BenchRow[]> {
  const scenario = parseScenarioOrFail(document)
  const stop = startTiming()
  const log = new TextLog({ ordinals: true, components: componentsOf(scenario) })
  let records = 0
  let bytes = 0
  let memory = 0
  for await (const chunk of streamTraceChunks(scenario, { recordsSeries: false, bodies: false, strings: false })) {
    records += chunk.count
    memory = Math.max(memory, process.memoryUsage.rss())
    for (const block of log.add(chunk)) bytes += block.length
  }
  for (const block of log.end()) bytes += block.length
  assert(bytes > records, 'the text has more bytes than the run has records')
  return withCalibration([
    row(`${name}: records`, 'records', records),
    ...stop(`${name}: whole run, as text`),
    row(`${name}: most memory of the process`, 'MiB', memory / 2 ** 20),
  ])
}

/**
 * The large scenario with several roles and Mesos' default decline filter (5 s). Some framework's filter has always
 * expired, so each agent is offered and declined once a second.
 */
const LARGE_WITH_SHORT_FILTERS = {
  ...LARGE,
  frameworks: LARGE.frameworks.map(({ refuseMs: _refuseMs, ...framework }, k) => {
    return { ...framework, role: k % 2 === 1 ? '*' : `r${k % 5}` }
  }),
}

/** Measures the large run with all bodies, as JSON lines need them; bodies are released after printing. */
function benchWithBodies(): BenchRow[] {
  const scenario = parseScenarioOrFail(LARGE)
  const stop = startTiming()
  const run = Run.start(scenario, CLUSTER, { recordsSeries: false })
  while (run.advance({ events: EVENTS_PER_CHUNK })) run.takeChunk()
  return withCalibration(stop(`${LARGE_NAME}, with bodies: whole run`))
}

/** Measures the large built-in scenario as the page's worker runs it: with series and bodies. */
function benchAsInWorker(): BenchRow[] {
  const document = BUILT_IN.find(({ id }) => id === 'large')?.document
  assert(document, 'the large scenario is built in')
  const stop = startTiming()
  const run = Run.start(parseScenarioOrFail(document), CLUSTER)
  const trace = new TraceStore()
  while (run.advance({ events: EVENTS_PER_CHUNK })) trace.append(run.takeChunk())
  trace.append(run.takeChunk())
  return withCalibration([
    row('large, with timelines: records', 'records', trace.count),
    ...stop('large, with timelines: whole run'),
  ])
}

export async function benchKernel(): Promise<BenchRow[]> {
  return [
    ...benchBuiltIn(),
    ...benchAsInWorker(),
    ...(await benchTextOutput(`${LARGE_NAME}, declined for 120 s`, LARGE)),
    ...(await benchTextOutput(`${LARGE_NAME}, declined for 5 s`, LARGE_WITH_SHORT_FILTERS)),
    ...benchWithBodies(),
  ]
}
