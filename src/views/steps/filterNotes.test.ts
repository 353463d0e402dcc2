import { randomInt, randomLcg, range } from 'd3'
import { describe, expect, it } from 'vitest'
import { playground, submit } from '../contents/contents.fixture.ts'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { activeFilters } from '#facts/history/filters.ts'
import { repeatedOffersIn } from '#facts/history/repeatedOffers.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { explain } from '#facts/why/explain.ts'
import { explainRecord } from './explainRecord.ts'
import { withFilterNotes } from './filterNotes.ts'
import { DEPTHS, stepThrough } from './steps.fixture.ts'

const app = (id, cpus, more = {}) => ({ id, cmd: 'sleep infinity', cpus, mem: 128, ...more })
const scale = (atMs, id, instances) => ({ atMs, do: 'scaleApp', framework: 'marathon', app: id, instances })
const ONE_AGENT = { agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }] }
const MESSAGES = { depth: 1, follow: { kind: 'all' } }
const plain = (text) => text.replaceAll(/\s/g, ' ')
const captions = (run) =>
  plain(
    stepThrough(run, DEPTHS.overview, WORDS)
      .map(({ step }) => step.why)
      .join(' '),
  )
const labels = (run, view) =>
  plain(
    run
      .rows(view)
      .map(({ label }) => label)
      .join('|'),
  )
const momentOf = ({ trace, scenario }, at) => ({ trace, scenario, at, ordinal: trace.ordinalAt(at) })

function seededRun(seed) {
  const random = randomInt.source(randomLcg(seed))
  const batch = (id, refuseMs) => ({
    id,
    kind: 'batch',
    role: id,
    refuseMs,
    tasks: [{ id, count: 3, cpus: random(1, 3)(), mem: 64, runMs: random(2000, 9000)() }],
  })
  const frameworks = [{ id: 'marathon', kind: 'marathon' }, batch('a', 200), batch('b', random(3000, 9000)())]
  const actions = [
    submit(app('/web', 1, { instances: 3 }), random(2000, 8000)()),
    submit(app('/prod/big', 5, { role: 'prod' }), random(8000, 15_000)()),
    { atMs: random(15_000, 25_000)(), do: 'revive', framework: 'b' },
    scale(random(25_000, 30_000)(), '/web', 1),
    { atMs: 35_000, do: 'crashMaster' },
    { atMs: 36_000, do: 'restartMaster' },
  ]
  return playground(actions, 60_000, { seed, frameworks })
}

/** Replays the allocator's timers and grants, without the series that the history reads. */
function allocatorLedger({ trace }) {
  const [filters, grants, lastGrants] = [[], [], new Map()]
  const causeOf = (i) => trace.sentRecordOf(trace.cause[i])
  const end = (ended, ordinal, how) => ended.forEach((filter) => (filter.end ??= { ordinal, how }))
  for (const i of range(trace.count)) {
    const [type, name] = [trace.typeOf(i), trace.nameAt(i)]
    if (type === 'action' && trace.body(i).do === 'crashMaster') end(filters, i, 'dropped')
    if (type === 'timer' && name.startsWith('filter/')) {
      const event = trace.timerEventOf(i)
      const isRevive = /^(?:reviveOffers|updateFramework)$/.test(trace.nameAt(causeOf(i)))
      if (event === 'armed') {
        const key = name.split('/').slice(1, 4).join()
        filters.push({ name, key, ordinal: i, untilMs: trace.due[i], answer: causeOf(causeOf(i)) })
      } else
        end(
          filters.filter((one) => one.name === name),
          i,
          event === 'fired' ? 'expired' : isRevive ? 'revived' : 'dropped',
        )
    }
    for (const { framework, role, agent } of type === 'allocation' ? trace.body(i).grants : []) {
      const key = [framework, role, agent].join()
      const filter = filters.findLast((one) => one.key === key)
      if (filter?.ordinal > lastGrants.get(key) && trace.nameAt(filter.answer) === 'DECLINE')
        grants.push(`${trace.at[i]} ${key} ${filter.end?.how ?? 'larger'}`)
      lastGrants.set(key, i)
    }
  }
  return { filters, grants }
}

