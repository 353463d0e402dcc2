/** For each trouble in a log that can be simulated, a playground in which an app has the same one. */
import { submitApp } from '#content/appActions.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import type { LogCause } from '#features/logs/model/causes.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'

const SUBMIT_MS = 10_001
const FAULT_MS = 20_000

const APP = { id: '/example', cmd: 'sleep infinity', cpus: 1, mem: 256 }
const CRASHES = { cmd: 'sleep 2; exit 1', backoffFactor: 2 }

const APPS: Partial<Record<LogCause, object>> = {
  'image-pull-failed': {
    container: { type: 'DOCKER', docker: { image: 'example:missing' } },
    env: { MESOSCOPE_PULL: 'fail' },
  },
  'fetch-failed': { fetch: [{ uri: 'https://example.com/app.tgz' }], env: { MESOSCOPE_FETCH: 'fail' } },
  'container-start-failed': { env: { MESOSCOPE_START: 'fail' } },
  'executor-timeout': { env: { MESOSCOPE_REGISTER: 'fail' } },
  'out-of-memory': { env: { MESOSCOPE_MEMORY: '900' } },
  'health-check-failed': {
    env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
    healthChecks: [{ protocol: 'COMMAND', command: { value: './check' }, gracePeriodSeconds: 5, intervalSeconds: 5 }],
  },
  'command-failed': CRASHES,
  backoff: CRASHES,
  'constraint-unmet': { constraints: [['rack', 'CLUSTER', 'rack-9']] },
  'port-unavailable': { requirePorts: true, portDefinitions: [{ port: 8080 }] },
  'insufficient-resources': { cpus: 6 },
  'agent-lost': { instances: 3, constraints: [['hostname', 'UNIQUE']] },
}

/** `actionAtMs` is the time of the action that fails. */
export function simulatedFailure(cause: LogCause): { document: ScenarioDocument; actionAtMs: number } | null {
  const app = APPS[cause]
  if (!app) return null
  const faults: Action[] = cause === 'agent-lost' ? [{ atMs: FAULT_MS, do: 'crashAgent', agent: 'agent-1' }] : []
  const actions = [submitApp(SUBMIT_MS, { ...APP, ...app }), ...faults]
  return { document: { ...PLAYGROUND, actions }, actionAtMs: faults.length > 0 ? FAULT_MS : SUBMIT_MS }
}
