import { describe, expect, it } from 'vitest'
import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { cardOf } from './cardOf.ts'
import { contentsAtStops, OVERVIEW, playground, submit, WEB } from './contents.fixture.ts'
import { contentsOf, openWaitAfter } from './contents.ts'

const textsOf = (run, kind, depth = OVERVIEW) =>
  contentsAtStops(run, depth).flatMap(({ contents, text }) => (contents?.kind === kind ? text : []))
const update = (app, atMs = 20_000) => ({ atMs, do: 'updateApp', framework: 'marathon', app })
const NEVER_HEALTHY = { MESOSCOPE_HEALTHY_AFTER: 'never' }

/** What the diagram shows below a row once the cursor has moved on to a time. */
function textAt(run, { request, row }, at) {
  const contents = openWaitAfter({ ...request, ordinal: run.trace.ordinalAt(at), at }, row)
  return contents && cardOf(WORDS, contents, at).text
}

describe('a launch', () => {
  const run = playground([submit(WEB)])

  it('carries a request, offers, an accept with its rest, tasks and their status', () => {
    const texts = contentsAtStops(run).flatMap(({ request, text }) => (request.at > 10_000 && text) || [])
    expect(texts).toEqual([
      'The request: add /web × 3; 1 CPU, 512 MB each',
      'Offered: agent-1: 4 CPUs, 4 GB; agent-2: 4 CPUs, 4 GB; agent-3: 4 CPUs, 4 GB',
      'Accepted: /web × 3 on agent-1, and 1 CPU goes back',
      'Declined: agent-2: not needed; agent-3: not needed; filtered for 120 s',
      'To launch: /web × 3; on agent-1',
      'To launch: /web × 3; on agent-1',
      'The status of /web × 3; TASK_STARTING; on agent-1',
      'The status of /web × 3; TASK_RUNNING; on agent-1',
    ])
  })

  it.each([1, 2, 3])('has these kinds at depth %i too', (depth) => {
    const kinds = new Set(contentsAtStops(run, { depth }).map(({ contents }) => contents?.kind))
    expect([...kinds]).toEqual(expect.arrayContaining(['request', 'offer', 'accept', 'decline', 'launch', 'status']))
  })

  it('shows nothing at its result', () => {
    expect(textAt(run, contentsAtStops(run).at(-1), 20_000)).toBeNull()
  })

  it('counts the containers of a pod as one instance, with its executor', () => {
    const container = (name) => ({ name, resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'serve' } } })
    const body = { id: '/pair', containers: ['a', 'b'].map(container) }
    const pod = playground([
      { atMs: 10_000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body },
    ])
    expect(textsOf(pod, 'request')).toEqual(['The request: add /pair; 2.1 CPUs, 160 MB'])
    expect(textsOf(pod, 'accept')).toEqual(['Accepted: /pair on agent-1, and 1.9 CPUs go back'])
    expect(textsOf(pod, 'launch')).toContain('To launch: /pair; on agent-1')
  })

  it('shows the tasks that are submitted to a batch framework', () => {
    const tasks = [{ id: 'etl', cpus: 2, mem: 256, count: 3 }]
    const frameworks = [{ id: 'jobs', kind: 'batch', tasks: [] }]
    const job = playground([{ atMs: 5000, do: 'submitTasks', framework: 'jobs', tasks }], 20_000, { frameworks })
    expect(textsOf(job, 'request')).toEqual(['The request: add etl × 3; 2 CPUs, 256 MB each'])
  })

  it('says what scaling keeps and removes, in at most eight blocks', () => {
    const scaled = playground([submit({ ...WEB, instances: 12 }), update({ id: '/web', instances: 2 })])
    const { contents, text } = contentsAtStops(scaled).findLast((stop) => stop.contents?.kind === 'request')
    expect(text).toBe('The request: keep /web × 2, remove /web × 10; 1 CPU, 512 MB each')
    const { pieces, note } = cardOf(WORDS, contents, 0).lines[1]
    expect([pieces.length, pieces.filter(({ isStruck }) => isStruck).length, note]).toEqual([8, 6, '12 in total'])
    expect(textsOf(scaled, 'kill')).toEqual(['To kill: /web × 10; on 3 agents'])
  })

  it('shows three of many agents, and their total', () => {
    const agents = [{ id: 'agent', count: 40, resources: 'cpus:4;mem:4096' }]
    expect(textsOf(playground([submit(WEB)], 12_000, { agents }), 'offer').at(-1)).toMatch(
      /agent-3: 4 CPUs, 4 GB; 40 agents: 160 CPUs, 160 GB in total$/,
    )
  })
})

