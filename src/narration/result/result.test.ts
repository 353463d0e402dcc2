import { BCS_LAUNCH, BCS_ORPHAN } from '#content/scenarios/bcs.ts'
import { dataCentre } from '#content/scenarios/large.ts'
import { BEHAVIOUR_VARIABLES } from '#model/process.ts'
import { withAction } from '#model/scenario/edit.ts'
import { startRun } from '#sim/simulate.ts'
import { sum } from 'd3'
import { describe, expect, it } from 'vitest'
import { withTeams } from '../contest/teams.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { appStateAt } from '#facts/why/appState.ts'
import { read } from '../chapters/chapters.fixture.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { Phrases } from '../text/phrases.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { explainingTasks } from './explainingTasks.ts'
import { after, nextActionMs, pauseAfter, resultOf, START, submit } from './result.fixture.ts'

const MARATHON = { framework: 'marathon' }
const powerOff = (n: number) => ({ do: 'powerOff', agent: `agent-${n}` })
const RESTART = { do: 'restartAgent', agent: 'agent-1' }
const CRASH_MASTER = { do: 'crashMaster' }

const web = after(START, submit('/web', { mem: 512, instances: 3 }))
const replaced = after(web, powerOff(1))

const kindsOf = ({ result }) => result.phases.map(({ kind }) => kind)
const atTime = (run, at: number) => resultOf({ ...run, ordinal: run.trace.ordinalAt(at), at })
const appStateOf = (now, id: string) => appStateAt(now, appAt(now.trace, 'marathon', id, now.ordinal))

function atEnd(document) {
  const { trace, scenario, end } = read(document)
  return resultOf({ trace, scenario, ordinal: end, at: trace.at[end] })
}

describe('the result of a launch', () => {
  it('is its outcome, and where the time went', () => {
    expect(web.lines).toMatchInlineSnapshot(`
      [
        "After /web was submitted",
        "/web is running after 1.1 s",
        "3 instances on agent-1.",
        "[1 s waiting for an offer] [92 ms starting]",
      ]
    `)
  })

  it('has a bar that adds up to the time in its chapter', () => {
    const launch = pauseAfter(withAction(web.document, { ...submit('/api', { instances: 4 }), atMs: 20_990 }), 20_990)
    const slowStop = after(START, submit('/slow', { env: { [BEHAVIOUR_VARIABLES.shutdown]: '2' } }), {
      do: 'restartApp',
      ...MARATHON,
      app: '/slow',
    })
    for (const { chapter, phases } of [launch.result, slowStop.result])
      expect(chapter.result).toBe(`running after ${new Phrases(WORDS).duration(sum(phases, ({ ms }) => ms))}`)
  })

  it('names the grace period and the polls of BCS', () => {
    const { result } = atEnd(BCS_LAUNCH)
    expect(kindsOf({ result })).toEqual(['offer', 'starting', 'grace', 'polling'])
    expect(result.phases[2].ms).toBeGreaterThan(10_000)
  })

  it('calls an app that has not served waiting, not down', () => {
    expect(after(web, submit('/big', { cpus: 6 })).result).toMatchObject({
      headline: '/big is waiting',
      affected: null,
    })
  })
})

describe('the result of a power-off', () => {
  it('is the outage, whose phases add up to it', () => {
    const { affected, phases } = replaced.result
    expect(replaced.lines).toMatchInlineSnapshot(`
      [
        "After agent-1 lost power",
        "/web was down for 86 s",
        "It is running again, on agent-2.",
        "[85.9 s until the master noticed] [49 ms to relaunch]",
        "A dead host closes no connection, so the master waits for missed pings: the time to its next ping, plus 5 × 15 s.",
      ]
    `)
    expect(sum(phases, ({ ms }) => ms)).toBe(affected.downMs)
  })

  it('gives the number of pings and the interval of its own run', () => {
    const master = { maxAgentPingTimeouts: 3, agentPingTimeoutMs: 4000 }
    const { lines } = pauseAfter({ ...replaced.document, master }, replaced.result.period.change.atMs)
    expect(lines.at(-1)).toContain('missed pings: the time to its next ping, plus 3 × 4 s')
  })

  it('names the belief of the master while the outage lasts', () => {
    expect(atTime(replaced, 60_000).lines.slice(1, 3)).toEqual([
      '/web is down',
      'No instance has been serving for 40 s. The master still counts 3 as serving.',
    ])
  })

  it('stays until the next row', () => {
    expect(atTime(replaced, replaced.at + 3000).lines).toEqual(replaced.lines)
  })

  it('is not blamed on the repair', () => {
    expect(after(replaced, RESTART).lines).toMatchInlineSnapshot(`
      [
        "After agent-1 restarted",
        "agent-1 has rejoined the cluster",
        "Marathon learns that 3 instances of /web had ended at 20 s.",
        "Every app has all its instances.",
        "The master trusts the agent’s list of running tasks.",
      ]
    `)
  })

  it('reveals neither the fault nor its phases in an exercise', () => {
    const { result } = resultOf(replaced, { ...WORDS, hidesCauses: true })
    expect(result).toMatchObject({ after: '', phases: [], notes: [], affected: { id: '/web' } })
  })
})

