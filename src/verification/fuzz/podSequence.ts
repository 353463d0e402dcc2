/** Generates the fuzzer's actions for a Marathon pod: submit it, kill an instance, change it, delete it. */
import { nextInt, type RngState } from '#base/rng.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { chance, pick } from './cluster.ts'
import { step, type Step } from './sequence.ts'

/** Repeated entries are picked more often. */
const COMMANDS = ['sleep 600', 'sleep 600', 'sleep 600', 'sleep 2', 'sleep 3; exit 1']
const CHECK = { exec: { command: { shell: 'true' } }, intervalSeconds: 2, timeoutSeconds: 1, delaySeconds: 1 }

/** Slow or failing launches. The `MESOSCOPE_` variables tell the simulator how a task misbehaves. */
const LAUNCHES = [
  { environment: { MESOSCOPE_PULL: 'fail' }, image: { kind: 'DOCKER', id: 'nginx' } },
  { environment: { MESOSCOPE_FETCH: 'fail' }, artifacts: [{ uri: 'https://files.example/app.tgz' }] },
  { image: { kind: 'DOCKER', id: 'redis' }, artifacts: [{ uri: 'https://files.example/app.tgz' }] },
  { environment: { MESOSCOPE_START: 'fail' } },
  { environment: { MESOSCOPE_REGISTER: 'fail' } },
  { environment: { MESOSCOPE_EXIT: '127' } },
  { environment: { MESOSCOPE_MEMORY: '900' } },
]
const VOLUME = { name: 'data', persistent: { size: 10 } }

function randomPod(rng: RngState, isResident: boolean) {
  const containers = ['main', 'sidecar', 'init'].slice(0, nextInt(rng, 1, 3)).map((name) => ({
    name,
    resources: { cpus: 0.1, mem: 32 },
    exec: { command: { shell: pick(rng, COMMANDS) } },
    ...(chance(rng, 30) ? { endpoints: [{ name, hostPort: 0 }] } : {}),
    ...(chance(rng, 30) ? { healthCheck: CHECK } : {}),
    ...(chance(rng, 25) ? pick(rng, LAUNCHES) : {}),
    ...(isResident ? { volumeMounts: [{ name: VOLUME.name, mountPath: 'data' }] } : {}),
  }))
  const volumes = isResident ? [VOLUME] : []
  const cgroups = chance(rng, 25) ? { legacySharedCgroups: true } : {}
  return { id: '/pod', containers, volumes, ...cgroups, scaling: { kind: 'fixed', instances: nextInt(rng, 1, 2) } }
}

/** The pair of numbers in each `step` is the range of its random delay, in ms. */
export function podSteps(rng: RngState, framework: string, document: ScenarioDocument): readonly Step[] {
  const request = (method: string, path: string, body: object = {}) =>
    step(rng, [2000, 6000], 'request', { framework, method, path, body, query: { force: 'true' } })
  const killUnknown = { framework, method: 'DELETE', path: '/v2/pods/pod::instances', list: ['pod.instance-unknown'] }
  const hasRole = document.frameworks.some((one) => one.id === framework && one.role !== '*')
  const isResident = hasRole && chance(rng, 70) // A persistent volume needs a reservation, and so a role.
  return [
    request('POST', '/v2/pods', randomPod(rng, isResident)),
    ...(chance(rng, 30) ? [step(rng, [500, 2000], 'request', killUnknown)] : []),
    chance(rng, 50)
      ? step(rng, [2000, 6000], 'killTask', { framework, task: '/pod' })
      : request('DELETE', '/v2/pods/pod::instances/unknown'),
    chance(rng, 50)
      ? request('PUT', '/v2/pods/pod', randomPod(rng, isResident))
      : step(rng, [2000, 6000], 'scaleApp', { framework, app: '/pod', force: true }),
    ...(chance(rng, 70) ? [request('DELETE', '/v2/pods/pod')] : []),
  ]
}
