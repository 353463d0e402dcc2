/** Statements of a summary that are easily false, each with its right value. */
import { describe, expect, it } from 'vitest'
import { summaryOverviewOf } from '../contest/summaryOverview.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { explain } from '#facts/why/explain.ts'
import { savedRun } from '#verification/truth/seeds.fixture.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { summaryLines } from './summary.ts'

const web = (app = {}) => submit(3000, { id: '/web', cpus: 1, mem: 256, instances: 2, ...app })
const update = (atMs, app) => act(atMs, 'updateApp', { app: { id: '/web', ...app } })
const onAgent = (atMs, name, agent = 'agent-1') => ({ atMs, do: name, agent })
const VOLUME = {
  container: { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 200 } }] },
}
const QUICK_PINGS = { master: { agentPingTimeoutMs: 5000, maxAgentPingTimeouts: 2 } }
const WITH_ROLE = { frameworks: [{ id: 'marathon', kind: 'marathon', role: 'data' }] }
const NEVER_HEALTHY = { env: { MESOSCOPE_HEALTHY_AFTER: 'never' } }

function summary(actions, untilMs, keys = {}) {
  const { overview, end } = read({ ...cluster(actions, untilMs), ...keys })
  return summaryLines(overview, end, ' ').join('\n').replaceAll('\u00a0', ' ')
}

function captions(document) {
  const { chapters, body } = read(document)
  return chapters
    .flatMap((chapter) => body(chapter).caption.sentences)
    .join(' ')
    .replaceAll('\u00a0', ' ')
}

describe('an outage', () => {
  it('of a crash loop is told from its first time, with their number', { tags: 'long' }, () => {
    const text = summary([web({ instances: 1 }), update(20_000, { cmd: 'sleep 2; exit 1' })], 119_000)
    expect(text).toContain(
      '/web was down from 23.1 s to 27 s, from 63.3 s to 72.1 s, from 114.1 s on, and 11 other times.',
    )
  })

  it('is told once if the host dies at the moment of the launch’s result', () => {
    const text = summary([web(), onAgent(7101, 'powerOff')], 40_000, QUICK_PINGS)
    expect(text.match(/(?:was|went) down.*/g)).toEqual([expect.stringMatching(/from 7.1 s to 21 s/)])
  })

  it('that nobody has noticed stands below its fault', () => {
    const { overview, trace, of } = read(cluster([web(), onAgent(20_000, 'powerOff')], 60_000))
    const details = overview.detailsAt(of('agent-1')[0].id, trace.ordinalAt(30_000))
    expect(details[0]).toMatch(/^\/web was down from 20\ss on\./)
  })

  it('is measured against the count that was wanted then, not against a later scaling', () => {
    const actions = [
      web({ cpus: 1.5, instances: 3, constraints: [['hostname', 'GROUP_BY', '3']] }),
      onAgent(20_000, 'powerOff'),
    ]
    const text = summary([...actions, act(60_000, 'scaleApp', { app: '/web', instances: 6 })], 120_000)
    expect(text).toMatch(/had only 2 of 3 instances from 20 s/)
  })

  it('of some instances is told with their number', () => {
    const spread = web({ constraints: [['hostname', 'UNIQUE']], instances: 3 })
    expect(summary([spread, onAgent(20_000, 'powerOff')], 50_000, QUICK_PINGS)).toContain(
      '/web had only 2 of 3 instances from 20 s on.',
    )
  })
})

describe('an upgrade that has killed old instances', () => {
  it('does not claim that the check protects them', () => {
    const upgradeStrategy = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }
    const healthChecks = [{ protocol: 'COMMAND', command: { value: './healthy' }, gracePeriodSeconds: 7200 }]
    const app = web({ cpus: 0.5, instances: 4, upgradeStrategy })
    const text = summary([app, update(20_000, { ...NEVER_HEALTHY, healthChecks })], 60_000)
    expect(text).toContain('2 of 4 serving, still the old version')
    expect(text).toContain('The upgrade strategy let Marathon kill 2 old instances before a new one was ready.')
    expect(text).not.toContain('protects')
  })

  it('counts them from its start, also in the chapter of a loss', { tags: 'long' }, () => {
    const upgradeStrategy = { minimumHealthCapacity: 1, maximumOverCapacity: 0.1 }
    const unreachableStrategy = { inactiveAfterSeconds: 300, expungeAfterSeconds: 600 }
    const app = web({ cpus: 0.5, instances: 18, upgradeStrategy, unreachableStrategy })
    const actions = [app, update(20_000, { mem: 64 }), onAgent(22_000, 'powerOff', 'agent-2')]
    const { trace, overview, end } = read({ ...cluster(actions, 90_000), ...QUICK_PINGS })
    const isKill = (i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'SIGTERM'
    const killed = Array.from({ length: trace.count }, (_, i) => i).filter(isKill).length
    expect(overview.captionAt(overview.chaptersAt(end).at(-1).id, end).rule).toContain(`killed ${killed} old`)
  })

  it('does not blame a missing check for a resident instance that stopped first', () => {
    const app = web({ cpus: 2.5, ...VOLUME, constraints: [['hostname', 'LIKE', 'agent-[12]']] })
    const actions = [app, onAgent(20_000, 'powerOff'), update(50_000, { env: { VERSION: '2' } })]
    const text = summary(actions, 80_000, { ...WITH_ROLE, ...QUICK_PINGS })
    expect(text).toContain('The upgrade strategy let Marathon kill 1 old instance before a new one was ready.')
    expect(text).not.toContain('Without a health check')
  })
})

