import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { formatResources, parseLabels, labelsText, resourcesOf, scalar } from '#model/resources.ts'
import { Cluster } from '../cluster.ts'
import { type Loose, TestCluster } from '../cluster.fixture.ts'
import { Scheduler } from '../scheduler/scheduler.fixture.ts'

const LABELS = [
  { key: 'a:b', value: 'x,y; {z} 100%' },
  { key: 'owner', value: '运维' },
]

function reserved(name: string, value: number, role: string, labels: readonly object[] = []) {
  const reservation = { type: 'DYNAMIC', role, ...(labels.length > 0 ? { labels: { labels } } : {}) }
  return { name, type: 'SCALAR', scalar: { value }, reservations: [reservation] }
}

function cluster(frameworks: readonly object[] = [], agent: object = {}) {
  const agents = [{ id: 'node', resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-32000]', ...agent }]
  const live = new TestCluster({ version: 1, agents, frameworks })
  const slave = () => live.json<Loose>('GET', '/slaves').slaves[0]
  const send =
    (type: string) =>
    (resources: readonly object[], more: object = {}) =>
      live.ask('POST', '/api/v1', {
        type,
        [type.toLowerCase()]: { agent_id: { value: slave().id }, resources, ...more },
      }).status
  const listed = () => slave().reserved_resources_full
  return { live, listed, reserve: send('RESERVE_RESOURCES'), unreserve: send('UNRESERVE_RESOURCES') }
}

it('any labels survive the text of resources', async () => {
  const word = fc.string({ unit: fc.constantFrom(...'a2c%,;:(){}[] \n界') })
  const survives = fc.property(fc.dictionary(word, word), (labels) => {
    const [read] = resourcesOf(formatResources([{ ...scalar('cpus', 1, 'a'), labels: labelsText(labels) }]))
    expect(parseLabels(read?.labels ?? '')).toEqual(labels)
  })
  await fc.assert(survives, { seed: 1 })
})

describe("an operator's reservations", () => {
  it('are kept apart by role and labels, and can be removed as they are listed', () => {
    const { listed, reserve, unreserve } = cluster()
    const [plain, labelled, other] = [
      reserved('cpus', 1, 'a'),
      reserved('cpus', 2, 'a', LABELS),
      reserved('mem', 9, 'b'),
    ]
    expect(reserve([plain, labelled, other])).toBe(202)
    expect(listed()).toMatchObject({
      a: [plain, { ...labelled, reservation: { labels: { labels: LABELS } } }],
      b: [other],
    })
    expect(unreserve([reserved('cpus', 2, 'a')])).toBe(409)
    expect(unreserve([reserved('cpus', 1, 'a', LABELS.slice(1))])).toBe(409)
    expect(unreserve([reserved('cpus', 1, 'a', LABELS.toReversed())])).toBe(202)
    expect(unreserve([...listed().a, ...listed().b])).toBe(202)
    expect(listed()).toEqual({})
  })

  it('are all made or none', () => {
    const { listed, reserve } = cluster()
    const one = reserved('cpus', 3, 'a')
    expect(reserve([one, reserved('cpus', 3, 'b')])).toBe(409)
    expect(reserve([one, reserved('cpus', 1, 'a', [...LABELS, ...LABELS])])).toBe(400)
    expect(reserve([{ ...one, allocation_info: { role: 'a' } }])).toBe(400)
    expect(reserve([one], { source: [reserved('cpus', 3, 'b')] })).toBe(501)
    expect(listed()).toEqual({})
  })

  it("include the scenario's, and an action without labels removes them", () => {
    const { live, listed, reserve, unreserve } = cluster([], { reserved: 'cpus(a):1' })
    expect([unreserve([reserved('cpus', 1, 'a')]), reserve([reserved('cpus', 2, 'a')])]).toEqual([202, 202])
    live.ask('POST', '/live/actions', { do: 'unreserve', agent: 'node', role: 'a', resources: 'cpus:2' })
    expect(listed()).toEqual({})
  })

  it('are used by apps, pods and batch tasks of their role, and survive a failover and a resume', () => {
    const { live, listed, reserve } = cluster([
      { id: 'marathon', kind: 'marathon', roles: ['a'] },
      { id: 'batch', kind: 'batch', roles: ['a'] },
    ])
    expect(reserve([reserved('cpus', 1, 'a'), reserved('cpus', 3, 'a', LABELS)])).toBe(202)
    const container = { name: 'c', resources: { cpus: 1, mem: 32 }, exec: { command: { shell: 'sleep 999' } } }
    live.ask('POST', '/v2/apps', { id: '/a', cmd: 'sleep 999', cpus: 1.5, mem: 32 })
    live.ask('POST', '/v2/pods', { id: '/p', containers: [container] })
    live.ask('POST', '/live/actions', { do: 'submitTasks', framework: 'batch', tasks: [{ id: 't', cpus: 1, mem: 32 }] })
    live.wait(40_000)
    expect(live.json<Loose>('GET', '/tasks').tasks.map(({ state }: Loose) => state)).toEqual(
      Array(3).fill('TASK_RUNNING'),
    )

    const before = listed()
    live.ask('POST', '/live/actions', [{ do: 'crashMaster' }, { do: 'restartMaster' }])
    live.wait(60_000)
    expect(listed()).toEqual(before)
    const resumed = new TestCluster((Cluster.resume(JSON.parse(JSON.stringify(live.cluster.saved))) as Loose).value)
    expect(resumed.json('GET', '/slaves')).toEqual(live.json('GET', '/slaves'))
  })
})

it.each([[LABELS], [[]]])(
  "a scheduler's reservation with the labels %j takes a task, and is offered again",
  (labels) => {
    const { live, listed } = cluster()
    const scheduler = new Scheduler(live, { user: 'u', name: 'n', role: 'a' })
    const nextOffer = () => {
      live.wait(3000)
      return scheduler.events('OFFERS').at(-1).offers.offers[0]
    }
    const accept = ({ id }: Loose, ...operations: object[]) =>
      scheduler.call('ACCEPT', { offer_ids: [id], operations, filters: { refuse_seconds: 0 } })
    const first = nextOffer()
    const resources = [reserved('cpus', 1, 'a', labels)]
    const task = {
      name: 't',
      task_id: { value: 't' },
      agent_id: first.agent_id,
      resources,
      command: { value: 'sleep 99' },
    }
    accept(
      first,
      { type: 'RESERVE', reserve: { resources: [reserved('cpus', 3, 'a', labels)] } },
      { type: 'LAUNCH', launch: { task_infos: [task] } },
    )
    const second = nextOffer()
    expect(scheduler.states()).toEqual(['TASK_STARTING'])
    const own = second.resources.filter(({ role }: Loose) => role === 'a')
    expect(own).toMatchObject([reserved('cpus', 2, 'a', labels)])
    accept(second, { type: 'UNRESERVE', unreserve: { resources: own } })
    expect(listed()).toMatchObject({ a: resources })
  },
)