describe('among several apps', () => {
  const full = after(web, submit('/api', { cpus: 2, instances: 2 }), submit('/db', { cpus: 4 }))
  const bothDown = after(full, powerOff(2), powerOff(3))

  it('a fault is judged by what it has changed', () => {
    expect(bothDown.result.headline).toBe('/db is down')
    expect(bothDown.result.others.map(({ name, affected }) => [name, affected !== null])).toEqual([['/api', true]])
  })

  it(
    'a repair is judged by the app that is worst off, whose chapter opens unless the user picks another',
    { tags: 'long' },
    () => {
      const agent = { id: 'agent-4', resources: 'cpus:2;mem:4096;ports:[31000-32000]' }
      const { result, ...now } = after(bothDown, { do: 'addAgent', agent })
      const shown = (focus = {}) => momentAt(now, { ...DEFAULT_VIEW, figure: 'overview' }, WORDS, focus)
      expect(shown().chapter).toMatchObject({ subject: '/db', outcome: 'waiting' })
      const picked = shown({ owner: { ...MARATHON, app: '/api' } })
      expect([picked.chapter.subject, picked.result]).toEqual(['/api', null])
      expect(result).toMatchObject({
        headline: '/db is still down',
        waiting: { app: '/db' },
        others: [{ name: '/api' }],
      })
      expect(kindsOf({ result })).toEqual(['notice', 'room'])
    },
  )

  it('trouble that an action has not changed is a line', { tags: 'long' }, () => {
    const { result } = after(bothDown, submit('/new', { cpus: 0.5 }))
    expect(result).toMatchObject({
      headline: expect.stringMatching(/^\/new is running after \d/),
      others: [{ name: '/api' }, { name: '/db' }],
    })
  })

  it('a crash loop does not take the headline of a later action', () => {
    expect(after(START, submit('/x', { cmd: 'sleep 3; exit 1' }), submit('/y')).result.headline).toMatch(
      /^\/y is running after \d/,
    )
  })

  it('five others get a line, and the rest a count', { tags: 'long' }, () => {
    const seven = after(
      START,
      ...['/a', '/b', '/c', '/d', '/e', '/f', '/g'].map((id) =>
        submit(id, { constraints: [['hostname', 'CLUSTER', 'agent-1']], cpus: 0.5 }),
      ),
    )
    const { others, rest } = after(seven, powerOff(1)).result
    expect([others.length, rest]).toEqual([5, '1 more app was affected.'])
  })
})

describe('a fault that interrupts no service', () => {
  it('says so', () => {
    expect(after(web, CRASH_MASTER).result).toMatchObject({ affected: null, rest: 'No app was affected.' })
  })

  it('tells of the instances that run on behind a cut link', () => {
    const { result } = after(web, { do: 'cutLink', between: ['master', 'agent-1'] })
    expect(result).toMatchObject({ headline: '/web has 6 instances instead of 3', affected: null })
  })

  it('has its consequences in the order of time', () => {
    expect(after(web, CRASH_MASTER, { do: 'restartMaster' }).lines).toMatchInlineSnapshot(`
      [
        "After the master restarted",
        "The cluster has a leader again",
        "There was no leader for 10 s. Marathon exits on purpose because the previous leader is gone. Marathon is connected again.",
        "Every app has all its instances.",
        "The master’s registry stores agents, quotas, weights and maintenance schedules. The master learns about tasks only when the agents register again.",
      ]
    `)
  })

  it.each([
    [CRASH_MASTER, 'no leading master'],
    [{ do: 'crashScheduler', ...MARATHON }, 'Marathon is still down'],
  ])('is named by a later repair of something else: %o', (fault, text) => {
    expect(after(replaced, fault, RESTART).result.notes[0]).toContain(text)
  })
})

it('a restarted Marathon gives no count that leaves out the old instance of a waiting app', { tags: 'long' }, () => {
  const full = after(web, submit('/api', { instances: 4 }), submit('/db', { cpus: 4 }))
  const actions = ['crashScheduler', 'restartScheduler'].map((name) => ({ do: name, ...MARATHON }))
  expect(after(full, ...actions).result.headline).toBe('3 apps stayed up')
  const { result } = after(full, { do: 'restartApp', ...MARATHON, app: '/db' }, ...actions)
  expect(result.headline).toBe('8 tasks on 3 agents are running')
})