describe('a host that loses power', () => {
  it('reports after its reboot when its tasks had ended', () => {
    const text = summary([web(), onAgent(20_000, 'powerOff'), onAgent(60_000, 'restartAgent')], 80_000, QUICK_PINGS)
    expect(text).toContain('agent-1 is back. Marathon learns that 2 instances of /web had ended at 20 s.')
  })

  it('takes only the tasks that ran there', () => {
    const actions = [web({ instances: 1, cpus: 0.5 }), onAgent(20_000, 'powerOff')]
    const text = summary([...actions, act(21_000, 'scaleApp', { app: '/web', instances: 6 })], 50_000, QUICK_PINGS)
    expect(text).toContain('agent-1 loses power. 1 task dies with the agent.')
    expect(text).toContain('/web loses 1 instance on agent-1, and 5 that had not started')
  })

  it('is first missed by the health check, not by the master', () => {
    const healthChecks = [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 5, timeoutSeconds: 2 }]
    const text = summary([web({ instances: 1, healthChecks }), onAgent(20_000, 'powerOff')], 115_000)
    expect(text).toContain('25.0 s  /web loses 1 instance on agent-1: health check failed.')
  })

  it('is not told as the deployment of a group when it returns', () => {
    const apps = [{ id: '/s/web', cpus: 3, instances: 3, container: { type: 'DOCKER', docker: { image: 'nginx' } } }]
    const actions = [
      { atMs: 2000, do: 'failLaunches', step: 'pull', agent: 'agent-1' },
      act(3000, 'submitGroup', { group: { id: '/s', apps } }),
      onAgent(30_000, 'powerOff', 'agent-2'),
      onAgent(40_000, 'restartAgent', 'agent-2'),
    ]
    expect(summary(actions, 60_000)).toMatch(/agent-2 restarts after a reboot\.[^\n]* agent-2 is back\./)
  })
})

it('a kill that was repeated is not said never to arrive', () => {
  const loss = { atMs: 19_000, do: 'loseNext', from: 'driver:marathon', to: 'master', name: 'KILL' }
  const text = summary([web({ instances: 3 }), loss, act(20_000, 'scaleApp', { app: '/web', instances: 1 })], 60_000)
  expect(text).toContain('Marathon repeats the kill after 30 s.')
  expect(text).not.toContain('never arrives')
})

