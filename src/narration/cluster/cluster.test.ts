// @module-tag long
import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { describe, expect, it } from 'vitest'
import { ADDED_KINDS, withFramework } from '#facts/additions/additions.ts'
import { historyOf } from '#facts/history/history.ts'
import { nextAgent } from './nextAgent.ts'
import { agentViews, reachableAgents } from './agents.ts'
import { tasksUntil } from '#facts/history/steps.ts'
import { sumAmounts } from './amounts.ts'
import { declinedBy } from './declines.ts'
import { groupAgents } from './groups.ts'
import { launchOfTask } from './launch.ts'
import { downloadOn, taskMarksAt, tasksOn } from './tasks.ts'
import { waitingAt } from './waiting.ts'

const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app })
const newestLaunch = (now) => launchOfTask(now, 'marathon', tasksUntil(historyOf(now), now.ordinal).at(-1).id)
const web = { id: '/web', cmd: 'sleep 1000', cpus: 1, mem: 512, instances: 3 }
const docker = { type: 'DOCKER', docker: { image: 'nginx' } }
const CLUSTER = {
  version: 1,
  agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  untilMs: 70_000,
}

function scenarioOf(document) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return parsed.value
}

function run(document) {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario)
  return (at) => ({ trace, scenario, ordinal: trace.ordinalAt(at), at })
}

const allTasks = (moment) => agentViews(moment).flatMap((agent) => tasksOn(moment, agent))

it('leaves an agent out of the totals while it is cut off, whether or not the master has noticed', () => {
  const at = run({
    ...CLUSTER,
    untilMs: 110_000,
    actions: [{ atMs: 5000, do: 'cutLink', between: ['agent-1', 'master'] }],
  })
  expect([4000, 6000, 109_000].map((ms) => reachableAgents(agentViews(at(ms))).length)).toEqual([3, 2, 2])
})

it('shows an agent as ignored, not as joining, if it has a fault domain and the master has none', () => {
  const zoned = { id: 'zoned', resources: 'cpus:4;mem:4096', domain: { region: 'north', zone: 'n1' } }
  const at = run({ ...CLUSTER, agents: [...CLUSTER.agents, zoned] })
  expect(agentViews(at(10_000)).map(({ status }) => status)).toEqual(['active', 'active', 'active', 'ignored'])
})

it('shows an agent as unreachable once a restarted master has marked it so', () => {
  const at = run({
    ...CLUSTER,
    untilMs: 700_000,
    actions: [
      submit(2000, web),
      { atMs: 10_000, do: 'crashMaster' },
      { atMs: 11_000, do: 'cutLink', between: ['master', 'agent-1'] },
      { atMs: 12_000, do: 'restartMaster' },
      { atMs: 650_000, do: 'healLink', between: ['master', 'agent-1'] },
    ],
  })
  expect(agentViews(at(650_000)).map(({ status }) => status)).toEqual(['unreachable', 'active', 'active'])
})

describe('the cluster with three apps', () => {
  const at = run({
    ...CLUSTER,
    actions: [
      submit(12_000, web),
      submit(25_000, { id: '/api', container: docker, cpus: 2, mem: 1024, instances: 3 }),
      submit(45_000, { id: '/db', cmd: 'sleep 1000', cpus: 3, mem: 2048 }),
    ],
  })

  it('shows tasks, a decline and a pull during a launch', () => {
    const moment = at(28_900)
    const agents = agentViews(moment)
    const apps = agents.map((agent) => tasksOn(moment, agent).map(({ owner }) => owner.app))
    expect(apps).toEqual([['/web', '/web', '/web'], ['/api', '/api'], ['/api']])
    expect(agents.map(({ id }) => declinedBy(moment, id))).toEqual(['marathon', null, null])
    expect(agents.map((agent) => downloadOn(moment, tasksOn(moment, agent))?.kind)).toEqual([
      undefined,
      undefined,
      'pulling',
    ])
  })

  it('counts offered resources as unused', () => {
    const [first] = agentViews(at(26_002))
    expect(first).toMatchObject({ unused: { cpus: 1 }, offeredTo: [['marathon', { cpus: 1 }]] })
  })

  it('has each instance either waiting or on an agent at every record, also going backwards', () => {
    const [from, to] = [at(25_010), at(27_000)]
    for (let ordinal = to.ordinal; ordinal >= from.ordinal; ordinal -= 1) {
      const moment = { ...to, ordinal, at: to.trace.at[ordinal] }
      const waiting = waitingAt(moment, 3).shown[0]?.count ?? 0
      expect(waiting + allTasks(moment).filter(({ owner }) => owner.app === '/api').length, `${ordinal}`).toBe(3)
    }
    expect(waitingAt(at(51_200), 3).shown).toMatchObject([
      { owner: { app: '/db' }, count: 1, need: { cpus: 3, mem: 2048 } },
    ])
  })

  it('divides a launch into phases, and reveals nothing after the moment', () => {
    const kinds = ({ phases }) => phases.map(({ kind }) => kind)
    const during = newestLaunch(at(28_900))
    expect(during).toMatchObject({ progress: 'underWay', states: ['TASK_STAGING'] })
    expect(kinds(during)).toEqual(['offer', 'sending', 'pulling'])
    expect(during.phases.at(-1).toMs).toBe(28_900)
    const after = launchOfTask(at(40_000), 'marathon', during.id)
    expect(kinds(after)).toEqual(['offer', 'sending', 'pulling', 'starting', 'reporting'])
    expect(after.progress).toBe('done')
    expect(launchOfTask(at(20_000), 'marathon', during.id)).toBe(null)
  })

  it('groups agents by load', () => {
    const groups = groupAgents(agentViews(at(51_200)))
    expect(groups.map(({ load, agents, used }) => [load, agents.length, used.cpus])).toEqual([
      ['full', 1, 4],
      ['partial', 2, 5],
    ])
  })
})

