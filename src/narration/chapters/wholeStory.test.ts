// @module-tag long
/** Lines that must look beyond the events of their own chapter. */
import { describe, expect, it } from 'vitest'
import { explain } from '#facts/why/explain.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { summaryLines } from './summary.ts'

const fault = (atMs, name, keys = {}) => ({ atMs, do: name, ...keys })
const web = (app = {}) => submit(2000, { id: '/web', cpus: 0.5, instances: 3, ...app })
const update = (app) => act(25_000, 'updateApp', { app: { id: '/web', ...app } })
const AGENT = { agent: 'agent-1' }
const BROKEN = {
  env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
  healthChecks: [{ protocol: 'COMMAND', command: { value: 'true' }, gracePeriodSeconds: 7200 }],
}
const withVolume = (...actions) => ({
  ...cluster(
    [
      web({
        instances: 1,
        container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 1000 } }] },
      }),
      ...actions,
    ],
    120_000,
  ),
  frameworks: [{ id: 'marathon', kind: 'marathon', role: 'data' }],
})

function summary(document) {
  const { overview, end } = read(document)
  return summaryLines(overview, end, ' ').join('\n')
}

function lastCaption(document) {
  const run = read(document)
  const { sentences, rule } = run.body(run.of('/web').at(-1)).caption
  return [...sentences, rule].join(' ')
}

it('a BCS process that was restarted while the master was down has not kept running', () => {
  const process = {
    apiVersion: 'v4',
    kind: 'process',
    metadata: { name: 'gate', namespace: 'play' },
    restartPolicy: { policy: 'OnFailure', interval: 5 },
    killPolicy: { gracePeriod: 5 },
    spec: {
      instance: 1,
      template: {
        spec: {
          processes: [
            {
              procName: 'gate',
              workPath: '${work_base_dir}/x',
              pidFile: '${run_base_dir}/x.pid',
              uris: [{ value: 'http://registry.example.com/gate.tar.gz', outputDir: '${work_base_dir}/x' }],
              startCmd: './start.sh',
              stopCmd: './stop.sh',
              reloadCmd: './reload.sh',
              resources: { limits: { cpu: '1', memory: '512' } },
              simulate: { obeysStop: false },
            },
          ],
        },
      },
    },
  }
  const actions = [
    fault(5000, 'submitProcess', { framework: 'bcs', process }),
    fault(40_000, 'restartProcess', { framework: 'bcs', process: 'gate' }),
    fault(42_000, 'crashMaster'),
    fault(75_000, 'restartMaster'),
  ]
  const run = read({ ...cluster(actions, 90_000), frameworks: [{ id: 'bcs', kind: 'bcs' }] })
  expect(run.of('gate').at(-1).title).toContain('was stopped and started')
  expect(summaryLines(run.overview, run.end, ' ').join()).toMatch(/was down from 4\d(\.\d)?\ss to 4\d(\.\d)?\ss/)
})

it('a deletion that hangs is a wait', () => {
  const actions = [
    web(),
    fault(20_000, 'cutLink', { between: ['master', 'agent-1'] }),
    act(30_000, 'destroyApp', { app: '/web' }),
  ]
  expect(read(cluster(actions)).of('/web').at(-1)).toMatchObject({ outcome: 'waiting', why: 'KillUnanswered' })
})

it('the failure of an old instance is not that of the new version', () => {
  const image = { container: { type: 'DOCKER', docker: { image: 'nginx' } }, cmd: 'sleep 1000' }
  const text = summary(cluster([web({ instances: 1, cmd: 'sleep 20; exit 1' }), update(image)]))
  expect(text).toContain('Version 2 is running: ')
  expect(text).not.toContain('failed')
})