describe('a decline', () => {
  it.each([
    [{ cpus: 6 }, '2 CPUs short'],
    [{ mem: 5120 }, '1 GB short'],
    [{ constraints: [['rack', 'IS', 'a']] }, 'blocked by rack:IS:a'],
    [{ requirePorts: true, portDefinitions: [{ port: 80 }] }, 'needs port 80'],
  ])('names what is unmet for %j, also at the result', (app, text) => {
    const run = playground([submit({ ...WEB, ...app })])
    const stop = contentsAtStops(run).findLast(({ contents }) => contents?.kind === 'decline')
    const card = `Declined: agent-1: ${text}; agent-2: ${text}; agent-3: ${text}; filtered`
    expect(stop.text).toBe(`${card} until Marathon asks again at 11.2 s`)
    expect(textAt(run, stop, 20_000)).toBe(`${card} for 120 s, unless more becomes free or Marathon revives offers`)
    const hidden = contentsOf({ ...stop.request, hidesCauses: true }, stop.row)
    expect(hidden.unmet).toBeNull()
    expect(hidden.offers.map(({ reason }) => reason)).toEqual([null, null, null])
  })

  it('names a role', () => {
    const frameworks = [{ id: 'marathon', kind: 'marathon', roles: ['web'] }]
    const run = playground([submit({ ...WEB, acceptedResourceRoles: ['web'] })], 20_000, { frameworks })
    expect(textsOf(run, 'decline').at(-1)).toBe(
      'Declined: agent-1: wrong role; agent-2: wrong role; agent-3: wrong role; filtered until Marathon asks again at 11.2 s',
    )
  })

  it.each([
    [1, 'a-1: 1 CPU short; b-1: 1 GB short; c-1: blocked by disk:IS:ssd'],
    [70, '70 agents: 1 CPU short; 70 agents: 1 GB short; 70 agents: blocked by disk:IS:ssd'],
  ])('has all three reasons, with %i agents for each', { tags: 'long' }, (count, text) => {
    const agents = [
      { id: 'a', count, resources: 'cpus:1;mem:8192;ports:[31000-32000]', attributes: 'disk:ssd' },
      { id: 'b', count, resources: 'cpus:4;mem:1024;ports:[31000-32000]', attributes: 'disk:ssd' },
      { id: 'c', count, resources: 'cpus:4;mem:8192;ports:[31000-32000]', attributes: 'disk:hdd' },
    ]
    const app = { ...WEB, cpus: 2, mem: 2048, constraints: [['disk', 'IS', 'ssd']] }
    const stop = contentsAtStops(playground([submit(app)], 12_000, { agents })).findLast(
      ({ row }) => row.shape === 'decline',
    )
    expect(stop.text).toBe(`Declined: ${text}; filtered until Marathon asks again at 11.2 s`)
    expect(stop.row.drawnLabel).toBe(`declines ${3 * count} offers`)
  })
})

describe('shares', () => {
  it('are divided by their weights, and name open offers', () => {
    const texts = textsOf(runOf('weighted-roles'), 'shares')
    expect(texts[1]).toMatch(
      /fwB: 0% ✓ gets agent-2, nothing allocated; fwA: 50%, 50% of the CPUs \(all in open offers\)/,
    )
    expect(texts[2]).toMatch(
      /fwB: 17% ✓ gets agent-3, 1 task: 33% of the CPUs ÷ weight 2; fwA: 33%, 1 task: 33% of the CPUs$/,
    )
  })

  it.each([
    [1, 'skipped: it just left these resources unused', 'what it left unused when it accepted this agent'],
    [20, 'skipped: it has declined this agent', 'it declined this agent earlier'],
  ])('say why a rival with tasks of %i CPUs is skipped, as the caption does', (cpus, drawn, told) => {
    const frameworks = [
      {
        id: 'first',
        kind: 'batch',
        refuseMs: 60_000,
        tasks: [
          { id: 'a', cpus, mem: 64 },
          { id: 'huge', cpus: 50, mem: 64 },
        ],
      },
      {
        id: 'second',
        kind: 'batch',
        refuseMs: 0,
        tasks: [
          { id: 'b', cpus: 3, mem: 64 },
          { id: 'c', cpus: 3, mem: 64, atMs: 3000 },
        ],
      },
    ]
    const run = playground([], 8000, { agents: [{ id: 'agent', resources: 'cpus:12;mem:4096' }], frameworks })
    const { row } = contentsAtStops(run).findLast(({ text }) => text?.includes(drawn))
    expect(row.drawnSentences.join()).toContain(told)
  })
})

