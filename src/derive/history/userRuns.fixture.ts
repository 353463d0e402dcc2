/**
 * Seeded runs as users make them: two or three apps on a few agents, then two to four changes and faults, some of which
 * are repaired. Some runs have a pod, or a second framework.
 */
import { makeRng, nextInt, type RngState } from '#base/rng.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'

export const pick = <T>(rng: RngState, items: readonly T[]): T => items[nextInt(rng, 0, items.length - 1)] as T
export const chance = (rng: RngState, percent: number): boolean => nextInt(rng, 1, 100) <= percent

const framework = 'marathon'
const CHECK = { path: '/', gracePeriodSeconds: 20, intervalSeconds: 5, maxConsecutiveFailures: 2 }

export function randomApp(rng: RngState, id: string): Record<string, unknown> {
  const protocol = pick(rng, [null, null, 'MESOS_HTTP', 'HTTP'])
  return {
    id,
    cmd: chance(rng, 7) ? 'sleep 3; exit 1' : 'sleep 100000',
    cpus: pick(rng, [0.5, 0.5, 1, 1, 1.5, 2]),
    mem: pick(rng, [128, 512, 1024]),
    instances: nextInt(rng, 1, 4),
    portDefinitions: [{ port: 0, name: 'http' }],
    ...(protocol === null ? {} : { healthChecks: [{ protocol, ...CHECK }] }),
    ...(chance(rng, 10)
      ? { readinessChecks: [{ name: 'ready', portName: 'http', intervalSeconds: 5, timeoutSeconds: 2 }] }
      : {}),
    ...(chance(rng, 20) ? { constraints: [['hostname', 'UNIQUE']] } : {}),
    ...(chance(rng, 15) ? { unreachableStrategy: { inactiveAfterSeconds: 30, expungeAfterSeconds: 600 } } : {}),
    ...(chance(rng, 20) ? { env: { MESOSCOPE_HEALTHY_AFTER: '8', MESOSCOPE_SHUTDOWN: '2' } } : {}),
  }
}

function submitPod(rng: RngState, atMs: number): Action {
  const container = (name: string, shell: string) => ({
    name,
    resources: { cpus: 0.25, mem: 64 },
    exec: { command: { shell } },
  })
  const containers = [
    container('main', 'sleep 100000'),
    container('side', pick(rng, ['sleep 100000', 'sleep 5', 'sleep 40; exit 1'])),
  ]
  const body = { id: '/pair', scaling: { kind: 'fixed', instances: nextInt(rng, 1, 2) }, containers }
  return { atMs, do: 'request', framework, method: 'POST', path: '/v2/pods', body }
}

interface Draw {
  readonly rng: RngState
  readonly atMs: number
  /** Time of the repair or the rollback, if there is one. */
  readonly laterMs: number
  readonly app: string
  readonly agent: string
}

function update({ atMs, app }: Draw, change: object): Action {
  return { atMs, do: 'updateApp', framework, app: { id: app, ...change }, force: true }
}

function rollBack({ laterMs, app }: Draw): Action {
  return { atMs: laterMs, do: 'cancelDeployment', framework, app }
}

function cut({ atMs, laterMs }: Draw, component: string): readonly Action[] {
  const between = [component, 'master'] as const
  return [
    { atMs, do: 'cutLink', between },
    { atMs: laterMs, do: 'healLink', between },
  ]
}