it('a version is not said to wait for longer than it exists', () => {
  const agent = { id: 'big', resources: 'cpus:16;mem:4096;ports:[31000-32000]' }
  const actions = [
    web({ cpus: 3, instances: 4 }),
    { ...update(60_000, { mem: 128 }), force: true },
    onAgent(80_000, 'addAgent', agent),
  ]
  expect(summary(actions, 100_000)).toMatch(/Version 2 of \/web is running: [^(\n]*$/m)
})

it('launches that an agent keeps dropping are one chapter of failures', () => {
  const loss = { atMs: 2000, do: 'loseNext', from: 'master', to: 'agent', name: 'ApplyOperationMessage' }
  const agents = [{ id: 'agent', resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }]
  const { of } = read({ ...cluster([loss, web({ instances: 1, ...VOLUME })], 80_000), ...WITH_ROLE, agents })
  expect(of('/web').map(({ title }) => title)).toEqual([
    '/web keeps failing: its agent does not know its reservation or volume',
  ])
})

it('a second Marathon without the stored data takes nothing over', () => {
  const second = act(20_000, 'restartScheduler', { takeover: true, forgets: true })
  const task = 'web.instance-674b9de9-bce3-1b29-8d71-da03f0bae2df._app.1'
  const text = summary([web(), second, { atMs: 40_000, do: 'failTask', task }], 60_000)
  expect(text).toContain('A second scheduler of Marathon starts without the stored data')
  expect(text).toContain('A new instance is running')
  expect(text).not.toMatch(/unknown to its scheduler|takes over/)
})

it('failed checks are not said to kill an instance during its grace period', () => {
  const healthChecks = [{ protocol: 'TCP', portIndex: 0, intervalSeconds: 5, maxConsecutiveFailures: 2 }]
  expect(summary([web({ ...NEVER_HEALTHY, healthChecks })], 60_000)).toContain(
    'failures in the grace period of 300 s do not count; after it, 3 in a row kill the instance.',
  )
})

it('a process that gets SIGKILL in a drain is named', () => {
  const actions = [web({ instances: 1, cmd: "trap '' TERM; sleep 1000" }), onAgent(20_000, 'drainAgent')]
  expect(summary(actions, 40_000)).toContain('/web did not stop on SIGTERM, and got SIGKILL after 3 s')
})

describe('two teams', () => {
  const team = (id) => ({ id, kind: 'batch', role: id, tasks: [{ id, count: 40, cpus: 1.5, mem: 512, runMs: 7000 }] })
  const document = { ...cluster([], 45_000), frameworks: [team('builds'), team('reports')] }

  it('compete in one line of the summary, and in many chapters', { tags: 'long' }, () => {
    const { trace, scenario, end, chapters } = read(document)
    const lines = summaryLines(summaryOverviewOf(trace, scenario, wordsFor('en', 'chapters')), end, ' ')
    expect(lines.filter((line) => /\d tasks? for builds, \d+ for reports/.test(line))).toHaveLength(1)
    expect(lines.length).toBeLessThan(10)
    expect(lines.join('\n')).toMatch(/reports is waiting: .* \(\d+ of \d+ running since [\d.]+\ss, \d+ finished\)/)
    expect(chapters.filter(({ kind }) => kind === 'offer').length).toBeGreaterThan(8)
  })

  it('decline as many offers as the trace has in the period of the line', { tags: 'long' }, () => {
    const { trace, chapters } = read(document)
    const idle = chapters.filter(({ title }) => /declines? \d+ offers?/.test(title))
    expect(idle).not.toEqual([])
    for (const { title, fromMs, toMs } of idle) {
      const declines = Array.from({ length: trace.count }, (_, i) => i).filter(
        (i) =>
          trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'DECLINE' && trace.at[i] >= fromMs && trace.at[i] <= toMs,
      )
      const named = declines.filter((i) => title.includes(trace.fromAt(i).replace('driver:', '')))
      expect(Number(/(\d+) offers?/.exec(title)[1]), title).toBe(named.length)
    }
  })
})

describe('overlapping faults', () => {
  const UNIQUE = { instances: 3, constraints: [['hostname', 'UNIQUE']] }
  const CHECKED = {
    env: { MESOSCOPE_HEALTHY_AFTER: '8' },
    healthChecks: [{ protocol: 'MESOS_HTTP', portIndex: 0, delaySeconds: 0, intervalSeconds: 3, timeoutSeconds: 1 }],
  }

  it('give an outage its own start and length inside a longer shortfall', () => {
    const losses = [1, 2, 3].map((k) => onAgent(k * 20_000, 'powerOff', `agent-${k}`))
    const text = summary([web(UNIQUE), ...losses, onAgent(80_000, 'restartAgent')], 100_000, QUICK_PINGS)
    expect(text).toMatch(/agent-1 loses power.*\n +\/web had only 2 of 3 instances from 20 s to 40 s\./)
    expect(text).toMatch(/agent-2 loses power.*\n +\/web had only 1 of 3 instances from 40 s to 60 s\./)
    expect(text).toMatch(
      /agent-3 loses power.*\n +\/web was down from 60 s to 82.5 s, and had only 1 of 3 .* 82.5 s on\./,
    )
    expect(text).toContain('1 of 3 serving since 40 s')
  })

  it('do not call an agent marked during a wait that ends when it is marked', () => {
    const cut = { atMs: 20_000, do: 'cutLink', between: ['master', 'agent-1'] }
    const actions = [web({ instances: 6 }), cut, act(22_000, 'scaleApp', { app: '/web', instances: 1 })]
    const text = captions(cluster(actions, 120_000))
    expect(text).toContain('4 instances on agent-1 must stop, but the master cannot reach that agent.')
  })

  it('do not count an instance as replaced while it waits for its check', () => {
    const upgradeStrategy = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 }
    const slowStop = { cmd: "trap '' TERM; sleep 9999", taskKillGracePeriodSeconds: 20 }
    const app = web({ ...UNIQUE, ...CHECKED, ...slowStop, upgradeStrategy })
    expect(summary([app, update(30_000, { mem: 64 })], 90_000)).toContain(
      'it has not passed its health check (2 of 3 serving, still the old version) [51.0',
    )
  })

  it('do not call a later step of a deployment an earlier one', () => {
    const apps = [
      { id: '/s/db', cmd: 'serve' },
      { id: '/s/api', cmd: 'serve', cpus: 9, dependencies: ['/s/db'] },
    ]
    const actions = [act(3000, 'submitGroup', { group: { id: '/s', apps } }), onAgent(20_000, 'powerOff')]
    const text = summary(actions, 80_000, QUICK_PINGS)
    expect(text).toContain('is waiting for /s/api')
    expect(text).not.toMatch(/starts \/s\/api first|earlier step/)
  })
})

