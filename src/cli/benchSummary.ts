/** Benchmarks `run --format summary`, each in a new process, on one large app, on many apps and on two long queues. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { BenchRow } from './bench.ts'
import { builtProgram, measureProgram } from './benchProcess.ts'

const marathon = { id: 'marathon', kind: 'marathon' } as const

function submit(atMs: number, mem: number, instances: number) {
  const app = { id: '/web', cmd: 'serve', cpus: 1, mem, instances }
  return { atMs, do: 'submitApp', framework: marathon.id, app } as const
}

function team(role: string, task: string, mem: number, runMs: number) {
  const tasks = [{ id: task, count: 1000, cpus: 1, mem, runMs, atMs: 12_000, perOffer: 1 }]
  return { id: role, kind: 'batch', role, refuseMs: 1000, tasks } as const
}

/** A launch, an upgrade and a lost host. */
const LARGE_APP: ScenarioDocument = {
  version: 1,
  seed: 1,
  agents: [{ id: 'agent', count: 1000, resources: 'cpus:8;mem:16384;disk:20000;ports:[31000-32000]' }],
  frameworks: [marathon],
  actions: [
    submit(5000, 256, 3000),
    { atMs: 130_000, do: 'updateApp', framework: marathon.id, app: { id: '/web', cmd: 'serve2' } },
    { atMs: 300_000, do: 'powerOff', agent: 'agent-1' },
  ],
  untilMs: 400_000,
}

function submitChecked(index: number) {
  const healthChecks = [{ protocol: 'MESOS_HTTP', portIndex: 0, delaySeconds: 2, intervalSeconds: 10 }]
  const app = { id: `/app-${index}`, cmd: 'serve', cpus: 0.5, mem: 256, instances: 10, healthChecks }
  // Marathon refuses more than 100 deployments at a time.
  return { atMs: 5000 + 150 * index, do: 'submitApp', framework: marathon.id, app } as const
}

/** 400 apps with health checks, and ten actions. They fill the cluster, so each fault makes many of them wait. */
const MANY_APPS: ScenarioDocument = {
  version: 1,
  seed: 1,
  agents: [{ id: 'agent', count: 63, resources: 'cpus:32;mem:32768;disk:20000;ports:[31000-32000]' }],
  frameworks: [marathon],
  actions: [
    ...Array.from({ length: 400 }, (_, index) => submitChecked(index)),
    { atMs: 80_000, do: 'powerOff', agent: 'agent-1' },
    { atMs: 90_000, do: 'scaleApp', framework: marathon.id, app: '/app-1', instances: 20 },
    { atMs: 100_000, do: 'cutLink', between: ['master', 'agent-2'] },
    { atMs: 110_000, do: 'drainAgent', agent: 'agent-3' },
    { atMs: 120_000, do: 'updateApp', framework: marathon.id, app: { id: '/app-2', cmd: 'serve2' } },
    { atMs: 190_000, do: 'healLink', between: ['master', 'agent-2'] },
    { atMs: 210_000, do: 'crashScheduler', framework: marathon.id },
    { atMs: 220_000, do: 'restartScheduler', framework: marathon.id },
    { atMs: 240_000, do: 'crashMaster' },
    { atMs: 250_000, do: 'restartMaster' },
  ],
  untilMs: 300_000,
}

/** Two batch frameworks that compete for three agents for twenty minutes. */
export const CONTEST: ScenarioDocument = {
  version: 1,
  seed: 1,
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
  frameworks: [marathon, team('builds', 'build', 256, 17_000), team('reports', 'report', 1536, 23_000)],
  actions: [submit(10_000, 256, 3)],
  untilMs: 1_200_000,
}

export const SUMMARY_CASES: Readonly<Record<string, ScenarioDocument>> = {
  'app-3000': LARGE_APP,
  'apps-400': MANY_APPS,
  'contest-20min': CONTEST,
  'contest-60min': { ...CONTEST, untilMs: 3_600_000 },
}

/** `checkout`: the folder whose command is measured, so that an earlier commit gets the same files. */
export function benchSummary(checkout: string, name: string): readonly BenchRow[] {
  const program = builtProgram(checkout)
  const folder = mkdtempSync(path.join(tmpdir(), 'mesoscope-summary-'))
  try {
    const file = path.join(folder, `${name}.json`)
    writeFileSync(file, JSON.stringify(SUMMARY_CASES[name]))
    const { seconds, mib } = measureProgram(program, 'run', file, '--format', 'summary')
    const state = measureProgram(program, 'state', file)
    return [
      { bench: 'summary', case: `${name}: processor time`, unit: 's', value: seconds },
      { bench: 'summary', case: `${name}: most memory`, unit: 'MiB', value: mib },
      {
        bench: 'summary',
        case: `${name}: processor time against state`,
        unit: '×',
        value: seconds / state.seconds,
      },
      { bench: 'summary', case: `${name}: memory against state`, unit: '×', value: mib / state.mib },
    ]
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