describe('a wait', () => {
  const pingsOf = (run) => contentsAtStops(run).find(({ row }) => row.events?.kind === 'ping')

  it('counts missed pings until the agent is unreachable', () => {
    const run = playground([submit(WEB), { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }], 140_000)
    expect(textsOf(run, 'wait')).toEqual([
      'Waiting: ping 1 of 5: no answer, 15 s each',
      'Waiting: 5 of 5 pings missed, 15 s each',
    ])
    expect(textAt(run, pingsOf(run), 80_000)).toBe('Waiting: ping 4 of 5: no answer, 15 s each')
    expect(textsOf(run, 'wait', { depth: 3, follow: { kind: 'all' } }).length).toBeGreaterThan(0)
  })

  it('ends when the agent answers again', () => {
    const link = { between: ['master', 'agent-1'] }
    const run = playground(
      [
        { atMs: 20_000, do: 'cutLink', ...link },
        { atMs: 50_000, do: 'healLink', ...link },
      ],
      100_000,
    )
    expect(textAt(run, pingsOf(run), 49_000)).toBe('Waiting: ping 2 of 5: no answer, 15 s each')
    expect(textAt(run, pingsOf(run), 70_000)).toBeNull()
  })

  it('fills the timeout of a launch that was lost', () => {
    const lose = { atMs: 9000, do: 'loseNext', from: 'driver:marathon', to: 'master', name: 'ACCEPT' }
    const run = playground([lose, submit(WEB)], 330_000)
    const stop = contentsAtStops(run).find(({ contents }) => contents?.kind === 'wait')
    expect(textAt(run, stop, 161_005)).toBe('Waiting: launch timeout: 150 of 300 s')
  })

  it('fills the executor’s registration timeout, which comes before Marathon’s', () => {
    const run = playground([submit({ ...WEB, instances: 1, env: { MESOSCOPE_REGISTER: 'fail' } })], 65_000)
    const stop = contentsAtStops(run).findLast(({ contents }) => contents?.kind === 'launch')
    expect(textAt(run, stop, stop.request.at + 38_100)).toBe('Waiting: executor registration timeout: 38 of 60 s')
  })

  it('fills a backoff, and the grace period of BCS', () => {
    const run = playground([submit({ ...WEB, cmd: 'exit 1', instances: 1, backoffSeconds: 20 })], 25_000)
    const stop = contentsAtStops(run).find(({ contents }) => contents?.kind === 'wait')
    expect([stop.text, textAt(run, stop, stop.request.at + 5000)]).toEqual([
      'Waiting: backoff: 0 of 20 s',
      'Waiting: backoff: 5 of 20 s',
    ])
    expect(textsOf(runOf('bcs-launch'), 'wait')).toContainEqual(
      expect.stringMatching(/start grace period: \d+ of 10 s/),
    )
  })
})