it('a restarted Marathon is awaited until it has replaced what was lost meanwhile', () => {
  const down = after(web, { do: 'crashScheduler', ...MARATHON }, powerOff(1))
  expect(down.result.notes).toEqual(['Marathon is still down, so it cannot launch anything.'])
  expect(after(down, { do: 'restartScheduler', ...MARATHON }).result.headline).toBe('/web is running again')
})

it('a drain is a shortfall, not an outage', () => {
  const { result } = after(
    web,
    { do: 'scaleApp', ...MARATHON, app: '/web', instances: 5 },
    { do: 'drainAgent', agent: 'agent-1' },
  )
  expect(result).toMatchObject({ headline: '/web stayed up', isTrouble: false })
  expect(result.affected).toEqual({ id: '/web', downMs: 0 })
})

it('a rollback says why it replaces the healthy instances', () => {
  const healthChecks = [{ protocol: 'TCP', portIndex: 0, gracePeriodSeconds: 900 }]
  const broken = {
    do: 'updateApp',
    ...MARATHON,
    app: { id: '/web', env: { MESOSCOPE_HEALTHY_AFTER: 'never' }, healthChecks },
  }
  const { lines } = after(web, broken, { do: 'cancelDeployment', ...MARATHON, app: '/web' })
  expect(lines).toMatchInlineSnapshot(`
    [
      "After /web was rolled back",
      "Version 3 of /web is running after 0.6 s",
      "3 instances: 2 on agent-1, 1 on agent-2.",
      "[63 ms until the old task was gone] [0.4 s waiting for an offer] [0.1 s starting]",
      "Version 3 is a copy of version 1.",
      "Marathon stores a rollback as a new version, so it also replaces healthy instances that already run the restored definition.",
    ]
  `)
})

it('one launch that timed out is no crash loop, and its kill names no executor', { tags: 'long' }, () => {
  const lose = { atMs: 9000, do: 'loseNext', from: 'marathon', to: 'master', name: 'ACCEPT' }
  const run = read({ ...web.document, actions: [lose, ...web.document.actions], untilMs: 318_000 })
  const end = resultOf({ ...run, ordinal: run.end, at: 318_000 })
  expect([end.result.headline, kindsOf(end)[0]]).toEqual(['/web is running after waiting 305 s', 'lostLaunch'])
  expect(end.result.phases.at(-1).ms).toBeLessThan(200)
  expect(appStateOf(end, '/web').isCrashLooping).toBe(false)
  const kill = run
    .of('/web')
    .flatMap((chapter) => run.body(chapter).rows)
    .find(({ label }) => label.startsWith('kill'))
  expect(kill.caption.sentences.join()).not.toContain('to the executor')
})

it('a run without an end goes on until the launch timeout has repaired a lost launch', () => {
  const lose = { atMs: 9000, do: 'loseNext', from: 'marathon', to: 'master', name: 'ACCEPT' }
  const run = startRun(scenarioOf({ ...web.document, actions: [lose, ...web.document.actions] }))
  run.advance({ untilMs: 3_600_000 })
  expect([run.halted, run.view().dataOf('marathon').launchingInstances.size]).toEqual(['quiet', 0])
  expect(run.now).toBeGreaterThan(315_000)
})

it('a run without an end still ends if the kill of a lost launch is ignored', () => {
  const lose = { atMs: 9000, do: 'loseNext', from: 'master', to: 'agent-1', name: 'RunTaskMessage' }
  const actions = [lose, { atMs: 10_000, ...submit('/one', { constraints: [['hostname', 'CLUSTER', 'agent-1']] }) }]
  const run = startRun(scenarioOf({ ...START.document, actions }))
  run.advance({ untilMs: 3_600_000 })
  expect([run.halted, run.view().dataOf('marathon').killsInFlight.size]).toEqual(['quiet', 1])
})

