/** A seeded run with several apps, two schedulers, upgrades, a resized host and two faults, and what its trace says. */
import { makeRng, nextInt, shuffle } from '#base/rng.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { shownStepOf } from '#facts/trace/launchStep.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Grant, TraceRecord } from '#model/trace/records.ts'
import { simulate } from '#sim/simulate.ts'
import { range } from 'd3'

export const APPS = {
  web: { id: '/web', cpus: 1, mem: 512, constraints: [['hostname', 'UNIQUE']] },
  db: { id: '/db', cpus: 2, mem: 1024, constraints: [] },
  api: { id: '/api', cpus: 1, mem: 1536, constraints: [['hostname', 'UNLIKE', 'agent-2']] },
  wide: { id: '/wide', cpus: 6, mem: 128, constraints: [] },
  deep: { id: '/deep', cpus: 0.5, mem: 6000, constraints: [] },
  spread: { id: '/spread', cpus: 0.5, mem: 128, constraints: [['rack', 'UNIQUE']] },
}
export const JOBS = { train: { id: 'train', cpus: 1, mem: 256 }, report: { id: 'report', cpus: 1, mem: 512 } }

export function busyRun(seed: number): ScenarioDocument {
  const rng = makeRng(seed, 'busy run')
  const between = (low: number, high: number): number => nextInt(rng, low, high)
  const seconds = (low: number, high: number): number => between(1000 * low, 1000 * high)
  const [lost, resized, other] = shuffle(rng, ['agent-1', 'agent-2', 'agent-3', 'agent-4'])
  const marathon = { framework: 'marathon' }
  const submit = (atMs: number, app: object, instances: number) => ({
    atMs,
    do: 'submitApp',
    ...marathon,
    app: { ...app, cmd: './serve', instances },
  })
  const upgrade = (atMs: number, id: string) => ({
    atMs,
    do: 'updateApp',
    ...marathon,
    app: { id, env: { VERSION: '2' } },
    force: true,
  })
  const contestMs = seconds(25, 40)
  const train = { ...JOBS.train, count: between(8, 20), runMs: seconds(10, 25) }
  const faultMs = seconds(60, 120)
  const secondFaults = [
    [{ do: 'crashMaster' }, { do: 'restartMaster' }],
    ['cutLink', 'healLink'].map((name) => ({ do: name, between: [other, 'master'] })),
    ['powerOff', 'restartAgent'].map((name) => ({ do: name, agent: other })),
  ]
  const [fault, repair] = secondFaults[seed % secondFaults.length] as object[]
  const actions = [
    submit(7000, APPS.web, between(2, 4)),
    submit(seconds(7, 20), APPS.db, between(1, 2)),
    submit(contestMs, APPS.api, between(3, 7)),
    { atMs: contestMs + between(0, 1) * seconds(0, 5), do: 'submitTasks', framework: 'batch', tasks: [train] },
    upgrade(seconds(42, 150), '/web'),
    upgrade(seconds(42, 200), '/db'),
    { atMs: seconds(45, 200), do: 'scaleApp', ...marathon, app: '/api', instances: between(1, 8), force: true },
    { atMs: seconds(45, 90), do: 'powerOff', agent: lost },
    { atMs: seconds(45, 200), do: 'restartAgent', agent: resized, resources: `cpus:${between(5, 8)};mem:6144` },
    { ...fault, atMs: faultMs },
    { ...repair, atMs: faultMs + seconds(10, 100) },
  ]
  const report = { ...JOBS.report, count: 100, atMs: 20_000, intervalMs: 40_000, runMs: 30_000 }
  return {
    version: 1,
    seed,
    untilMs: 260_000,
    agents: [{ id: 'agent', count: 4, resources: 'cpus:4;mem:4096' }],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      { id: 'batch', kind: 'batch', role: 'batch', checkpoint: true, suppressWhenIdle: true, tasks: [report] },
    ],
    actions: actions.sort((a, b) => a.atMs - b.atMs),
  } as ScenarioDocument
}

const LAUNCH_MS = 20_000

/**
 * /wide waits for CPUs and /deep for memory, and /spread has one instance for each rack. Then /web is launched, and a
 * fault follows the first message of one of its steps, from 4 to 12.
 */
