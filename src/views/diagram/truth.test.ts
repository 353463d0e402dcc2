// @module-tag long
/** Compares labels and cards with the raw bodies of their rows' messages. It reads no series and no history. */
import { sampleProcess } from '#model/actions/samples.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { describe, expect, it } from 'vitest'
import { cardOf } from '../contents/cardOf.ts'
import { contentsOf } from '../contents/contents.ts'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { runOf, WORDS } from './diagram.fixture.ts'

const BATCH = { id: 'jobs', kind: 'batch', failoverTimeoutMs: 600_000 }
const job = (atMs, id) => ({ atMs, do: 'submitTasks', framework: 'jobs', tasks: [{ id, count: 2, cpus: 1, mem: 64 }] })
const BCS = { id: 'bcs', kind: 'bcs' }
const bcsProcess = (atMs, name) => ({ atMs, do: 'submitProcess', framework: 'bcs', process: sampleProcess(name) })
const container = (name) => ({ name, resources: { cpus: 0.2, mem: 64 }, exec: { command: { shell: 'serve' } } })
const pod = (atMs, id) => ({
  atMs,
  framework: 'marathon',
  ...podRequest({ id, containers: ['main', 'proxy'].map(container), scaling: { kind: 'fixed', instances: 2 } }),
})
const onAgent = (atMs, name) => ({ atMs, do: name, agent: 'agent-1' })
const link = (atMs, name) => ({ atMs, do: name, between: ['master', 'agent-1'] })
const masterRestart = (atMs) => [
  { atMs, do: 'crashMaster' },
  { atMs: atMs + 5000, do: 'restartMaster' },
]

const RESTARTS = {
  'the master': masterRestart(35_000),
  'the master, with a lost ACCEPT': [
    ...masterRestart(35_000),
    { atMs: 119_000, do: 'loseNext', from: 'driver:marathon', to: 'master', name: 'ACCEPT' },
  ],
  'the master, twice': [...masterRestart(25_000), ...masterRestart(65_000)],
  Marathon: [act(35_000, 'crashScheduler', {}), act(40_000, 'restartScheduler', {})],
  'an agent process': [onAgent(35_000, 'crashAgent'), onAgent(40_000, 'restartAgent')],
  'a host': [onAgent(35_000, 'powerOff'), onAgent(70_000, 'restartAgent')],
  'an agent with a new id': [onAgent(35_000, 'unregisterAgent'), onAgent(45_000, 'restartAgent')],
  'a link': [link(25_000, 'cutLink'), link(70_000, 'healLink')],
}

