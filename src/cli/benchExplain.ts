/**
 * Benchmarks the command `explain` against `state`, each in a new process, on imported clusters with ten tasks per
 * agent. On three agents, it compares two parts of `explain`: simulating up to an hour ahead to say what happens next
 * (`next`), and rerunning the scenario with one change that might end the wait (a fix).
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { whatIfLost } from '#analysis/loss/whatIfLost.ts'
import { FULL_BUDGET } from '#analysis/why/budget.ts'
import { findFixes } from '#analysis/why/fixes.ts'
import { must } from '#base/assert.ts'
import { lossMapOf } from '#views/loss/map.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { lossOf } from '#facts/recovery/messages.ts'
import { explain as explainMoment } from '#facts/why/explain.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import { recognise } from '#model/import/recognise.ts'
import { LOSS_HORIZON_MS } from '#model/loss.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { simulate } from '#sim/simulate.ts'
import type { BenchRow } from './bench.ts'
import { measureProgram } from './benchProcess.ts'
import { parseScenarioOrFail } from './scenario.ts'

const TASKS_PER_AGENT = 10
const INSTANCES_PER_APP = 5

/** The answer to `GET /state` of a cluster in which each agent has one of its 16 CPUs free. */
function dumpOf(agents: number): object {
  const slaves = Array.from({ length: agents }, (_, k) => ({
    id: `bench-S${k}`,
    hostname: `node${k}.example`,
    resources: { cpus: 16, mem: 64_000, disk: 100_000, ports: '[31000-32000]' },
  }))
  const apps = (agents * TASKS_PER_AGENT) / INSTANCES_PER_APP
  const tasks = Array.from({ length: agents * TASKS_PER_AGENT }, (_, k) => {
    const port = 31_000 + (k % TASKS_PER_AGENT)
    return {
      id: `app${k % apps}.${k.toString(16).padStart(8, '0')}-1111-11e9-8888-0242ac110002`,
      slave_id: `bench-S${Math.floor(k / TASKS_PER_AGENT)}`,
      state: 'TASK_RUNNING',
      resources: { cpus: 1.5, mem: 1024, ports: `[${port}-${port}]` },
    }
  })
  return { slaves, frameworks: [{ id: 'bench-0000', name: 'marathon', tasks }] }
}

const measureCommand = (...args: readonly string[]) => measureProgram(process.argv[1] ?? '', ...args)

function importedClusterRows(agents: number, file: string): readonly BenchRow[] {
  const app = { id: '/big', cmd: 'sleep 999', cpus: 4, mem: 1024 }
  const imported = scenarioFromFiles([{ name: 'state', found: recognise(dumpOf(agents)) }])?.document
  writeFileSync(
    file,
    JSON.stringify({ ...imported, actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app }] }),
  )
  const [state, explain] = [measureCommand('state', file), measureCommand('explain', file, '--app', app.id)]
  const { fixes } = JSON.parse(explain.output) as { readonly fixes: readonly unknown[] }
  const figures = [
    ['state, processor time', 's', state.seconds],
    ['explain, processor time', 's', explain.seconds],
    ['state, most memory', 'MiB', state.mib],
    ['explain, most memory', 'MiB', explain.mib],
    ['fixes found', 'fixes', fixes.length],
    ['time of explain to state', '×', explain.seconds / state.seconds],
    ['memory of explain to state', '×', explain.mib / state.mib],
  ] as const
  return figures.map(([name, unit, value]) => ({ bench: 'explain', case: `${agents} agents: ${name}`, unit, value }))
}

const REPEATS = 20

/** Mean processor time in ms, after a first call that compiles the code. */
function cpuMs(work: () => unknown): number {
  work()
  const before = process.cpuUsage()
  for (let k = 0; k < REPEATS; k += 1) work()
  return process.cpuUsage(before).user / 1000 / REPEATS
}

/** Three agents, and an app that fits on none. Nothing ever changes, so `next` has to run the whole hour. */
function smallClusterRows(file: string): readonly BenchRow[] {
  const app = { id: '/big', cmd: 'sleep 999', cpus: 6, mem: 1024 }
  const document: ScenarioDocument = {
    version: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app }],
    untilMs: 60_000,
  }
  writeFileSync(file, JSON.stringify(document))
  const scenario = parseScenarioOrFail(document)
  const { trace } = simulate(scenario)
  const moment = { trace, scenario, ordinal: trace.count - 1, at: 60_000 }
  const explanation = explainMoment(moment, { app: app.id })
  // `nextEvents` limits the events simulated for `next`; 0 leaves only the search for fixes.
  const search = (nextEvents: number) => findFixes(document, moment, explanation, { ...FULL_BUDGET, nextEvents })
  const [withoutNext, withNext] = [cpuMs(() => search(0)), cpuMs(() => search(FULL_BUDGET.nextEvents))]
  const oneFix = withoutNext / search(0).changesTried
  const figures = [
    ['explain, processor time', 's', measureCommand('explain', file, '--app', app.id).seconds],
    ['one tried fix', 'ms', oneFix],
    ['next, a whole hour', 'ms', withNext - withoutNext],
    ['time of next to one tried fix', '×', (withNext - withoutNext) / oneFix],
  ] as const
  return figures.map(([name, unit, value]) => ({ bench: 'explain', case: `3 agents: ${name}`, unit, value }))
}

/** The map of what each lost message would do to the launch of one instance, against an hour of that run. */
function lossMapRows(): readonly BenchRow[] {
  const app = { id: '/web', cmd: 'serve', cpus: 1, mem: 512 }
  const scenario = parseScenarioOrFail({
    version: 1,
    seed: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app }],
    untilMs: 60_000,
  })
  const scan = scanOf(simulate(scenario).trace, scenario)
  const { launch, messages } = must(lossMapOf(scan, scan.chapters.at(-1)?.id ?? ''), 'the run ends with its launch')
  const losses = messages.map((sent) => lossOf(scan.trace, sent))
  const map = cpuMs(() => [...whatIfLost(scenario, launch, losses)])
  const hour = cpuMs(() => simulate({ ...scenario, untilMs: LOSS_HORIZON_MS }))
  const figures = [
    ['map of lost messages', 'ms', map],
    ['an idle hour', 'ms', hour],
    ['time of the map to an idle hour', '×', map / hour],
  ] as const
  return figures.map(([name, unit, value]) => ({ bench: 'explain', case: `3 agents: ${name}`, unit, value }))
}

export function benchExplain(): readonly BenchRow[] {
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-'))
  try {
    const file = path.join(folder, 'scenario.json')
    return [
      ...smallClusterRows(file),
      ...lossMapRows(),
      ...[200, 2000].flatMap((agents) => importedClusterRows(agents, file)),
    ]
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
