import { describe, expect, it } from 'vitest'
import type { Fields } from '#base/json.ts'
import { portRanges } from '../resources.ts'
import { parseScenario } from '../scenario/parse.ts'
import { stateAnswer } from '#sim/components/master/answers/state.ts'
import { startRun } from '#sim/simulate.ts'
import { GET_STATE, STATE_0_22, STATE_1_11 } from './dumps.fixture.ts'
import { objectsAt, textAt, textsAt } from './dump/values.ts'
import { parseSummaryResources } from './dump/resourceValues.ts'
import { scenarioFromFiles } from './gather.ts'
import { recognise } from './recognise.ts'

function importOf(...answers: readonly Fields[]) {
  const all = scenarioFromFiles(answers.map((answer, n) => ({ name: `${n}.json`, found: recognise(answer) })))
  if (!all) throw new Error('nothing was recognised')
  return { ...all, notes: all.notes.all() }
}

/** State answered by the simulated master 5 s after the import. */
function stateOf(document: object): Fields {
  const scenario = parseScenario(document)
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
  const run = startRun(scenario.value, { checkEvery: 7 })
  run.advance({ untilMs: 5000 })
  return stateAnswer(run.view()) as Fields
}

/** Facts that an import must preserve, without order and rounding errors. */
function facts(state: Fields) {
  const hosts = new Map(objectsAt(state, 'slaves').map((agent) => [textAt(agent, 'id'), textAt(agent, 'hostname')]))
  const sums = (value: unknown) => parseSummaryResources(value).map(({ name, milli, ranges }) => [name, milli, ranges])
  const agents = objectsAt(state, 'slaves').map((agent) => ({
    host: agent['hostname'],
    attributes: agent['attributes'],
    domain: agent['domain'],
    resources: sums(agent['resources']),
    reserved: Object.entries((agent['reserved_resources'] ?? {}) as Fields).map(([role, part]) => [role, sums(part)]),
    used: 'used_resources' in agent ? sums(agent['used_resources']) : null,
    active: agent['active'],
  }))
  const frameworks = objectsAt(state, 'frameworks').map((framework) => ({
    name: framework['name'],
    roles: 'roles' in framework ? textsAt(framework, 'roles') : [framework['role']],
    active: framework['active'],
    tasks: objectsAt(framework, 'tasks')
      .map((task) => [task['id'], task['state'], hosts.get(textAt(task, 'slave_id')), sums(task['resources'])])
      .sort(),
  }))
  const byText = (a: object, b: object) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)
  return { agents: agents.sort(byText), frameworks: frameworks.sort(byText) }
}