it('a kill names its option', () => {
  expect(summary(withVolume(act(30_000, 'killTask', { task: '/web', wipe: true })))).toMatch(
    /with wipe.*without the old data/s,
  )
  expect(summary(cluster([web(), act(30_000, 'killTask', { task: '/web', scale: true })]))).toContain('and scale down')
  const request = { method: 'DELETE', path: '/v2/apps/web/tasks', query: { scale: 'true' } }
  expect(summary(cluster([web(), act(30_000, 'request', request)]))).toContain('and scale down')
})

it('declines count also while no other framework competes', () => {
  const document = cluster(
    [web({ cpus: 3.5, instances: 4 }), act(40_000, 'crashScheduler'), act(60_000, 'restartScheduler')],
    80_000,
  )
  document.frameworks.push({
    id: 'batch',
    kind: 'batch',
    role: 'batch',
    startAtMs: 20_000,
    refuseMs: 0,
    tasks: [{ id: 'job', count: 8, cpus: 1 }],
  })
  expect(summary(document)).toContain('batch declines 183 offers')
})

it('all kills after the return of an agent are counted together', () => {
  const actions = [
    web(),
    update(BROKEN),
    fault(40_000, 'crashAgent', AGENT),
    act(60_000, 'cancelDeployment', { app: '/web' }),
    fault(150_000, 'restartAgent', AGENT),
  ]
  expect(read(cluster(actions, 170_000)).of('agent-1').at(-1).title).toMatch(
    /Marathon kills 6 instances that it no longer wants.$/,
  )
})

it('a share says so if agents have yet to register', () => {
  const frameworks = [
    { id: 'marathon', kind: 'marathon', role: 'web' },
    { id: 'ci', kind: 'batch', role: 'ci', tasks: [{ id: 'job', count: 4, cpus: 1 }] },
  ]
  expect(summary({ ...cluster([], 10_000), seed: 2, frameworks })).toMatch(/100% of the one agent that had registered/)
})

it('an agent that returns from maintenance is a new agent', () => {
  const run = read(
    withVolume(
      fault(20_000, 'scheduleMaintenance', { ...AGENT, startMs: 30_000 }),
      fault(30_000, 'startMaintenance', AGENT),
      fault(50_000, 'stopMaintenance', AGENT),
      fault(60_000, 'restartAgent', AGENT),
    ),
  )
  const factsAt = (at) => explain({ ...run, at, ordinal: run.trace.ordinalAt(at) }, { app: '/web' }).facts
  expect([factsAt(55_000).returned, factsAt(100_000).returned]).toEqual([undefined, true])
  for (const subject of ['agent-1', '/web']) expect(run.of(subject).at(-1).title).toContain('is back as a new agent')
})

describe('an app that goes out of service', () => {
  it.each([
    [
      'After its restart, Marathon found more instances than the target of 3',
      [update(BROKEN), fault(45_000, 'crashMaster'), fault(50_000, 'restartMaster')],
    ],
    [
      'After its restart, Marathon found more instances than the target of 3',
      [update(BROKEN), act(45_000, 'crashScheduler'), act(50_000, 'restartScheduler')],
    ],
    ['Without a health check', [update({ cmd: 'exit 1' })]],
    [
      'The upgrade strategy',
      [update({ cpus: 9, upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 } })],
    ],
  ])('in an upgrade is told with the reason: %s (%#)', (reason, actions) => {
    const document = cluster([web(), ...actions], 110_000)

    expect(summary(document)).toContain('/web was down from')
    expect(lastCaption(document)).toContain(reason)
  })

  it('is told if its host dies, but not if only the agent does', () => {
    const after = (name) => summary(cluster([web(), fault(20_000, name, AGENT)], 130_000))
    expect(after('powerOff')).toMatch(/was down from 20\ss to 106\ss/)
    expect(after('crashAgent')).not.toMatch(/(?:was|went) down/)
  })
})

it('a version that never gets healthy is called so, and its check protects the old instances', () => {
  const document = cluster([web(), update(BROKEN)])
  expect(read(document).of('/web').at(-1).label).toBe('Update /web to a version that never gets healthy')
  expect(lastCaption(document)).toContain('The check protects the old instances')
})