export function interruptedRun(seed: number, step: number): ScenarioDocument {
  const rng = makeRng(seed, `interrupted run ${step}`)
  const submit = (atMs: number, app: object, instances: number) => ({
    atMs,
    do: 'submitApp',
    framework: 'marathon',
    app: { ...app, cmd: './serve', instances, portDefinitions: [] },
  })
  const healthChecks = [
    { protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 10 * (seed % 2), intervalSeconds: 10 },
  ]
  const actions: object[] = [
    submit(7000, APPS.spread, 2),
    submit(nextInt(rng, 7000, 9000), APPS.wide, 1),
    submit(9000, APPS.deep, 1),
    submit(LAUNCH_MS, { ...APPS.web, healthChecks }, nextInt(rng, 2, 3)),
  ]
  const agents = ['a', 'b'].map((id) => ({ id, count: 2, resources: 'cpus:4;mem:4096', attributes: { rack: id } }))
  const frameworks = [{ id: 'marathon', kind: 'marathon' }]
  const plain = { version: 1, seed, untilMs: 30_000, agents, frameworks, actions }
  const { trace } = simulate(scenarioOf(plain))
  const sent = range(trace.count).find((i) => trace.at[i] >= LAUNCH_MS && shownStepOf(trace, i) === step)
  const agent = shuffle(rng, ['a-1', 'a-2', 'b-1', 'b-2'])[0]
  const faults = [
    [{ do: 'crashMaster' }, { do: 'restartMaster' }],
    ['cutLink', 'healLink'].map((name) => ({ do: name, between: [agent, 'master'] })),
    ['crashScheduler', 'restartScheduler'].map((name) => ({ do: name, framework: 'marathon' })),
    ['powerOff', 'restartAgent'].map((name) => ({ do: name, agent })),
  ]
  const [fault, repair] = faults[(seed + step) % faults.length] as object[]
  const faultMs = trace.at[sent] + 1
  actions.push({ ...fault, atMs: faultMs }, { ...repair, atMs: faultMs + nextInt(rng, 1, 100) ** 2 * 10 })
  return { ...plain, untilMs: 180_000 } as ScenarioDocument
}

export const amountOf = (resources: string, name: string): number =>
  Number(new RegExp(`${name}:([\\d.]+)`).exec(resources)?.[1] ?? 0)

type Holding = Pick<Grant, 'framework' | 'agent' | 'resources'> & { readonly sign?: number }
interface AllocatorCall {
  readonly agent: string
  readonly frameworkId: string
  readonly frameworkInfo: { readonly name: string }
  readonly resources: string
  readonly total: string
  readonly used: readonly { readonly frameworkId?: string; readonly agent?: string; readonly resources: string }[]
}

/** Adds up the allocator's grants and the master's calls to it before a record. Returns a function for the shares. */
export function sharesBefore(records: readonly TraceRecord[], ordinal: number) {
  const totals = new Map<string, string>()
  const names = new Map<string, string>()
  const calls = new Map<string, AllocatorCall>()
  let holdings: Holding[] = []
  const hold = (frameworkId: string, agent: string, resources: string, sign = 1): void => {
    const framework = names.get(frameworkId)
    if (framework && totals.has(agent)) holdings.push({ framework, agent, resources, sign })
  }
  for (const record of records.slice(0, ordinal)) {
    if (record.type === 'allocation') holdings.push(...record.grants)
    if (record.type === 'action' && record.do === 'crashMaster') {
      totals.clear()
      names.clear()
      holdings = []
    }
    if (record.type === 'sent' && record.to === 'allocator') calls.set(record.id, record.body as AllocatorCall)
    const call = record.type === 'delivered' ? calls.get(record.id) : undefined
    if (record.type !== 'delivered' || !call) continue
    if (record.name === 'addSlave' || record.name === 'updateSlave') totals.set(call.agent, call.total)
    if (record.name === 'addFramework') names.set(call.frameworkId, call.frameworkInfo.name)
    if (record.name === 'addSlave' || record.name === 'addFramework')
      for (const part of call.used) hold(part.frameworkId ?? call.frameworkId, part.agent ?? call.agent, part.resources)
    if (record.name === 'recoverResources') hold(call.frameworkId, call.agent, call.resources, -1)
    if (record.name === 'removeSlave') {
      totals.delete(call.agent)
      holdings = holdings.filter(({ agent }) => agent !== call.agent)
    }
  }
  return (framework: string, granted: readonly Holding[]): number => {
    const own = [...holdings, ...granted].filter((one) => one.framework === framework)
    const shareOf = (name: string): number =>
      own.reduce((sum, { resources, sign = 1 }) => sum + sign * amountOf(resources, name), 0) /
      [...totals.values()].reduce((sum, total) => sum + amountOf(total, name), 0)
    return Math.max(shareOf('cpus'), shareOf('mem'))
  }
}
