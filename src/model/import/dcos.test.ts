import { describe, expect, it } from 'vitest'
import { nextAgent } from '#narration/cluster/nextAgent.ts'
import { cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { BCS_CLUSTER, DCOS_CLUSTER, DCOS_FLAGS, dcosClusterOf } from './dcos.ts'

const AGENT = { id: 'a', resources: 'cpus:4;mem:4096' }
const onDcos = (actions, untilMs, agent = AGENT) => read({ ...dcosClusterOf([agent]), actions, untilMs })
const onMesos = (actions, untilMs) => read({ ...cluster(actions, untilMs), agents: [AGENT] })
const titles = ({ chapters }) => chapters.map(({ title }) => title.replaceAll('\u00a0', ' ')).join('\n')
const taskCount = ({ trace }) => [...trace.series.keys()].filter((name) => name.startsWith('task/')).length

describe('DC/OS', () => {
  it('notices a dead host after five minutes', () => {
    expect(titles(onDcos([{ atMs: 30_000, do: 'powerOff', agent: 'a' }], 400_000))).toContain(
      'After 300.8 s the master marks a unreachable',
    )
  })

  it('lets a pull of 90 s finish', () => {
    const app = submit(2000, { id: '/web', container: { type: 'DOCKER', docker: { image: 'big' } } })
    const run = onDcos([app], 120_000, { ...AGENT, imagePullMs: 90_000 })
    expect([run.of('/web').at(-1).outcome, taskCount(run)]).toEqual(['running', 1])
  })

  it.each([
    ['20 s on DC/OS', onDcos, {}, false],
    ['5 s on Mesos', onMesos, {}, true],
    ['its own grace period', onDcos, { taskKillGracePeriodSeconds: 3 }, true],
  ])('gives a Docker container that needs 12 s to stop %s', (_, run, policy, isKilled) => {
    const app = {
      id: '/web',
      container: { type: 'DOCKER', docker: { image: 'nginx' } },
      env: { MESOSCOPE_SHUTDOWN: '12' },
      ...policy,
    }
    const { trace } = run(
      [submit(2000, app), { atMs: 20_000, do: 'destroyApp', framework: 'marathon', app: '/web' }],
      60_000,
    )
    const names = new Set(Array.from({ length: trace.count }, (_record, i) => trace.nameAt(i)))
    expect([names.has('SIGTERM'), names.has('SIGKILL')]).toEqual([true, isKilled])
  })

  it('gives its flags to an added agent, and not to BCS', () => {
    expect(nextAgent({ scenario: scenarioOf(DCOS_CLUSTER), at: 0 }).flags).toEqual(DCOS_FLAGS.agent)
    expect([BCS_CLUSTER.master, BCS_CLUSTER.agents[0].flags]).toEqual([undefined, undefined])
  })
})

describe('an agent that restarts with other resources', () => {
  const restart = (fault, resources) => [
    submit(2000, { id: '/web', cpus: 3, instances: 2 }),
    { atMs: 20_000, do: fault, agent: 'a' },
    { atMs: 25_000, do: 'restartAgent', agent: 'a', resources },
  ]

  it.each([
    ['crashAgent', 2],
    ['powerOff', 3],
  ])('keeps its id on DC/OS after %s if it has more', (fault, tasks) => {
    const run = onDcos(restart(fault, 'cpus:8;mem:4096'), 90_000)
    expect(titles(run)).not.toMatch(/new agent|No effect/)
    expect([run.of('/web').at(-1).outcome, taskCount(run)]).toEqual(['running', tasks])
  })

  it('is refused on DC/OS if it has less of one, and on Mesos if it has more', () => {
    expect(titles(onDcos(restart('crashAgent', 'cpus:8;mem:2048'), 30_000))).toContain('a would not start')
    expect(titles(onMesos(restart('crashAgent', 'cpus:8;mem:4096'), 30_000))).toContain('a would not start')
  })

  it('has the default ports after a reboot', () => {
    expect(onMesos(restart('powerOff', 'cpus:8;mem:8192'), 60_000).of('/web').at(-1).outcome).toBe('running')
  })
})