describe('the cluster', () => {
  it('tells drained, crashed and cut-off agents apart', () => {
    const actions = [
      { atMs: 5000, do: 'drainAgent', agent: 'agent-1' },
      { atMs: 5000, do: 'crashAgent', agent: 'agent-2' },
      { atMs: 5000, do: 'cutLink', between: ['master', 'agent-3'] },
    ]
    const at = run({ ...CLUSTER, actions })
    expect(agentViews(at(4000)).map(({ status }) => status)).toEqual(['active', 'active', 'active'])
    expect(agentViews(at(8000)).map(({ status }) => status)).toEqual(['drained', 'down', 'cutOff'])
  })

  it('marks old and new instances during an upgrade only', () => {
    const update = { atMs: 20_000, do: 'updateApp', framework: 'marathon', app: { ...web, container: docker } }
    const at = run({ ...CLUSTER, actions: [submit(3000, web), update] })
    const versions = (moment) => new Set(allTasks(moment).map((task) => taskMarksAt(moment, task).version))
    expect([19_000, 21_500, 69_000].map((ms) => versions(at(ms)))).toEqual([
      new Set([null]),
      new Set(['old', 'new']),
      new Set([null]),
    ])
  })

  it('marks instances with their version after a rollback', () => {
    const update = (atMs, cmd) => ({ atMs, do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd } })
    const app = { ...web, container: docker }
    const at = run({ ...CLUSTER, actions: [submit(3000, app), update(20_000, 'sleep 2000'), update(40_000, web.cmd)] })
    const versions = (moment) => allTasks(moment).map((task) => taskMarksAt(moment, task).version)
    const seen = Array.from({ length: 40 }, (_, k) => versions(at(40_100 + k * 100))).flat()
    expect(new Set(seen.filter(Boolean))).toEqual(new Set([2, 3]))
  })

  it('tells the backoff of a retry from its wait for an offer', () => {
    const app = { ...web, instances: 1, backoffSeconds: 10, env: { MESOSCOPE_EXIT: '1' } }
    const { phases } = newestLaunch(run({ ...CLUSTER, actions: [submit(3000, app)] })(69_000))
    expect(phases.slice(0, 2).map(({ kind }) => kind)).toEqual(['backoff', 'offer'])
    expect(phases[0].toMs - phases[0].fromMs).toBeGreaterThan(9000)
  })

  it('starts the launch of a retry at the end of the attempt before it', () => {
    const app = { ...web, instances: 1, env: { MESOSCOPE_EXIT: '1' } }
    const { id, phases } = newestLaunch(run({ ...CLUSTER, actions: [submit(3000, app)] })(69_000))
    expect(Number(id.split('.').at(-1))).toBeGreaterThan(5)
    expect(phases.at(-1).toMs - phases[0].fromMs).toBeLessThan(15_000)
  })

  it('counts the wait for the first health check as a phase of the launch', () => {
    const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 15 }]
    const at = run({ ...CLUSTER, actions: [submit(3000, { ...web, instances: 1, healthChecks })] })
    const [during, after] = [15_000, 60_000].map((ms) => newestLaunch(at(ms)))
    expect([during.progress, during.phases.at(-1).kind]).toEqual(['underWay', 'health'])
    expect([after.progress, after.phases.at(-1).kind]).toEqual(['done', 'health'])
    expect(after.phases.at(-1).toMs - after.phases.at(-1).fromMs).toBeCloseTo(15_000, -3)
  })

  it('ends the wait for a health check after hundreds of snapshots of the app, and reopens it on a rewind', () => {
    // The fourth instance fits nowhere, and each offer that Marathon declines for it adds a snapshot.
    const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 30 }]
    const at = run({
      ...CLUSTER,
      master: { allocationIntervalMs: 20 },
      frameworks: [{ id: 'marathon', kind: 'marathon', flags: { declineOfferDurationMs: 1 } }],
      actions: [submit(3000, { ...web, cpus: 3, instances: 4, healthChecks })],
      untilMs: 42_000,
    })
    const { timesMs } = at(0).trace.series.get('app/marathon//web')
    expect(timesMs.filter((ms) => ms > 10_000 && ms < 33_000).length).toBeGreaterThan(500)
    const progress = [20_000, 41_000, 20_000].map((ms) => newestLaunch(at(ms)).progress)
    expect(progress).toEqual(['underWay', 'done', 'underWay'])
  })

  it('shows unused reservations by role', () => {
    const at = run({ ...CLUSTER, agents: [{ id: 'a', resources: 'cpus:2;mem:1024;cpus(prod):1' }], untilMs: 5000 })
    expect(agentViews(at(4000))[0]).toMatchObject({ total: { cpus: 3 }, reservedFor: [['prod', { cpus: 1 }]] })
  })

  it('never has more tasks on an active agent than the master counts as used, in random clusters', () => {
    let count = 0
    for (let seed = 1; seed <= 12 && count <= 100; seed += 1) {
      const { trace, document } = fuzzRun(seed)
      const scenario = scenarioOf(document)
      for (let at = 0; at < trace.at[trace.count - 1]; at += 777) {
        const moment = { trace, scenario, ordinal: trace.ordinalAt(at), at }
        for (const agent of agentViews(moment).filter(({ status }) => status === 'active')) {
          const tasks = tasksOn(moment, agent)
          expect(sumAmounts(tasks.map(({ amounts }) => amounts)).cpus, `${seed} ${at}`).toBeLessThanOrEqual(
            agent.used.cpus,
          )
          for (const { id, owner } of tasks) {
            const { phases } = launchOfTask(moment, owner.framework, id)
            expect(phases.every(({ fromMs, toMs }) => fromMs <= toMs && toMs <= at)).toBe(true)
            count += 1
          }
        }
      }
    }
    expect(count).toBeGreaterThan(100)
  })
})

