/** Scenarios for the tests of the timeline. */
import type { ScenarioDocument } from '#model/scenario/document.ts'

type Actions = NonNullable<ScenarioDocument['actions']>

export function submit(atMs: number, app: object): Actions[number] {
  return { atMs, do: 'submitApp', framework: 'marathon', app: { cmd: 'sleep 100000', cpus: 1, mem: 512, ...app } }
}

export function threeAgents(untilMs: number, actions: Actions): ScenarioDocument {
  const agents = [1, 2, 3].map((n) => ({ id: `agent-${n}`, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }))
  return { version: 1, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }], actions, untilMs }
}

const CHECK = {
  protocol: 'MESOS_HTTP',
  portIndex: 0,
  path: '/',
  gracePeriodSeconds: 20,
  intervalSeconds: 5,
  maxConsecutiveFailures: 2,
}

export const FAILED_UPGRADE = threeAgents(180_000, [
  submit(5000, { id: '/shop', instances: 3, healthChecks: [CHECK], portDefinitions: [{ port: 0 }] }),
  {
    atMs: 30_000,
    do: 'updateApp',
    framework: 'marathon',
    app: { id: '/shop', env: { MESOSCOPE_HEALTHY_AFTER: 'never' } },
  },
  { atMs: 120_000, do: 'cancelDeployment', framework: 'marathon', app: '/shop' },
])

export const CUT_OFF = threeAgents(240_000, [
  submit(5000, { id: '/shop', instances: 3, constraints: [['hostname', 'UNIQUE']] }),
  submit(10_000, { id: '/cache', instances: 2, cpus: 1.5 }),
  { atMs: 30_000, do: 'cutLink', between: ['agent-1', 'master'] },
  { atMs: 170_000, do: 'healLink', between: ['agent-1', 'master'] },
])