describe('a run without an end, in which no decline filter is left to wait for', () => {
  const oneAgent = {
    document: { ...START.document, agents: [{ id: 'agent-1', resources: 'cpus:1;mem:128;ports:[31000-31000]' }] },
  }
  const runToHalt = (app, ...later) => {
    const run = startRun(
      scenarioOf({ ...oneAgent.document, actions: [{ atMs: 10_000, ...submit('/one', app) }, ...later] }),
    )
    run.advance({ untilMs: 3_600_000 })
    expect(run.halted).toBe('quiet')
    const { store, readyTasks } = run.view().dataOf('marathon')
    return { ...[...store.instances.values()][0], readyTasks }
  }

  it.each(['HTTP', 'MESOS_HTTP'])('waits for the results of a %s check', (protocol) => {
    const app = { healthChecks: [{ portIndex: 0, protocol }] }
    expect(after(oneAgent, submit('/one', app)).result.headline).toMatch(/^\/one is running and healthy after \d/)
    expect(runToHalt({ ...app, env: { MESOSCOPE_HEALTHY_AFTER: '200' } }).healthy).toBe(true)
    const replacement = runToHalt(app, { atMs: 400_000, do: 'setHealth', task: '/one', healthy: false })
    expect(replacement.since).toBeGreaterThan(400_000)
  })

  it('waits for a readiness check', () => {
    const app = { portDefinitions: [{ name: 'http-api', port: 0 }], readinessChecks: [{}] }
    expect(runToHalt({ ...app, env: { MESOSCOPE_READY_AFTER: '200' } }).readyTasks.size).toBe(1)
  })

  it('ends although a check never passes', () => {
    const sick = { atMs: 12_000, do: 'setHealth', task: '/one', healthy: false }
    expect(
      runToHalt({ healthChecks: [{ protocol: 'HTTP', portIndex: 0, maxConsecutiveFailures: 0 }] }, sick).healthy,
    ).toBe(false)
  })
})

it('a scheduler that is cut off is not said to hear of a task', () => {
  const onAgent = (name: string) => ({ do: name, agent: 'agent-1' })
  const cut = { do: 'cutLink', between: ['master', 'marathon'] }
  const { lines } = after(START, submit('/one'), cut, onAgent('powerOff'), onAgent('restartAgent'))
  expect(lines.join(' ')).toContain('The master learns that 1 instance of /one had ended')
})

describe('an app that wants room in a contest', () => {
  const atMs = nextActionMs(web)
  const teams = pauseAfter(withTeams(web.document, { ...web, at: atMs - 1 }), atMs)

  it('is awaited while the tasks of the teams end', { tags: 'long' }, () => {
    expect(after(teams, submit('/late', { instances: 1 })).result.headline).toMatch(/^\/late is running after \d/)
  })

  it('is told who holds the room, if it never gets enough', { tags: 'long' }, () => {
    const { headline, detail } = after(teams, submit('/wide', { cpus: 4 })).result
    expect([headline, detail]).toEqual(['/wide is waiting', expect.stringContaining('Tasks of builds and reports')])
  })
})

it('a new agent is judged by the app that it has made room for, until the end of the run', () => {
  const agent = { id: 'agent-4', resources: 'cpus:8;mem:4096;ports:[31000-32000]' }
  const added = after(web, submit('/big', { cpus: 6 }), { do: 'addAgent', agent })
  expect(atEnd({ ...added.document, untilMs: added.at + 60_000 }).result.headline).toMatch(/^\/big is running after \d/)
})

it('a process that outlives its task is not called gone', () => {
  expect(atEnd(BCS_ORPHAN).result).toMatchObject({
    headline: 'game was stopped, but is still running',
    isTrouble: true,
  })
})

it('an app has all its tasks, however many', { tags: 'long' }, () => {
  const agents = [{ id: 'agent', count: 30, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
  const actions = [{ atMs: 10_000, ...submit('/many', { instances: 120 }) }]
  const { instances: tasks } = appStateOf(pauseAfter({ ...START.document, agents, actions }, 10_000), '/many')
  expect([tasks.length, new Set(tasks.map(({ agent }) => agent)).size]).toEqual([120, 30])
})

it('a run of many frameworks ends on its largest round', () => {
  expect(atEnd(dataCentre(48, 12, 2)).lines).toMatchInlineSnapshot(`
    [
      "One allocation round offered 48 agents to 12 frameworks",
      "Each framework got 4 of them.",
      "Under Dominant Resource Fairness (DRF), the lowest dominant share gets the offer.",
    ]
  `)
})

it('says only once that there is no leading master', () => {
  const app = { id: '/web', cmd: './serve', cpus: 1, mem: 256, instances: 3 }
  const { lines } = atEnd({
    version: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      { atMs: 3000, do: 'submitApp', ...MARATHON, app },
      { atMs: 20_000, ...CRASH_MASTER },
      { atMs: 25_000, do: 'scaleApp', ...MARATHON, app: '/web', instances: 2 },
    ],
    untilMs: 37_000,
  })
  expect(lines.join(' ').match(/no leading master/g)).toHaveLength(1)
})

it('explains a wait after a drain with the drained task, not with one that was lost earlier', () => {
  const moved = after(after(START, submit('/web', { cpus: 3, instances: 2 })), powerOff(1))
  const now = after(moved, { do: 'drainAgent', agent: 'agent-2' })
  const { result } = now
  expect(explainingTasks(now, result.subject, result).map(({ agent }) => agent)).toEqual(['agent-2'])
})
