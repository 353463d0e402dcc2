// @module-tag long
/** Above 100 instances, a scheduler logs the changes of its list. The answers must count every instance. */
import { act, cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { explain } from '#facts/why/explain.ts'
import { describe, expect, it } from 'vitest'

const unreachableStrategy = { inactiveAfterSeconds: 300, expungeAfterSeconds: 600 }
const host = (id, mem) => ({ id, resources: `cpus:16;mem:${mem};disk:9000;ports:[31000-32000]` })
const onHost = (atMs, name, agent = 'host') => ({ atMs, do: name, agent })
const container = (name) => ({ name, resources: { cpus: 0.01, mem: 34 }, exec: { command: { shell: 'serve' } } })
const pod = {
  id: '/web',
  scaling: { kind: 'fixed', instances: 110 },
  scheduling: { unreachableStrategy },
  containers: [container('main'), container('side')],
}
/** An instance takes 100 MB. */
const SUBMISSIONS = {
  'an app': submit(3000, { id: '/web', cpus: 0.01, mem: 100, instances: 110, unreachableStrategy }),
  'a pod': act(3000, 'request', { method: 'POST', path: '/v2/pods', body: pod }),
}

function explainerOf(actions, keys = {}, app = '/web') {
  const { trace, scenario } = read({
    ...cluster(actions, 70_000),
    agents: [host('host', 20_000)],
    master: { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 4 },
    ...keys,
  })
  return (at: number) => explain({ trace, scenario, ordinal: trace.ordinalAt(at), at }, { app })
}

describe.each(Object.entries(SUBMISSIONS))('the answer for %s', (_, submission) => {
  it('counts all instances that died with their host, before and after the master notices', () => {
    const explainAt = explainerOf([submission, onHost(40_000, 'powerOff')])
    expect(explainAt(45_000).instances).toEqual({ wanted: 110, serving: 0, running: 0 })
    expect(explainAt(45_000).facts).toMatchObject({ how: 'poweredOff', count: 110 })
    expect(explainAt(69_000).facts).toMatchObject({ how: 'strategy', count: 110 })
  })

  it('names an unreachable agent that has only the newest instances', () => {
    const actions = [submission, onHost(30_000, 'addAgent', host('late', 2000)), onHost(40_000, 'powerOff', 'late')]
    const { instances, facts } = explainerOf(actions, { agents: [host('host', 10_300)] })(69_000)
    expect(instances).toEqual({ wanted: 110, serving: 103, running: 103 })
    expect(facts).toMatchObject({ how: 'strategy', agent: 'late', count: 7 })
  })

  it('counts all instances whose end only the scheduler missed', () => {
    const loss = { atMs: 39_000, do: 'loseNext', from: 'master', to: 'driver:marathon', name: 'StatusUpdateMessage' }
    const losses = Array.from({ length: 220 }, () => loss)
    const { instances, facts } = explainerOf([submission, ...losses, onHost(40_000, 'drainAgent')])(45_000)
    expect(instances).toEqual({ wanted: 110, serving: 0, running: 0 })
    expect(facts).toMatchObject({ how: 'missed', count: 110 })
  })
})

it('counts all instances that must stop behind a cut link', () => {
  const cut = { atMs: 40_000, do: 'cutLink', between: ['master', 'host'] }
  const explainAt = explainerOf([SUBMISSIONS['an app'], cut, act(41_000, 'scaleApp', { app: '/web', instances: 0 })])
  expect(explainAt(58_000).facts).toMatchObject({ check: 'cutOff', count: 110 })
})

it('counts all instances that BCS does not reschedule', () => {
  const commands = { procName: 'game', startCmd: './start.sh', stopCmd: './stop.sh', pidFile: '/run/game.pid' }
  const spec = { instance: 110, ...commands, resources: { limits: { cpu: 0.05, memory: 16 } } }
  const process = { kind: 'process', metadata: { name: 'game' }, restartPolicy: { policy: 'Never' }, spec }
  const agents = [{ ...host('host', 20_000), count: 10 }]
  const faults = Array.from({ length: 10 }, (_, k) => onHost(40_000, 'powerOff', `host-${k + 1}`))
  const actions = [{ atMs: 3000, do: 'submitProcess', framework: 'bcs', process }, ...faults]
  const explainAt = explainerOf(actions, { agents, frameworks: [{ id: 'bcs', kind: 'bcs' }] }, 'game')
  expect(explainAt(45_000).facts).toMatchObject({ how: 'poweredOff', count: 110 })
  expect(explainAt(69_000)).toMatchObject({ why: 'NotRescheduled', facts: { count: 110 } })
})