/** A change or a fault, and what undoes it. */
export const CHANGES: readonly ((draw: Draw) => readonly Action[])[] = [
  ({ rng, atMs, app }) => [
    { atMs, do: 'scaleApp', framework, app, instances: nextInt(rng, 0, 6), force: chance(rng, 70) },
  ],
  ({ rng, atMs, app }) => [{ atMs, do: 'scaleApp', framework, app, instances: nextInt(rng, 1, 5), force: true }],
  (draw) => [update(draw, pick(draw.rng, [{ mem: 256 }, { cmd: 'sleep 200000' }, { cpus: 3 }]))],
  (draw) => [update(draw, { env: { MESOSCOPE_HEALTHY_AFTER: 'never' } }), rollBack(draw)],
  (draw) => [
    update(draw, { env: pick(draw.rng, [{ MESOSCOPE_EXIT: '1' }, { MESOSCOPE_MEMORY: 'leak' }]) }),
    rollBack(draw),
  ],
  ({ rng, atMs, app }) => [{ atMs, do: pick(rng, ['restartApp', 'destroyApp'] as const), framework, app }],
  ({ atMs, app }) => [{ atMs, do: 'request', framework, method: 'DELETE', path: `/v2/apps${app}/tasks` }],
  ({ atMs, laterMs, agent }) => [
    { atMs, do: 'drainAgent', agent },
    { atMs: laterMs, do: 'reactivateAgent', agent },
  ],
  (draw) => cut(draw, draw.agent),
  (draw) => cut(draw, draw.agent),
  (draw) => cut(draw, framework),
  ({ rng, atMs, laterMs, agent }) => {
    const [from, to] = chance(rng, 50)
      ? [pick(rng, [agent, framework]), 'master']
      : ['master', pick(rng, [agent, framework])]
    return [
      { atMs, do: 'cutOneWay', from, to },
      { atMs: laterMs, do: 'healLink', between: [from, to] },
    ]
  },
  ({ rng, atMs, laterMs, agent }) => [
    { atMs, do: pick(rng, ['crashAgent', 'crashAgent', 'powerOff', 'unregisterAgent'] as const), agent },
    { atMs: laterMs, do: 'restartAgent', agent, rebooted: chance(rng, 30) },
  ],
  ({ atMs, laterMs }) => [
    { atMs, do: 'crashScheduler', framework },
    { atMs: laterMs, do: 'restartScheduler', framework },
  ],
  ({ atMs, laterMs }) => [
    { atMs, do: 'crashMaster' },
    { atMs: laterMs, do: 'restartMaster' },
  ],
]

function secondFramework(rng: RngState): ScenarioDocument['frameworks'][number] {
  const runMs = pick(rng, [20_000, 60_000, 10_000_000])
  const job = { id: 'job', count: nextInt(rng, 2, 8), cpus: 1, mem: 256, runMs, atMs: nextInt(rng, 0, 40) * 1000 }
  return { id: 'batch', kind: 'batch', tasks: [job] }
}

export function userRun(seed: number): { readonly document: ScenarioDocument; readonly scenario: Scenario } {
  const rng = makeRng(seed, 'user run')
  const agents = Array.from({ length: nextInt(rng, 2, 4) }, (_, k) => `agent-${k + 1}`)
  const apps = ['/shop', '/cache', '/backend/api'].slice(0, nextInt(rng, 2, 3))
  const actions = apps.map((id, k): Action => ({
    atMs: 5000 * (k + 1),
    do: 'submitApp',
    framework,
    app: randomApp(rng, id),
  }))
  if (chance(rng, 15)) actions.push(submitPod(rng, 20_000))
  let atMs = 20_000
  for (let left = nextInt(rng, 2, 4); left > 0; left -= 1) {
    atMs += nextInt(rng, 5, 60) * 1000
    const laterMs = atMs + pick(rng, [10, 30, 60, 100, 140]) * 1000
    const [change, ...repair] = pick(
      rng,
      CHANGES,
    )({ rng, atMs, laterMs, app: pick(rng, apps), agent: pick(rng, agents) })
    actions.push(change as Action, ...(chance(rng, 65) ? repair : []))
  }
  const document: ScenarioDocument = {
    version: 1,
    seed,
    agents: agents.map((id) => ({ id, resources: 'cpus:4;mem:4096;disk:10000;ports:[31000-32000]' })),
    frameworks: [{ id: framework, kind: 'marathon' }, ...(chance(rng, 30) ? [secondFramework(rng)] : [])],
    actions: actions.toSorted((a, b) => a.atMs - b.atMs),
    untilMs: Math.max(atMs + 100_000, ...actions.map((action) => action.atMs + 40_000)),
  }
  const scenario = parseScenario(document)
  if (!scenario.ok) throw new Error(`seed ${seed}: ${JSON.stringify(scenario.error)}`)
  return { document, scenario: scenario.value }
}
