import { describe, expect, it } from 'vitest'
import { rowText, runOf } from './diagram.fixture.ts'
import { statesCausedBy } from '#facts/records/effects.ts'

const ALL = { kind: 'all' } as const
const submit = (id: string, instances: number, atMs = 10_000) => ({
  atMs,
  do: 'submitApp',
  framework: 'marathon',
  app: { id, cmd: 'serve', cpus: 1, mem: 512, instances },
})
const cluster = (actions: readonly object[], untilMs: number, count = 3) => ({
  version: 1,
  seed: 1,
  agents: [{ id: 'agent', count, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions,
  untilMs,
})
const next = (what: string, from: string, to: string, name: string, more = {}) => ({
  atMs: 9000,
  do: what,
  from,
  to,
  name,
  ...more,
})

/** A run, and the rows of the chapter that is open at its end. */
function lastChapter(document: unknown) {
  const run = runOf(document)
  const body = (view = {}, cursor = run.end) => {
    const diagram = run.diagram(view)
    return diagram.bodyAt(diagram.chaptersAt(cursor).findLast(({ kind }) => kind === 'launch').id, cursor)
  }
  const rows = (view = {}, cursor = run.end) => body(view, cursor).slice(0, Infinity)
  const sent = (name: string) =>
    Array.from({ length: run.end }, (_, i) => i).filter(
      (i) => run.trace.typeOf(i) === 'sent' && run.trace.text(run.trace.name[i]) === name,
    )
  return { ...run, body, rows, sent, text: (view = {}) => rows(view).map(rowText).join('\n') }
}

describe('a launch of three instances', () => {
  const run = lastChapter(cluster([submit('/web', 3)], 12_000))

  it('has states on the rows of the Overview', () => {
    const rows = run.rows({ figure: 'overview' })
    expect(rows.map(({ shape, marks }) => marks.map(({ of, state }) => `${of} ${state}`).join(', ') || shape)).toEqual([
      'instance scheduled',
      'message',
      'pause',
      'instance provisioned',
      'task staging',
      'offer declined',
      'executor starting',
      'process running',
      'task starting, instance starting',
      'task running, instance running',
    ])
  })

  it('follows one instance Inside, with the messages that it shares', () => {
    expect(run.text({ depth: 2 })).toMatchSnapshot()
    expect(run.body({ depth: 2 }).follow.current.label).toBe('instance 1 of 3')
  })

  it('counts the rows that following hides', { tags: 'long' }, () => {
    const events = (view) => {
      const open = run.rows(view).flatMap(({ fold }) => fold?.ordinal ?? [])
      return run.rows({ ...view, open }).filter(({ records }) => records.length > 0).length
    }
    for (const { value } of run.body({ depth: 3 }).follow.choices()) {
      const view = { depth: 3, follow: value }
      expect(run.body(view).hidden > 0).toBe(value.kind === 'instance')
      if (value.kind !== 'instance') expect(events(view)).toBe(events({ depth: 3, follow: ALL }))
    }
  })

  it('shows a revealed record that the depth, following or a hidden lane leaves out', () => {
    const record = run.sent('ACKNOWLEDGE').at(-1)
    for (const view of [{ figure: 'overview' }, { depth: 1 }, { depth: 3, follow: ALL, hidden: ['master'] }]) {
      expect(run.body(view).indexOf(record)).toBe(-1)
      const body = run.body({ ...view, revealed: [record] })
      expect(body.slice(body.indexOf(record), Infinity)[0].records).toEqual([record])
    }
  })

  it('keeps the client lane hidden for an action that changes no program', () => {
    const lost = { atMs: 5000, do: 'loseNext', from: 'master', to: 'agent-1' }
    const { diagram, end } = runOf(cluster([lost], 6000))
    const model = diagram({ depth: 3, hidden: ['client'] })
    const lanes = model.bodyAt(model.chaptersAt(end).at(-1).id, end).lanes.map(({ id }) => id)
    expect([lanes.includes('master'), lanes.includes('client')]).toEqual([true, false])
  })

  it('keeps its lanes from step to step, and draws a message in flight last', () => {
    const [accept] = run.sent('ACCEPT')
    const ids = (cursor: number) => run.body({ depth: 2 }, cursor).lanes.map(({ id }) => id)
    expect(ids(accept)).toEqual(ids(run.end))
    expect(ids(accept).join(' ')).toBe(
      'client marathon driver:marathon master allocator agent-1 execdriver executor task',
    )
    expect(rowText(run.rows({ depth: 1 }, accept).at(-1))).toMatch(/^marathon ⋯ master ACCEPT/)
  })

  it('names messages in the dialect', () => {
    expect(run.text({ depth: 1, dialect: 'driver' })).toContain('ACCEPT (LaunchTasksMessage)')
    expect(run.text({ depth: 1, dialect: 'http' })).toContain('master → marathon OFFERS')
  })

  it('lists all states that a message caused', () => {
    const states = statesCausedBy(run.trace, run.scenario, run.sent('ACCEPT')[0])
    const machines = new Set(states.map((i) => run.trace.text(run.trace.from[i]).split(':')[0]))
    expect([...machines]).toEqual(expect.arrayContaining(['master/offer', 'master/task']))
  })
})

describe('a late launch and a lost update', () => {
  const faults = [
    next('loseNext', 'agent-1', 'master', 'StatusUpdateMessage'),
    next('delayNext', 'master', 'agent-1', 'RunTaskMessage', { byMs: 4000 }),
  ]
  const run = lastChapter(cluster([...faults, submit('/web', 1)], 30_000))

  it('shows both mishaps, the retry and the acknowledgement at Messages', () => {
    expect(run.text({ depth: 1 })).toMatchSnapshot()
  })

  it.each([{ figure: 'overview' }, { depth: 1 }, { depth: 2 }, { depth: 3 }])('tells the same story in %o', (view) => {
    const rows = run.rows(view)
    const late = rows.find(({ remark }) => remark === 'delayed by 4 s')
    expect(rows[late.hops[0].sentAfter].records).toContain(run.sent('ACCEPT')[0])
    expect(run.text(view)).toMatch(/agents?(-1)? × master[^]*releases the queued (TASK_RUNNING|“running”)/)
    expect(run.text(view)).toMatch(/queued for 10 s|\(queued\)/)
  })

  it("hides the text of the master's mark in the Overview if it is ahead of the repeated update", () => {
    const row = run.rows({ figure: 'overview' }).find(({ marks }) => marks?.some(({ hidesText }) => hidesText))
    expect(row.label).toMatch(/starting$/)
    expect(row.marks.map(({ state, hidesText = false }) => [state, hidesText])).toEqual([
      ['running', true],
      ['starting', false],
    ])
  })

  it('does not repeat a note of the Overview in its mark', () => {
    const dead = runOf('dead-host')
    const diagram = dead.diagram({ figure: 'overview' })
    const fault = diagram.chaptersAt(dead.end).find(({ kind }) => kind === 'fault')
    const rows = diagram.bodyAt(fault.id, dead.end).slice(0, Infinity)
    expect(rows.find(({ events }) => events?.kind === 'agentUnreachable').marks).toMatchObject([{ hidesText: true }])
  })

  it('lets two messages slope that cross, unless one only acknowledges to an executor', () => {
    const text = lastChapter(cluster([submit('/web', 3)], 12_000)).text({ depth: 3, follow: ALL })
    expect(text).toMatch(/master ↘ driver:marathon TASK_/)
    expect(text).toMatch(/driver:marathon ↘ master ACKNOWLEDGE/)
    expect(run.text({ depth: 3 })).toContain('agent-1 → execdriver StatusUpdateAcknowledgementMessage: TASK_STARTING')
  })

  it('folds pings, and opens the fold', () => {
    const { fold, label } = run.rows({ depth: 3, follow: ALL }).find((row) => row.label.includes('Ping'))
    expect(label).toBe('6 messages: PingSlaveMessage, PongSlaveMessage')
    expect(run.text({ depth: 3, follow: ALL, open: [fold.ordinal] }).match(/→ \S+ P[io]ngSlaveMessage/g)).toHaveLength(
      6,
    )
  })
})

it('shows both copies of a duplicated message', () => {
  const run = lastChapter(
    cluster([next('duplicateNext', 'master', 'agent-1', 'RunTaskMessage'), submit('/web', 1)], 12_000),
  )
  const copies = run
    .rows({ depth: 1 })
    .filter(({ hops, label }) => hops[0]?.from === 'master' && label.startsWith('RunTask'))
  expect(copies.map(({ remark }) => remark)).toEqual([undefined, 'duplicate'])
})

it('shows the launch of each of two apps that are submitted together', () => {
  const run = runOf(cluster([submit('/a', 1), submit('/b', 1)], 12_000))
  const first = run
    .diagram({})
    .chaptersAt(run.end)
    .find(({ subject }) => subject === '/a')
  for (const depth of [1, 2] as const) {
    const rows = run.rows({ depth }, run.end, first.id)
    expect(new Set(rows.flatMap(({ owner }) => owner?.app ?? []))).toEqual(new Set(['/a']))
    expect(rows.map(rowText).join()).toContain('[instance running]')
  }
})

it('folds the declines of a large cluster, and lets most of its agents share a lane', () => {
  const run = lastChapter(cluster([submit('/web', 1)], 12_000, 60))
  expect(run.text({ depth: 1 })).toMatch(/\d\d messages: DECLINE/)
  const start = run.diagram({ depth: 1 }).bodyAt(run.diagram({}).chaptersAt(run.end)[0].id, run.end)
  expect(start.lanes.length).toBeLessThan(20)
})

it('shows at every depth that Marathon exits and is started again while no master leads', () => {
  const run = runOf(cluster([submit('/web', 1), { atMs: 20_000, do: 'crashMaster' }], 60_000))
  for (const view of [{ figure: 'overview' }, { depth: 1 }, { depth: 3 }] as const)
    expect(run.rows(view).map(rowText).join('\n')).toMatch(/\[master down\][^]*Marathon is restarted \[scheduler/)
})

describe('rows of the Overview', () => {
  const figure = 'overview'

  it('mark no instance of another app that the same offer launches', () => {
    const big = submit('/big', 1, 10_100)
    const text = lastChapter(cluster([submit('/web', 1), { ...big, app: { ...big.app, cpus: 9 } }], 12_000)).text({
      figure,
    })
    expect(text).toContain('offers agent-1')
    expect(text).not.toContain('instance provisioned')
  })

  it('show the wait before a scheduler asks for offers again, and the one after', () => {
    const rows = lastChapter(cluster([submit('/web', 1), submit('/api', 1, 12_000)], 20_000)).rows({ figure })
    expect(rows.slice(1, 5).map(({ shape }) => shape)).toEqual(['pause', 'message', 'pause', 'message'])
    expect(rows[1].label).toContain('until Marathon revives offers')
    expect(rows[2].label).toBe('Marathon asks for offers')
    expect(rows.flatMap(({ marks = [] }) => marks.map(({ state }) => state))).not.toContain('offered')
  })

  it('show the restart of Marathon above its new subscription', () => {
    const run = runOf(
      cluster(
        [
          { atMs: 5000, do: 'crashMaster' },
          { atMs: 20_000, do: 'restartMaster' },
        ],
        40_000,
      ),
    )
    const { id } = run
      .diagram({ figure })
      .chaptersAt(run.end)
      .find(({ fromMs }) => fromMs === 20_000)
    expect(run.rows({ figure }, run.end, id).map(rowText).join(' ')).toMatch(/Marathon is restarted.*subscribes/)
  })
})

it('calls a message late although another link is slower', () => {
  const actions = [next('delayNext', 'master', 'agent-1', 'RunTaskMessage', { byMs: 300 }), submit('/web', 12)]
  const network = { links: [{ between: ['master', 'agent-3'], latencyMs: [400, 400] }] }
  const text = lastChapter({ ...cluster(actions, 14_000), network }).text({ depth: 1 })
  expect(text).toMatch(/agent-1 RunTaskMessage.*!delayed/)
  expect(text).toMatch(/agent-3 RunTaskMessage/)
  expect(text).not.toMatch(/agent-3 RunTaskMessage.*!delayed/)
})
