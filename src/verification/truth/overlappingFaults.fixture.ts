/** Runs in which faults and changes of apps, pods and BCS processes overlap. */
import { makeRng, nextInt } from '#base/rng.ts'
import { chance, pick } from '#derive/history/userRuns.fixture.ts'
import { scenarioOf } from '#derive/overview/overview.fixture.ts'

const AGENTS = ['agent-1', 'agent-2', 'agent-3', 'agent-4']

function marathonWork(rng) {
  const framework = 'marathon'
  const check = { protocol: pick(rng, ['HTTP', 'MESOS_HTTP']), intervalSeconds: 3, timeoutSeconds: 1, delaySeconds: 1 }
  const web = { id: '/web', cmd: 'serve', cpus: 1, instances: nextInt(rng, 2, 5), healthChecks: [check] }
  const db = { id: '/db', cmd: 'serve', cpus: pick(rng, [1, 3]), instances: 2, constraints: [['hostname', 'UNIQUE']] }
  const container = (name) => ({ name, resources: { cpus: 0.2, mem: 64 }, exec: { command: { shell: 'serve' } } })
  const pod = { id: '/duo', scaling: { kind: 'fixed', instances: 2 }, containers: ['main', 'side'].map(container) }
  const change = (k: number) => {
    const id = pick(rng, ['/web', '/db'])
    const update = (app) => ({ do: 'updateApp', framework, app: { id, ...app }, force: true })
    return pick(rng, [
      { do: 'scaleApp', framework, app: id, instances: nextInt(rng, 0, 5), force: true },
      update({ env: { VERSION: `${k}` } }),
      update({ cpus: 3.5 }),
      update({ cmd: 'sleep 3; exit 1' }),
      {
        do: 'request',
        framework,
        method: 'PUT',
        path: '/v2/pods/duo?force=true',
        body: { ...pod, labels: { k: `${k}` } },
      },
    ])
  }
  const submissions = [
    ...[web, db].map((app) => ({ do: 'submitApp', framework, app })),
    { do: 'request', framework, method: 'POST', path: '/v2/pods', body: pod },
  ]
  return { framework, submissions, change }
}

function bcsWork(rng) {
  const framework = 'bcs'
  const commands = { procName: 'game', startCmd: './start.sh', stopCmd: './stop.sh', pidFile: '/run/game.pid' }
  const process = {
    kind: 'process',
    metadata: { name: 'game' },
    restartPolicy: { policy: 'Always', interval: 2 },
    spec: { instance: nextInt(rng, 1, 3), ...commands },
  }
  const change = () =>
    pick(rng, [
      { do: 'failTask', task: 'game' },
      { do: 'restartProcess', framework, process: 'game' },
    ])
  return { framework, submissions: [{ do: 'submitProcess', framework, process }], change }
}

function faultAndRepair(rng, framework: string) {
  const agent = pick(rng, AGENTS)
  const pair = (fault: string, repair: string, params = {}) => [fault, repair].map((name) => ({ do: name, ...params }))
  const [powerOff, cut] = [
    pair('powerOff', 'restartAgent', { agent }),
    pair('cutLink', 'healLink', { between: ['master', agent] }),
  ]
  return pick(rng, [
    powerOff,
    powerOff,
    cut,
    cut,
    pair('crashAgent', 'restartAgent', { agent }),
    pair('drainAgent', 'reactivateAgent', { agent }),
    pair('crashMaster', 'restartMaster'),
    pair('crashScheduler', 'restartScheduler', { framework }),
  ])
}

/** Every fourth seed runs BCS. Actions follow each other faster than the master notices a dead host. */
export function runWithOverlappingFaults(seed: number) {
  const rng = makeRng(seed, 'overlap')
  const { framework, submissions, change } = seed % 4 === 0 ? bcsWork(rng) : marathonWork(rng)
  const actions = submissions.map((action, k) => ({ atMs: 6000 + 1000 * k, ...action }))
  for (let [k, atMs] = [0, 25_000]; k < 6; [k, atMs] = [k + 1, atMs + nextInt(rng, 3000, 16_000)]) {
    const [fault, repair] = k > 0 && chance(rng, 35) ? [change(k)] : faultAndRepair(rng, framework)
    actions.push({ atMs, ...fault })
    if (repair && chance(rng, 60)) actions.push({ atMs: atMs + nextInt(rng, 8000, 45_000), ...repair })
  }
  return scenarioOf({
    version: 1,
    seed,
    master: { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 3 },
    agents: [{ id: 'agent', count: AGENTS.length, resources: 'cpus:4;mem:4096;disk:9000;ports:[31000-32000]' }],
    frameworks: [{ id: framework, kind: framework }],
    actions: actions.toSorted((a, b) => a.atMs - b.atMs),
    untilMs: 140_000,
  })
}