describe('additions', () => {
  it('put the next agent into the smallest rack and its zone, if all agents have a rack', () => {
    const inRack = (id, rack_id, zone) => ({ id, attributes: { rack_id, zone, disk: 'ssd' } })
    const agents = [inRack('a', 'r1', 'east'), inRack('b', 'r1', 'east'), inRack('c', 'r2', 'west')]
    const added = { atMs: 5000, do: 'addAgent', agent: inRack('d', 'r2', 'west') }
    const placeAt = (at, more) => nextAgent({ scenario: scenarioOf({ ...CLUSTER, agents, ...more }), at }).attributes
    expect(placeAt(1000, { actions: [added] })).toEqual({ rack_id: 'r2', zone: 'west' })
    expect(placeAt(6000, { actions: [added] })).toEqual({ rack_id: 'r1', zone: 'east' })
    expect(placeAt(1000, { actions: [], agents: [...agents, { id: 'd' }] })).toBeUndefined()
  })

  it('number the next agent, and give each framework a role of its own', () => {
    expect(nextAgent({ scenario: scenarioOf(CLUSTER), at: 0 })).toEqual({
      id: 'agent-4',
      resources: CLUSTER.agents[0].resources,
    })
    const added = [...ADDED_KINDS, 'batch'].reduce(
      (document, kind) => withFramework(document, scenarioOf(document), kind, 5000),
      CLUSTER,
    )
    expect(
      scenarioOf(added)
        .frameworks.slice(1)
        .map(({ id, roles }) => `${id} ${roles}`),
    ).toEqual(['batch batch', 'marathon-2 marathon-2', 'bcs bcs', 'batch-2 batch-2'])
    const withoutBcs = { ...added, frameworks: added.frameworks.filter(({ kind }) => kind !== 'bcs') }
    const owners = allTasks(run(withoutBcs)(60_000)).map(({ owner }) => owner.framework)
    expect([owners.length, new Set(owners).size]).toEqual([12, 2])
  })

  it('extend a run that would end before the new framework acts', () => {
    expect(withFramework(TWO_FRAMEWORKS, scenarioOf(TWO_FRAMEWORKS), 'batch', 7000).untilMs).toBe(37_000)
  })
})
