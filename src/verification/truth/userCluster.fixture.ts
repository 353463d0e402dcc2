/** The start of a generated run: a few agents, and the workloads that a user submits before anything breaks. */
import { range } from 'd3'
import { nextInt, type RngState } from '#base/rng.ts'
import { chance, pick } from '../fuzz/cluster.ts'

const framework = 'marathon'
export const RESOURCES = 'cpus:4;mem:4096;disk:10000;ports:[31000-32000]'
const CHECKS = [
  { gracePeriodSeconds: 20, intervalSeconds: 5, maxConsecutiveFailures: 2 },
  { gracePeriodSeconds: 10, intervalSeconds: 3, timeoutSeconds: 1, delaySeconds: 1 },
]
const READINESS = { name: 'ready', portName: 'http', intervalSeconds: 5, timeoutSeconds: 2 }

export function randomApp(rng: RngState, id: string) {
  const protocol = pick(rng, ['MESOS_HTTP', 'MESOS_HTTP', 'HTTP', 'TCP'])
  return {
    id,
    cmd: chance(rng, 7) ? 'sleep 3; exit 1' : 'serve',
    cpus: pick(rng, [0.5, 0.5, 1, 1, 1.5, 2]),
    mem: pick(rng, [128, 512, 1024]),
    instances: nextInt(rng, 1, 4),
    portDefinitions: [{ port: 0, name: 'http' }],
    ...(chance(rng, 45) && { healthChecks: [{ protocol, ...pick(rng, CHECKS) }] }),
    ...(chance(rng, 10) && { readinessChecks: [READINESS] }),
    ...(chance(rng, 15) && { container: { type: 'DOCKER', docker: { image: 'redis' } } }),
    ...(chance(rng, 20) && { constraints: [['hostname', 'UNIQUE']] }),
    ...(chance(rng, 15) && { unreachableStrategy: { inactiveAfterSeconds: 30, expungeAfterSeconds: 600 } }),
    ...(chance(rng, 20) && { env: { MESOSCOPE_HEALTHY_AFTER: '8', MESOSCOPE_SHUTDOWN: '2' } }),
  }
}

function container(name: string, shell: string) {
  return { name, resources: { cpus: 0.25, mem: 64 }, exec: { command: { shell } } }
}

export function randomPod(rng: RngState) {
  const check = chance(rng, 40) && {
    environment: { MESOSCOPE_HEALTHY_AFTER: String(nextInt(rng, 0, 6)) },
    healthCheck: { ...CHECKS[1], exec: { command: { shell: 'true' } } },
  }
  const side = container('side', pick(rng, ['serve', 'serve', 'sleep 5', 'sleep 40; exit 1']))
  const containers = [{ ...container('main', 'serve'), ...check }, side]
  return { id: '/pair', scaling: { kind: 'fixed', instances: nextInt(rng, 1, 3) }, containers }
}

export const submitProcess = (name: string, instance: number, spec = {}) => ({
  do: 'submitProcess',
  framework: 'bcs',
  process: {
    kind: 'process',
    metadata: { name },
    restartPolicy: { policy: 'Always', interval: 5 },
    spec: {
      instance,
      procName: name,
      startCmd: './start.sh',
      stopCmd: './stop.sh',
      pidFile: `/run/${name}.pid`,
      resources: { limits: { cpu: 1, memory: 128 } },
      ...spec,
    },
  },
})

/** The names are those that the fuzzer's actions aim at (`fuzz/actions.ts`). */
const SUBMISSIONS = {
  marathon: (rng: RngState) => [
    ...['/web', '/db', '/shop/cart']
      .slice(0, nextInt(rng, 2, 3))
      .map((id) => ({ do: 'submitApp', framework, app: randomApp(rng, id) })),
    ...(chance(rng, 30) ? [{ do: 'request', framework, method: 'POST', path: '/v2/pods', body: randomPod(rng) }] : []),
  ],
  bcs: (rng: RngState) => {
    const check = { type: 'COMMAND', intervalSeconds: 4, timeoutSeconds: 1, consecutiveFailures: 3 }
    const healthChecks = chance(rng, 50) ? [{ ...check, command: { value: 'true' } }] : []
    return [submitProcess('proc-0', nextInt(rng, 2, 3)), submitProcess('proc-1', nextInt(rng, 1, 2), { healthChecks })]
  },
}

function batchFramework(rng: RngState, id: string) {
  const runMs = pick(rng, [20_000, 60_000, 10_000_000])
  const job = { id, count: nextInt(rng, 2, 8), cpus: 1, mem: 256, runMs, atMs: nextInt(rng, 0, 40) * 1000 }
  return { id, kind: 'batch', role: id, tasks: [job], failoverTimeoutMs: 30_000 }
}

/** BCS keeps all offers, so it starts without other frameworks. */
export function userCluster(rng: RngState, scheduler: keyof typeof SUBMISSIONS) {
  const roles = scheduler === 'bcs' ? [] : ['prod', 'dev'].slice(0, pick(rng, [0, 0, 0, 0, 0, 0, 1, 2]))
  return {
    version: 1,
    master: chance(rng, 60) ? { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: nextInt(rng, 2, 3) } : {},
    agents: range(nextInt(rng, 2, 4)).map((k) => ({
      id: `agent-${k + 1}`,
      resources: RESOURCES,
      attributes: { rack: k < 2 ? 'a' : 'b' },
    })),
    frameworks: [{ id: scheduler, kind: scheduler }, ...roles.map((role) => batchFramework(rng, role))],
    actions: SUBMISSIONS[scheduler](rng).map((action, k) => ({ atMs: 5000 * (k + 1), ...action })),
  }
}
