// @module-tag long
import { describe, expect, it } from 'vitest'
import { FOREVER, submit, runMarathon } from './marathon.fixture.ts'

const WIDE = { id: 'a1', resources: 'cpus:8;mem:8192;ports:[31000-32000]' }
const LATE = { ...WIDE, id: 'a2', startAtMs: 20_000 }
const WEB = { id: '/web', ...FOREVER }

describe('an unreachable instance', () => {
  it('becomes inactive only when Mesos reports it again, at the next reconciliation', () => {
    const strategy = { inactiveAfterSeconds: 60, expungeAfterSeconds: 3600 }
    const run = runMarathon({
      agents: [WIDE, LATE],
      actions: [
        submit(3000, { ...WEB, unreachableStrategy: strategy }),
        { atMs: 540_000, do: 'cutLink', between: ['a1', 'master'] },
      ],
      untilMs: 1_230_000,
    })
    const changes = run.changes('marathon/instance:web')
    const inactive = changes.find(({ to }) => to === 'UnreachableInactive')
    expect(Math.floor((inactive?.at ?? 0) / 1000)).toBe(1215)
    expect(run.app('/web', 1_230_000)).toMatchObject({ running: 1 })
  })

  it('with the default strategy is reported as inactive and expunged at once', () => {
    const run = runMarathon({
      agents: [{ ...WIDE, resources: 'cpus:1;mem:4096;ports:[31000-32000]' }, LATE],
      actions: [submit(3000, WEB), { atMs: 30_000, do: 'cutLink', between: ['a1', 'master'] }],
      untilMs: 140_000,
    })
    expect(run.events(60_000)).toContain('instance_changed_event UnreachableInactive')
    expect(run.lives('web')[0]).toMatch(/UnreachableInactive Expunged$/)
  })
})

describe('a lost launch', () => {
  it('is not part of reconciliation, and is given up after the confirmation timeout', () => {
    const run = runMarathon({
      agents: [WIDE, LATE],
      actions: [
        { atMs: 3000, do: 'loseNext', from: 'driver:marathon', to: 'master', name: 'ACCEPT' },
        submit(3000, WEB),
      ],
      untilMs: 330_000,
    })
    const named = run.sent('reconcileTasks').map(({ body }) => (body as { statuses: unknown[] }).statuses.length)
    expect(named).toEqual([0])
    const lost = run.changes('marathon/instance:web').filter(({ to }) => to === 'Provisioned')
    expect((run.times('KILL')[0] ?? 0) - (lost[0]?.at ?? 0)).toBeGreaterThan(300_000)
    expect(run.app('/web', 330_000)).toMatchObject({ running: 1 })
  })
})

describe('the limiter of suppress and revive', () => {
  const calls = ['UPDATE_FRAMEWORK', 'REVIVE', 'ACCEPT', 'DECLINE']
  const callsFrom = (from: number, app: object) => {
    const run = runMarathon({ agents: [WIDE], actions: [submit(60_000, app)], untilMs: 80_000 })
    return run.records.flatMap((record) =>
      record.type === 'sent' && record.at >= from && record.to === 'master' && calls.includes(record.name)
        ? [`${Math.floor(record.at / 1000)} ${record.name}`]
        : [],
    )
  }

  it('lets two changes pass after a pause: the role is suppressed in the same second as the launch', () => {
    expect(callsFrom(60_000, WEB)).toEqual(['60 UPDATE_FRAMEWORK', '61 ACCEPT', '61 UPDATE_FRAMEWORK'])
  })

  it('counts every change of an instance in Marathon’s last release, so that another app waits longer', () => {
    const launched = (asImplemented: boolean) => {
      const actions = [submit(60_000, WEB), submit(66_000, { ...WEB, id: '/next' })]
      const run = runMarathon({ agents: [WIDE], asImplemented, actions, untilMs: 80_000 })
      const provisioned = run.changes('marathon/instance:next').find(({ to }) => to === 'Provisioned')
      return (provisioned?.at ?? 0) - 66_000
    }
    expect(launched(true)).toBeGreaterThan(launched(false))
  })

  it('takes a REVIVE as the second change if two instances are needed', () => {
    const runMarathon = callsFrom(60_000, { ...WEB, instances: 2 })
    expect(runMarathon.slice(0, 2)).toEqual(['60 UPDATE_FRAMEWORK', '60 REVIVE'])
    expect(runMarathon.filter((call) => call.endsWith('UPDATE_FRAMEWORK'))).toEqual([
      '60 UPDATE_FRAMEWORK',
      '65 UPDATE_FRAMEWORK',
    ])
  })
})

describe('launch tokens', () => {
  it('returned after a refresh raise the number above the flag', () => {
    const image = { type: 'DOCKER', docker: { image: 'example/large' } }
    const run = runMarathon({
      agents: [{ id: 'a1', resources: 'cpus:16;mem:16384;ports:[31000-32000]', imagePullMs: 40_000 }],
      flags: { launchTokens: 2 },
      actions: [
        submit(2000, { id: '/slow', cpus: 1, mem: 128, instances: 2, container: image }),
        submit(50_000, { id: '/many', ...FOREVER, instances: 5 }),
      ],
      untilMs: 58_000,
    })
    const launched = run.changes('marathon/instance:many').filter(({ to }) => to === 'Provisioned')
    const [first = 0] = launched.map(({ at }) => at)
    expect(launched.map(({ at }) => Math.round((at - first) / 1000))).toEqual([0, 0, 0, 0, 1])
  })
})

describe('an agent without a region', () => {
  it('counts as local to a master that has one', () => {
    const run = runMarathon({
      master: { domain: { region: 'eu', zone: 'a' } },
      actions: [submit(3000, WEB)],
      untilMs: 30_000,
    })
    expect(run.app('/web', 30_000)).toMatchObject({ running: 1 })
  })
})

describe('GROUP_BY in Marathon’s last release', () => {
  const agents = ['r1', 'r2'].map((rack) => ({ ...WIDE, id: rack, attributes: { rack } }))
  const running = (asImplemented: boolean, constraint: readonly string[]) => {
    const app = { ...WEB, instances: 2, constraints: [constraint] }
    const scale = { atMs: 20_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 4 } as const
    const run = runMarathon({ agents, asImplemented, actions: [submit(3000, app), scale], untilMs: 50_000 })
    return [run.app('/web', 19_000).running, run.app('/web', 50_000).running]
  }

  it('without a number matches no offer', () => {
    expect(running(false, ['rack', 'GROUP_BY'])).toEqual([2, 4])
    expect(running(true, ['rack', 'GROUP_BY'])).toEqual([0, 0])
  })

  it('reads the target from the first placed instance, so that scaling up hangs', () => {
    expect(running(false, ['rack', 'GROUP_BY', '2'])).toEqual([2, 4])
    expect(running(true, ['rack', 'GROUP_BY', '2'])).toEqual([2, 2])
  })
})