it.each([1, 2, 3])(
  'states each filter and each offer’s reason as the allocator has them, seed %i',
  { tags: 'long' },
  (seed) => {
    const simulated = seededRun(seed)
    const { trace, scenario, end } = simulated
    const { filters, grants } = allocatorLedger(simulated)
    const context = { run: runIndex(trace, scenario), words: WORDS, cursor: end }
    for (const { answer, ordinal, untilMs } of filters.filter((one) => trace.nameAt(one.answer) === 'DECLINE'))
      expect(withFilterNotes(context, { hops: [{}], records: [answer] }, '')).toContain(
        ` for ${WORDS.duration(untilMs - trace.at[ordinal])},`,
      )
    for (const now of range(500, 60_000, 1000).map((at) => momentOf(simulated, at)))
      for (const key of new Set(filters.map((one) => one.key))) {
        const active = filters.filter(
          (one) => one.key === key && one.ordinal <= now.ordinal && !(one.end?.ordinal <= now.ordinal),
        )
        const ends = (list) => new Set(list.map(({ untilMs }) => untilMs))
        expect(ends(activeFilters(now, ...key.split(',')))).toEqual(ends(active))
      }
    const stated = range(trace.count)
      .filter((i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'ResourceOffersMessage')
      .flatMap((i) =>
        repeatedOffersIn(trace, i).map((one) => `${trace.at[i]} ${[one.framework, one.role, one.agent]} ${one.reason}`),
      )
    expect(stated.toSorted()).toEqual(grants.toSorted())
    expect(new Set(stated.map((text) => text.split(' ')[2]))).toEqual(
      new Set(['expired', 'revived', 'larger', 'dropped']),
    )
  },
)

describe('a decline', () => {
  it('says what it sets off, and the next offer says why it came', () => {
    const text = captions(
      playground([submit(app('/web', 2)), submit(app('/big', 3), 20_000), scale(40_000, '/web', 0)], 45_000, ONE_AGENT),
    )
    expect(text).toContain('to Marathon for 120 s, unless more becomes free there or Marathon revives offers.')
    expect(text).toContain('agent-1 is offered again because Marathon revived offers.')
    expect(text).toContain('agent-1 is offered again because more is free there than Marathon declined.')
  })

  it('is filtered for at least an allocation interval, whose end brings no offer to a suppressed role', () => {
    const frameworks = [{ id: 'marathon', kind: 'marathon', flags: { declineOfferDurationMs: 200 } }]
    const run = playground([submit(app('/big', 5))], 12_000, { ...ONE_AGENT, frameworks })
    expect(labels(run, MESSAGES)).toContain('filtered for 1 s')
    expect(captions(run)).toMatch(/because Marathon revived offers\..* to Marathon for 1 s,/)
  })

  it('has its filters in Why? as soon as its row is complete', () => {
    const run = playground([submit(app('/big', 5))], 12_000)
    const { completeOrdinal: ordinal } = run.rows(DEPTHS.overview).findLast(({ shape }) => shape === 'decline')
    expect(explain({ ...run, ordinal, at: run.trace.at[ordinal] }, { app: '/big' }).filters).toHaveLength(3)
  })
})

describe('UPDATE_FRAMEWORK', () => {
  const textIds = ({ trace, scenario }) =>
    range(trace.count)
      .filter((i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === 'UPDATE_FRAMEWORK')
      .map((i) => explainRecord(runIndex(trace, scenario), WORDS, i).id)

  it('asks for offers in one role while another stays suppressed', () => {
    const run = playground([submit(app('/prod/api', 1, { role: 'prod' })), scale(30_000, '/prod/api', 2)], 40_000)
    expect(textIds(run)).toEqual(['suppress', 'updateAddsRole', 'suppress', 'updateWants', 'suppress'])
    expect(labels(run, MESSAGES).match(/wants offers for role prod/g)).toHaveLength(2)
    expect(labels(run, DEPTHS.overview).match(/asks for offers/g)).toHaveLength(2)
  })

  it('clears no filter of a role that was never suppressed', () => {
    expect(textIds(playground([submit(app('/web', 1), 1000)], 2000))).toEqual(['updateSame'])
  })
})

it('names the role of a filter and of the next offer, if the scheduler has several', () => {
  const apps = [app('/big', 8), app('/prod/big', 8, { role: 'prod' })]
  const run = playground(
    apps.map((one) => submit(one, 20_000)),
    23_000,
    ONE_AGENT,
  )
  for (const view of [DEPTHS.overview, MESSAGES]) {
    const whys = stepThrough(run, view, WORDS).map(({ step }) => plain(step.why))
    const promises = whys.filter((why) => why.includes('will not offer'))
    expect(promises[0]).not.toContain('own filters')
    expect(promises[1]).toContain('role prod')
    expect(promises[1]).toContain('each role has its own filters')
  }
  const again = stepThrough(run, MESSAGES, WORDS).find(({ step }) => step.why.includes('offered again because'))
  expect(plain(again.step.why)).toContain('only to role *')
})