describe('a cluster from its dump', () => {
  it('has the same agents, frameworks and tasks, in the form of Mesos 1.11', () => {
    const { document } = importOf(STATE_1_11)
    const found = facts(stateOf(document))
    const result = facts(STATE_1_11)
    // The deactivated agent of the dump was deactivated only a moment ago, so that the answers differ in `active`.
    expect(found.agents.map(({ active: _active, ...agent }) => agent)).toEqual(
      result.agents.map(({ active: _active, ...agent }) => agent),
    )
    expect(found.frameworks).toEqual(result.frameworks)
  })

  it('keeps task ids with every character that Mesos allows, and such tasks can be killed', () => {
    const ids = ['nightly@2026-12-20#3', 'ct:1:0:report #1@eu:']
    const rename = ([first, second, ...rest]: readonly Fields[]): readonly Fields[] =>
      [{ ...first, id: ids[0] }, ...(second ? [{ ...second, id: ids[1] }] : []), ...rest] as readonly Fields[]
    const [db] = objectsAt(STATE_1_11, 'frameworks').filter((framework) => objectsAt(framework, 'tasks').length > 1)
    const frameworks = objectsAt(STATE_1_11, 'frameworks').map((framework) =>
      framework === db ? { ...framework, tasks: rename(objectsAt(framework, 'tasks')) } : framework,
    )
    const { document, notes } = importOf({ ...STATE_1_11, frameworks })
    expect(notes.filter(({ key }) => key === 'taskUnreadable')).toEqual([])
    const tasks = (state: Fields) =>
      objectsAt(state, 'frameworks').flatMap((framework) => objectsAt(framework, 'tasks'))
    const running = tasks(stateOf(document)).map((task) => textAt(task, 'id'))
    expect(running).toEqual(expect.arrayContaining(ids))
    const exits = ids.map((task) => ({ atMs: 4500, do: 'finishTask', task }))
    const ended = tasks(stateOf({ ...document, actions: [...(document.actions ?? []), ...exits] }))
    expect(ended.map((task) => textAt(task, 'id'))).not.toEqual(expect.arrayContaining([ids[0]]))
  })

  it('is complete from the sums that Mesos 0.22 returns', () => {
    const { document } = importOf(STATE_0_22)
    const state = stateOf(document)
    expect(facts(state).frameworks).toEqual(facts(STATE_0_22).frameworks)
    const [agent] = objectsAt(state, 'slaves')
    expect(agent?.['used_resources']).toMatchObject({ cpus: 2, ports: '[31001-31001, 31007-31007]' })
  })

  it('is complete from the protobufs of GET_STATE, including dynamic reservations', () => {
    const { document } = importOf(GET_STATE)
    expect(document.agents[0]).toMatchObject({ resources: 'cpus:4;mem:1024;ports:[]', reserved: 'cpus(db):1' })
    const state = stateOf(document)
    expect(objectsAt(state, 'slaves')[0]).toMatchObject({
      attributes: { rack: 4 },
      used_resources: { cpus: 1, mem: 64 },
      reserved_resources: { db: { cpus: 1 } },
    })
    expect(objectsAt(state, 'frameworks')[0]).toMatchObject({
      name: 'db',
      tasks: [{ id: 'db-0', state: 'TASK_RUNNING' }],
    })
  })

  it('is the same from the operator’s stream and from separately saved answers', () => {
    const { document } = importOf(GET_STATE)
    expect(importOf({ type: 'SUBSCRIBED', subscribed: { get_state: GET_STATE['get_state'] } }).document).toEqual(
      document,
    )
    const parts = Object.entries(GET_STATE['get_state'] as Fields)
    const apart = parts.map(([name, value]) => ({ type: name.toUpperCase(), [name]: value }))
    expect(importOf(...apart).document).toEqual(document)
    expect(importOf(apart[2] as Fields).notes.map(({ key }) => key)).toContain('noAgents')
  })

  it('names the apps that are left out because the dump has no Marathon', () => {
    const { notes } = importOf(
      { slaves: objectsAt(STATE_1_11, 'slaves'), frameworks: [] },
      { id: '/new', cmd: 'sleep 9' },
    )
    expect(notes).toContainEqual({ key: 'noMarathon', params: { count: 1, names: '/new' } })
  })

  it('keeps the used resources if a summary lists no tasks', () => {
    const slaves = objectsAt(STATE_1_11, 'slaves')
    const { document, notes } = importOf({ slaves })
    expect(notes.map(({ key }) => key)).toEqual(['usedWithoutTasks'])
    const used = objectsAt(stateOf(document), 'slaves').map((agent) => parseSummaryResources(agent['used_resources']))
    expect(used).toEqual(expect.arrayContaining(slaves.map((agent) => parseSummaryResources(agent['used_resources']))))
  })

  it('uses the saved Marathon apps, including those that wait', () => {
    const web = { id: '/shop/web', cmd: './web', cpus: 0.1, mem: 128, instances: 1, tasksRunning: 1, version: 'x' }
    const waits = { id: '/shop/big', cmd: './big', cpus: 64, mem: 128, instances: 1 }
    const reason = { reason: 'InsufficientCpus', declined: 3, processed: 3 }
    const queue = [{ app: waits, count: 1, processedOffersSummary: { rejectSummaryLastOffers: [reason] } }]
    const { document, notes } = importOf(STATE_1_11, { apps: [web] }, { queue })
    const marathon = document.frameworks.find(({ kind }) => kind === 'marathon')
    const apps = (marathon as { apps: readonly Fields[] }).apps
    expect(apps.map(({ id }) => id).sort()).toEqual(['/edge', '/shop/big', '/shop/slow', '/shop/web'])
    expect(apps.find(({ id }) => id === '/shop/web')?.['cmd']).toBe('./web')
    expect(notes.find(({ key }) => key === 'waits')?.params['names']).toBe('/shop/big (InsufficientCpus)')
    const tasks = objectsAt(stateOf(document), 'frameworks').flatMap((framework) => objectsAt(framework, 'tasks'))
    expect(tasks).toHaveLength(4)
  })

  it('names the unreachable tasks, wherever the master lists them', () => {
    const [marathon, ...others] = objectsAt(STATE_1_11, 'frameworks')
    const lost = (id: string) => ({ id, name: id, slave_id: 'gone', state: 'TASK_UNREACHABLE', resources: {} })
    const dump = {
      ...STATE_1_11,
      frameworks: [
        { ...marathon, tasks: [...objectsAt(marathon, 'tasks'), lost('a')], unreachable_tasks: [lost('b')] },
        ...others,
      ],
    }
    const { document, notes } = importOf(dump)
    expect(notes.find(({ key }) => key === 'unreachable')?.params).toEqual({ count: 2, names: 'a, b' })
    expect(facts(stateOf(document)).frameworks).toEqual(facts(STATE_1_11).frameworks)
  })

  it('keeps executors of task groups, and the pods of a framework recognised as Marathon', () => {
    const [marathon, ...others] = objectsAt(STATE_1_11, 'frameworks')
    const pod = 'shop_pod.instance-5c1e7f3a-90ab-4c2d-8e1f-012345678999'
    const part = (name: string) => ({
      id: `${pod}.${name}.1`,
      name,
      executor_id: `instance-${pod}`,
      slave_id: 'master-0-S1',
      state: 'TASK_RUNNING',
      resources: { cpus: 0.5, mem: 32 },
      role: 'slave_public',
    })
    const executor = {
      executor_id: `instance-${pod}`,
      type: 'DEFAULT',
      slave_id: 'master-0-S1',
      resources: { cpus: 0.1, mem: 32 },
      role: 'slave_public',
    }
    const tasks = [...objectsAt(marathon, 'tasks'), part('web'), part('log')]
    const dump = { ...STATE_1_11, frameworks: [{ ...marathon, tasks, executors: [executor] }, ...others] }
    const { document } = importOf(dump)
    expect(document.frameworks.find(({ id }) => id === 'marathon')?.kind).toBe('marathon')
    expect(document.frameworks.find(({ id }) => id === 'marathon').pods).toMatchObject([{ id: '/shop/pod' }])
    const state = stateOf(document)
    expect(facts(state).frameworks).toEqual(facts(dump).frameworks)
    const again = objectsAt(state, 'frameworks').find(({ name }) => name === 'marathon')
    expect(objectsAt(again, 'executors')).toMatchObject([{ type: 'DEFAULT' }])
  })

  it("keeps the tasks' ports within those of their agents", () => {
    const { document } = importOf(STATE_1_11)
    const scenario = parseScenario(document)
    expect(scenario.ok && scenario.value.agents.map(({ resources }) => portRanges(resources).length)).toEqual([2, 2])
  })
})
