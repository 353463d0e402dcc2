/** Submissions that succeed, and a scale-up after each. */
import { gameProcess } from '#content/scenarios/bcs.ts'
import { act, cluster } from '#narration/chapters/chapters.fixture.ts'

export const SUBMIT_MS = 10_000
const SCALE_MS = 50_000

const CHECKS = {
  none: [],
  command: [{ protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 5, delaySeconds: 0 }],
  delayed: [{ protocol: 'MESOS_HTTP', portIndex: 0, intervalSeconds: 5, delaySeconds: 15 }],
  marathon: [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 5 }],
}

export interface Submission {
  readonly kind: 'plain' | 'docker' | 'fetch' | 'pod' | 'group' | 'process'
  readonly check?: keyof typeof CHECKS
  readonly instances: number
  readonly hosts: number
  /** Whether each host gets at most one instance. */
  readonly isSpread?: boolean
  /** The instances that the scale-up adds. */
  readonly added?: number
  readonly seed?: number
}

function requestOf({ kind, check = 'none', instances, isSpread }: Submission) {
  const resources = { cpus: isSpread ? 5 : 0.1, mem: 64 }
  const plain = { id: '/api', cmd: 'serve', ...resources, instances, healthChecks: CHECKS[check] }
  const docker = { ...plain, container: { type: 'DOCKER', docker: { image: 'nginx:1.26' } } }
  const fetch = { ...docker, fetch: [{ uri: 'https://files.example/api.tgz' }] }
  if (kind === 'group') {
    const apps = [
      { ...docker, id: 'db', instances: 1 },
      { ...docker, id: 'api', dependencies: ['/shop/db'] },
    ]
    return act(SUBMIT_MS, 'submitGroup', { group: { id: '/shop', apps } })
  }
  if (kind === 'pod') {
    const half = { ...resources, cpus: resources.cpus / 2 }
    const containers = ['nginx', 'envoy'].map((name) => ({
      name,
      resources: half,
      image: { kind: 'DOCKER', id: name },
    }))
    const body = { id: '/api', containers, scaling: { kind: 'fixed', instances } }
    return act(SUBMIT_MS, 'request', { method: 'POST', path: '/v2/pods', body })
  }
  if (kind === 'process') {
    const limits = { cpu: String(resources.cpus), memory: '64' }
    const game = gameProcess({ process: { resources: { limits } }, simulate: { cached: false } })
    const process = { ...game, spec: { ...game.spec, instance: instances } }
    return act(SUBMIT_MS, 'submitProcess', { framework: 'bcs', process })
  }
  return act(SUBMIT_MS, 'submitApp', { app: { plain, docker, fetch }[kind] })
}

export function submissionRun(submission: Submission) {
  const { kind, instances, hosts, added, seed = 1 } = submission
  const scale = added ? [act(SCALE_MS, 'scaleApp', { app: '/api', instances: instances + added })] : []
  return {
    ...cluster([requestOf(submission), ...scale], 90_000),
    ...(kind === 'process' && { frameworks: [{ id: 'bcs', kind: 'bcs' }] }),
    agents: [{ id: 'agent', count: hosts, resources: 'cpus:8;mem:8192;disk:20000;ports:[31000-32000]' }],
    seed,
  }
}
