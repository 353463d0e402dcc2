/** The simulator's status messages, written as Marathon logs them, have the cause that `explain` names. */
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { explain } from '#facts/why/explain.ts'
import { LAUNCH_STEPS } from '#model/launchFailures.ts'
import { expect, it } from 'vitest'
import { marathon, report, status, T } from './logs.fixture.ts'

/** The cause in a log for each kind of failure. A command that exits with 0 is no trouble in a log. */
const CAUSES = {
  pull: 'image-pull-failed',
  fetch: 'fetch-failed',
  start: 'container-start-failed',
  register: 'executor-timeout',
  exit: 'command-failed',
  memory: 'out-of-memory',
  health: 'health-check-failed',
  overdue: 'staging-timeout',
  lost: 'agent-lost',
  finished: null,
}

const AGENT = { id: 'a', resources: 'cpus:4;mem:4096;disk:10000' }
const image = (type) => ({ container: { type, docker: { image: 'example/web' } } })
const fetch = [{ uri: 'https://example.com/web.tgz' }]

function readBack({ app, actions = [], agent = {}, flags = {} }) {
  const web = submit(2000, { id: '/web', cpus: 1, mem: 256, fetch, backoffSeconds: 600, ...app })
  const frameworks = [{ id: 'marathon', kind: 'marathon', role: '*', flags }]
  const document = cluster([{ ...AGENT, ...agent }], [web, ...actions], { untilMs: 110_000, frameworks })
  const { kind, state, message } = explain(momentOf(document, 110_000), { app: '/web' }).failures
  // For a kill, the reason is in a line of its own.
  const before = {
    health: `Forwarding status update ${status('RUNNING').replace(' of ', ' in health state unhealthy of ')}`,
    overdue: marathon(`Should kill: task [${T}] was staged 20s ago and has not yet started`),
  }
  const lines = [`Launching task ${T} of framework F1`, before[kind] ?? '']
  const found = report([
    ...lines,
    marathon(`Received status update for task ${T}: ${state} (${message}, healthy: false)`),
  ])
  expect(found.cause, message).toBe(CAUSES[kind])
  return kind
}

it.each(LAUNCH_STEPS.flatMap((step) => ['DOCKER', 'MESOS'].map((type) => [step, type])))('%s in %s', (step, type) => {
  expect(readBack({ app: image(type), actions: [{ atMs: 0, do: 'failLaunches', step }] })).toBe(step)
})

const check = { protocol: 'COMMAND', command: { value: './check' }, gracePeriodSeconds: 5, intervalSeconds: 5 }
const slow = (key) => ({ [key]: 90_000 })

it.each([
  ['register', 'a slow pull in Docker', { app: image('DOCKER'), agent: slow('imagePullMs') }],
  ['register', 'a slow pull in Mesos', { app: image('MESOS'), agent: slow('imagePullMs') }],
  ['register', 'a slow download', { agent: slow('fetchMs') }],
  ['register', 'a slow start in Docker', { app: image('DOCKER'), agent: slow('containerLaunchMs') }],
  ['register', 'a slow start in Mesos', { agent: slow('containerLaunchMs') }],
  ['health', 'a check', { app: { env: { MESOSCOPE_HEALTHY_AFTER: 'never' }, healthChecks: [check] } }],
  [
    'overdue',
    'a launch',
    { agent: slow('fetchMs'), flags: { taskLaunchTimeoutMs: 20_000, taskLaunchConfirmTimeoutMs: 20_000 } },
  ],
  ['lost', 'an agent that is gone', { actions: [{ atMs: 20_000, do: 'markAgentGone', agent: 'a' }] }],
  ['finished', 'a short command', { app: { cmd: 'sleep 1', backoffSeconds: 1 } }],
])('%s: %s', (kind, _, given) => expect(readBack(given)).toBe(kind))