describe('a failing health check', () => {
  it.each([
    [{ protocol: 'COMMAND', command: { value: './healthy' }, delaySeconds: 1 }, 3],
    [{ protocol: 'HTTP', portIndex: 0 }, 4],
  ])('of %j is one note in the grace period, and then counts up to its limit', (check, limit) => {
    const healthChecks = [{ ...check, intervalSeconds: 5, timeoutSeconds: 2, gracePeriodSeconds: 30 }]
    const run = playground([submit({ ...WEB, env: NEVER_HEALTHY, healthChecks })], 50_000)
    const stops = contentsAtStops(run).filter(({ contents }) => contents?.kind === 'check')
    const notes = stops.filter(({ row }) => row.events.kind === 'checkFails')
    expect(notes.map(({ row, text }) => [row.label, text])).toEqual([
      [
        '/web × 3 fail their health checks in the grace period',
        'The health check of /web: 1 failure, not counted: grace period',
      ],
    ])
    expect(textAt(run, notes[0], notes[0].request.at + 16_000)).toMatch(/4 failures, not counted/)
    expect(stops.at(-1).text).toBe(`The health check of /web: 1 failure, killed after ${limit} in a row`)
  })

  it('is no longer shown once it has passed', () => {
    const healthChecks = [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 5, timeoutSeconds: 2 }]
    const run = playground([submit({ ...WEB, env: { MESOSCOPE_HEALTHY_AFTER: '12' }, healthChecks })], 50_000)
    const note = contentsAtStops(run).find(({ row }) => row.events?.kind === 'checkFails')
    expect(textAt(run, note, 45_000)).toBeNull()
  })
})

it('does not call the pieces of an agent too small, which BCS declines to get them as one offer', () => {
  const declines = contentsAtStops(runOf('bcs-crash')).filter(({ contents }) => contents?.kind === 'decline')
  expect(declines.map(({ text }) => text.replaceAll(/\s/g, ' '))).toContain(
    'Declined: node-1: 4 CPUs, 4 GB; filtered for 1 s',
  )
  expect(declines.filter(({ contents }) => contents.unmet)).toEqual([])
})

it.each([OVERVIEW, { depth: 2 }])('shows the tasks that an agent reports to a new master, in %o', (depth) => {
  const failover = [
    { atMs: 15_000, do: 'crashMaster' },
    { atMs: 16_000, do: 'restartMaster' },
  ]
  const texts = textsOf(playground([submit(WEB), ...failover], 40_000), 'report', depth)
  expect([...new Set(texts)]).toEqual(['Reported tasks: /web × 3; TASK_RUNNING; on agent-1'])
})

it('names at a result the shortage that an agent has now', () => {
  const agents = [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
  const actions = [
    submit({ ...WEB, cpus: 1, mem: 1300 }),
    submit({ ...WEB, id: '/big', cpus: 3, mem: 256, instances: 1 }, 20_000),
    update({ id: '/web', instances: 2 }, 26_500),
  ]
  const run = playground(actions, 30_000, { agents })
  const stop = contentsAtStops(run).find(({ contents }) => contents?.unmet?.app === '/big')
  expect(textAt(run, stop, 26_000)).toContain('agent-1: 2 CPUs short')
  expect(textAt(run, stop, 30_000)).toContain('agent-1: now 1 CPU short')
})

it('says on a decline which app got the other offer', () => {
  const run = playground([submit({ ...WEB, id: '/big', cpus: 6 }), submit(WEB)])
  const request = { ...run, ordinal: run.trace.ordinalAt(12_000), at: 12_000 }
  const { id, owner } = run
    .diagram(OVERVIEW)
    .chaptersAt(request.ordinal)
    .find(({ subject }) => subject === '/big')
  const row = run.rows(OVERVIEW, request.ordinal, id).find(({ shape }) => shape === 'decline')
  expect(textAt(run, { request: { ...request, owner }, row }, 12_000)).toContain(
    '2 CPUs short; the offer of agent-1 went to /web',
  )
})

it.each([
  ['eng', true],
  ['eng/ci', false],
])('blames the limit of eng for a skipped framework in %s: %s', (role, isBlamed) => {
  const batch = (id, count, cpus, more) => ({
    id,
    kind: 'batch',
    tasks: [{ id, count, cpus, mem: 64, runMs: null, ...more }],
  })
  const run = playground([], 20_000, {
    roles: { eng: { quota: { limits: 'cpus:1' } } },
    agents: [{ id: 'agent-1', resources: 'cpus:12;mem:8192' }],
    frameworks: [
      { ...batch('builds', 2, 1, { perOffer: null }), role, refuseMs: 60_000 },
      { ...batch('reports', 3, 3), role: 'sales', refuseMs: 0 },
    ],
  })
  const skipped = contentsAtStops(run).flatMap(
    ({ contents }) => contents?.rivals?.filter((one) => one.skipReason) ?? [],
  )
  expect(skipped.length).toBeGreaterThan(0)
  expect(skipped.some(({ limit }) => limit !== null)).toBe(isBlamed)
})