describe('an ended wait', { tags: 'long' }, () => {
  it('is not described by CPUs that become free as it ends', () => {
    const { document } = savedRun('other/cpus-become-free')
    const { trace, scenario, of } = read({ ...cluster([], 0), ...document })
    const at = of('/cache').find(({ outcome }) => outcome === 'waiting').toMs
    const { facts } = explain({ trace, scenario, ordinal: trace.ordinalAt(at), at }, { app: '/cache' })
    expect(Number(facts.offered)).toBe(0.2)
    expect(summary([], 0, document)).toMatch(
      /\/cache is waiting: no agent has 2 CPUs free \(.*1 of 2 running\) \[10.0–68.0 s\]\n +Tasks of batch are using the resources/,
    )
  })

  it('is not described by instances that are given up as it ends', () => {
    const { document } = savedRun('other/instances-expunged')
    expect(summary([], 0, document) + captions({ ...cluster([], 0), ...document })).toContain(
      '4 instances on agent-1 must stop, but that agent is marked unreachable.',
    )
  })
})

it('a pod’s failing container is named, although the master rejects the relaunches', () => {
  const container = (name, shell) => ({ name, resources: { cpus: 0.1, mem: 32 }, exec: { command: { shell } } })
  const server = { ...container('web', 'serve'), endpoints: [{ name: 'http', hostPort: 0 }] }
  const body = { id: '/pair', containers: [server, container('log', 'sleep 4; exit 3')] }
  const loss = { atMs: 6000, do: 'loseNext', from: 'agent', to: 'master', name: 'ExitedExecutorMessage' }
  const agents = [{ id: 'agent', resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }]
  const actions = [act(5000, 'request', { method: 'POST', path: '/v2/pods', body }), loss]
  const { trace, scenario, end, overview } = read({ ...cluster(actions, 60_000), agents })
  const isAccept = (i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'ACCEPT'
  const launches = Array.from({ length: trace.count }, (_, i) => i).filter(isAccept).length
  const { failures } = explain({ trace, scenario, ordinal: end, at: 60_000 }, { app: '/pair' })
  expect(failures).toMatchObject({ container: 'log', kind: 'exit', count: launches, rejectedRelaunches: launches - 1 })
  const text = summaryLines(overview, end, ' ').join('\n')
  expect(text).toContain('The container log failed. Mesos reports TASK_FAILED')
  expect(text).toContain(`${launches - 1} relaunches then failed`)
})

it('names the serving instance that a scale-down kills while it keeps a dead one', () => {
  const spread = web({ instances: 3, constraints: [['hostname', 'UNIQUE']] })
  const scale = act(40_000, 'scaleApp', { app: '/web', instances: 2 })
  expect(summary([spread, onAgent(20_000, 'powerOff', 'agent-2'), scale], 150_000)).toMatch(
    /1 of 2 instances serving.*too many instances, and killed 1 running instance on agent-[13]\./s,
  )
  expect(summary([spread, scale], 60_000)).not.toContain('too many instances, and killed')
})

it('names only the hosts on which the lost instances ran', () => {
  const scale = act(25_000, 'scaleApp', { app: '/web', instances: 3 })
  const faults = [onAgent(20_000, 'powerOff'), onAgent(20_000, 'powerOff', 'agent-2')]
  expect(summary([web({ cpus: 2 }), ...faults, scale], 150_000)).toContain(
    '/web loses 2 instances on agent-1, and 1 that had not started',
  )
})