/** The later launches use other agents and other amounts than the earlier offers with the same numbers. */
function runWith(restart, frameworks = []) {
  const actions = [
    submit(10_000, { id: '/web', cpus: 1, mem: 512, instances: 3 }),
    act(20_000, 'updateApp', { app: { id: '/web', env: { V: '2' } } }),
    ...restart,
    { atMs: 110_000, do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:8;mem:4096;ports:[31000-32000]' } },
    submit(120_000, { id: '/big', cpus: 6, mem: 512 }),
    submit(130_000, { id: '/api', cpus: 2, mem: 64, instances: 2 }),
    act(140_000, 'scaleApp', { app: '/web', instances: 2 }),
  ]
  const document = cluster(actions, 155_000)
  return runOf({
    ...document,
    master: { maxAgentPingTimeouts: 2 },
    frameworks: [...document.frameworks, ...frameworks],
    actions: actions.toSorted((a, b) => a.atMs - b.atMs),
  })
}

/** All values under one of the keys, at any depth. */
function valuesOf(json, ...keys) {
  if (typeof json !== 'object' || json === null) return []
  return Object.entries(json).flatMap(([key, value]) => (keys.includes(key) ? value : valuesOf(value, ...keys)))
}

const distinct = (list) => [...new Set(list)]
const AGENT = /agent-\d/g
const APP = /\/(?:web|big|api|shop|cart)\b/g
const STATE = /TASK_[A-Z_]+/g
const matches = (text, pattern) => distinct(text.match(pattern) ?? [])

/** The agent of each full offer id, agent id and task id. */
function agentsById({ trace }) {
  const agents = new Map()
  for (let i = 0; i < trace.count; i += 1) {
    if (trace.typeOf(i) !== 'sent') continue
    const body = trace.body(i)
    for (const { id, slaveId, hostname } of body?.offers ?? []) if (id) agents.set(id, hostname).set(slaveId, hostname)
    if (trace.nameAt(i) === 'ACCEPT')
      for (const id of valuesOf(body, 'taskId')) agents.set(id, agents.get(body.offerIds[0]))
  }
  return agents
}

/** What the messages of a row name. */
function factsOf({ trace }, agents, row) {
  const sent = distinct((row.events?.records ?? row.records).map((i) => trace.sentRecordOf(i))).filter(
    (i) => trace.typeOf(i) === 'sent',
  )
  const bodies = sent.map((i) => trace.body(i))
  const text = JSON.stringify([bodies, sent.map((i) => [trace.fromAt(i), trace.toAt(i)])])
  const offers = distinct([
    ...valuesOf(bodies, 'offerId', 'offerIds'),
    ...valuesOf(bodies, 'offers').flatMap(({ id }) => id ?? []),
  ])
  const tasks = distinct(valuesOf(bodies, 'taskId'))
  const ids = [...offers, ...tasks, ...valuesOf(bodies, 'slaveId', 'agentId')]
  return {
    names: sent.map((i) => trace.nameAt(i)),
    agents: distinct([...matches(text, AGENT), ...ids.flatMap((id) => agents.get(id) ?? [])]),
    apps: distinct([
      ...matches(text, APP),
      ...matches(text, /(?:web|big|api|shop|cart)(?=\.instance-)/g).map((id) => `/${id}`),
    ]),
    states: matches(text, STATE),
    offers,
    tasks,
    // A pod's instance has one task for each container.
    instances: distinct(tasks.map((id) => id.replace(/\.(?:main|proxy)(?=\.\d+$)/, ''))),
  }
}

/** "3 agents" must be all of the row's agents, but "1 of 3 instances" is a part. */
function countFaults(text, facts) {
  const counts = [
    [/(?<!of |\d)(\d+) agents/g, facts.agents],
    [/(?<!of |\d)(\d+) offers(?! still open)/g, facts.offers],
    [/(?<!of |\d)(\d+) tasks/g, facts.tasks],
    [/(?<!of |\d)(\d+) instances/g, facts.instances],
  ]
  return counts.flatMap(([pattern, own]) =>
    [...text.matchAll(pattern)]
      .filter(([, count]) => own.length > 0 && Number(count) !== own.length)
      .map(([all]) => all),
  )
}

/** A kind of name is skipped if the records have none of that kind. */
function nameFaults(text, facts) {
  const kinds = [
    [AGENT, facts.agents],
    [APP, facts.apps],
    [STATE, facts.states],
  ]
  return kinds.flatMap(([pattern, own]) =>
    matches(text, pattern).filter((name) => own.length > 0 && !own.includes(name)),
  )
}

function cardFaults(contents, facts) {
  const groups = contents.groups ?? contents.offers?.flatMap((offer) => offer.groups ?? []) ?? []
  const count = groups.reduce((sum, group) => sum + group.count, 0)
  const isCounted = ['accept', 'launch', 'kill', 'status'].includes(contents.kind)
  return [
    isCounted && facts.tasks.length > 0 && count !== facts.instances.length && `a card with ${count} instances`,
    contents.kind === 'status' && !facts.states.includes(contents.state) && `a card with ${contents.state}`,
  ].filter(Boolean)
}

/** Only a decline with an unmet need says what the app needs, and then both its label and its card do. */
function reasonFaults(label, { kind, unmet }) {
  const namesNeed = /needs|not enough/.test(label)
  return kind === 'decline' && namesNeed !== (unmet !== null) ? ['two reasons'] : []
}

function check(run, view) {
  const { trace, scenario, end } = run
  const [agents, model] = [agentsById(run), run.diagram(view)]
  const rows = model.chaptersAt(end).flatMap(({ id, owner }) => run.rows(view, end, id).map((row) => ({ row, owner })))
  const checked = rows
    .filter(({ row }) => row.hops.length > 0)
    .map(({ row, owner }) => {
      const ordinal = Math.min(end, row.completeOrdinal)
      const [facts, at] = [factsOf(run, agents, row), trace.at[ordinal]]
      const contents = contentsOf({ trace, scenario, ordinal, at, owner }, row)
      // The last line of a decline's card is about the offers that were accepted instead.
      const card = contents ? cardOf(WORDS, { ...contents, taken: [] }, at).text : ''
      const faults = [
        ...nameFaults(`${row.label} ${card}`, facts),
        ...countFaults(row.label, facts),
        ...(contents ? [...cardFaults(contents, facts), ...reasonFaults(row.label, contents)] : []),
      ]
      return { at, facts, faults: faults.map((fault) => `${at} ms, ${row.label} [${card}]: ${fault}`) }
    })
  const laterAccepts = checked.filter(({ at, facts }) => at > 110_000 && facts.names.includes('ACCEPT'))
  return { faults: checked.flatMap(({ faults }) => faults), laterAccepts }
}

describe.each([
  ...Object.entries(RESTARTS).map(([name, restart]) => [name, restart, []]),
  ['the master, with a batch framework', [job(5000, 'a'), ...masterRestart(35_000), job(115_000, 'b')], [BATCH]],
  ['the master, with pods', [pod(5000, '/shop'), ...masterRestart(35_000), pod(115_000, '/cart')], []],
  ['the master, with BCS', [bcsProcess(5000, 'game'), ...masterRestart(35_000), bcsProcess(115_000, 'chat')], [BCS]],
])('in a run that launches again after a restart of %s', (_, restart, frameworks) => {
  const run = runWith(restart, frameworks)

  it.each([
    ['Overview', { figure: 'overview' }],
    ['Messages', { depth: 1, follow: { kind: 'all' } }],
  ])('labels and cards at %s name only what their records name', (_depth, view) => {
    const { faults, laterAccepts } = check(run, view)
    expect(faults).toEqual([])
    expect(laterAccepts.length).toBeGreaterThan(0)
  })
})
