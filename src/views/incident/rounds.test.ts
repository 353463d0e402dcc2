// @module-tag long
import { once } from '#base/once.ts'
import { describe, expect, it } from 'vitest'
import { cardOf } from '../contents/cardOf.ts'
import { contentsOf } from '../contents/contents.ts'
import { withDecisions } from '../contents/decisions.fixture.ts'
import { act, compete } from '#narration/contest/contest.fixture.ts'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { quotaAt } from '#facts/drf/quota.ts'
import { historyOf } from '#facts/history/history.ts'
import { momentAt } from '../moment/moment.ts'
import { drawn, LAPTOP } from './drawn.fixture.ts'
import { incidentProblems, OVERVIEW as view } from './incident.fixture.ts'
import { showIncident } from './incident.ts'
import { isCollapsedRounds } from './rounds.ts'

const AGENT = { cpus: 4, mem: 4096 }

function resultOf(run) {
  const { result: pause, decisions } = withDecisions(run)
  const { trace, scenario, ordinal, at } = pause
  const moment = momentAt({ trace, scenario, ordinal, at }, view, WORDS)
  const incident = drawn(moment)
  const rows = incident.shown.open.flatMap((one) => one.rows)
  const { rowId, contents } = incident.plan.pastWait
  const card = cardOf(WORDS, contents, at).text.replaceAll('\u00a0', ' ')
  return { ...incident, pause, decisions, moment, rows, contents, card, offer: rows.find(({ id }) => id === rowId) }
}

const even = once(() => resultOf(() => compete([4, 4, 4].map((cpus) => [cpus, 4096]))))
const after = (action, aheadMs?) => once(() => resultOf(() => act(even().pause, action, aheadMs)))
const weighted = after({ do: 'setWeight', role: 'builds', weight: 3 })
const limited = after({ do: 'setQuota', role: 'builds', guarantees: '', limits: 'cpus:2', force: true })
const grown = after({ do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:4;mem:4096' } })
const shrunk = after({ do: 'powerOff', agent: 'agent-3' }, 140_000)
const labelsOf = (rows) => rows.map(({ label, drawnLabel = label }) => drawnLabel.replaceAll('\u00a0', ' '))

describe.each([
  ['two teams have joined', even, 3],
  ['a new weight', weighted, 3],
  ['a limit', limited, 3],
  ['a new agent', grown, 4],
  ['a power failure', shrunk, 2],
])('the result after %s', (_, result, agentCount) => {
  it('shows the shares by which the allocator sorted, and the winner that it recorded', () => {
    const { pause, decisions, offer, contents } = result()
    const { run, grants } = pause.trace.body(offer.decision.allocation)
    const winner = contents.rivals.find(({ isWinner }) => isWinner)
    expect(grants[offer.decision.grant]).toMatchObject({ framework: winner.framework, agent: contents.agent })
    const { levels } = decisions.findLast((one) => one.run === run && one.agent === contents.agent)
    expect(contents.rivals).toHaveLength(2)
    for (const { framework, share, weight, taskCount, dominant } of contents.rivals) {
      const { frameworkId } = historyOf(pause).tasks.find((task) => task.framework === framework)
      const sorted = levels.at(-1).find(({ frameworks }) => frameworks.includes(frameworkId))
      expect([share, weight]).toEqual([expect.closeTo(sorted.share, 9), sorted.weight])
      const each = pause.scenario.frameworks.find(({ id }) => id === framework).tasks[0][dominant]
      expect(taskCount() * each).toBeCloseTo(share * agentCount * AGENT[dominant], 6)
    }
  })

  it('fits, loses no record, has no bars, and leaves the split to the result', () => {
    const { moment, rows, bars, fits } = result()
    expect(incidentProblems(moment)).toEqual([])
    expect(fits).toBe(true)
    expect(bars).toBeNull()
    expect(labelsOf(rows).filter((label) => label.includes('split'))).toEqual([])
  })

  it('leaves no accept behind when its rounds are expanded', () => {
    const { plan, rows } = result()
    const open = rows.filter(isCollapsedRounds).map(({ fold }) => fold.ordinal)
    const expanded = showIncident(plan, { view: { ...view, open } }).open.flatMap((one) => one.rows)
    expect(expanded.length).toBeGreaterThan(30)
    expect(labelsOf(expanded).filter((label) => label.startsWith('accepts'))).toEqual([])
  })
})

it('shows the first offer after the cluster has filled', () => {
  expect(labelsOf(even().rows)).toEqual([
    'the first offers launch 4 tasks for builds, 5 for reports',
    '2 tasks of builds finish',
    'offers agent-3 and 1 more agent to builds',
    'builds launches 2 tasks',
    '22 more tasks finish, and their resources are offered again',
  ])
  expect(even().card).toContain('2 tasks: 17% of the CPUs; reports: 63%, 5 tasks: 63% of the memory')
})

it('shows an offer that the old weights would have given to the other framework', () => {
  const [winner, other] = weighted().contents.rivals
  expect([winner.framework, winner.share > other.share]).toEqual(['builds', true])
  expect(weighted().rows[0].events.kind).toBe('action')
})

it('names the limit for which the lowest share is skipped', () => {
  expect(limited().card).toContain('builds: 2 tasks: 17% of the CPUs, skipped: builds is at its limit of 2 CPUs')
})

it('expands only the rounds with the record that a link selects', () => {
  const { plan, rows } = even()
  const selected = rows.findLast(isCollapsedRounds).members.findLast(({ events }) => events?.kind === 'accept')
  const [{ rows: shown }] = showIncident(plan, { view, revealed: [selected.records[0]] }).open
  expect(shown.flatMap(({ fold }) => (fold?.isRounds ? fold.isOpen : []))).toEqual([false, true])
  expect(shown.map(({ id }) => id)).toContain(selected.id)
})

it('draws the bars again once all rounds are expanded, with no cross for a task that has finished', () => {
  const { moment, rows } = even()
  const open = rows.filter(isCollapsedRounds).map(({ fold }) => fold.ordinal)
  const { bars } = drawn(moment, LAPTOP, { view: { ...view, open } })
  expect(new Set(bars.bars.map(({ end }) => end))).toEqual(new Set(['finished', null]))
})

it('says of an offer whether open offers have raised a share', () => {
  const offers = even().rows.flatMap(({ members = [] }) => members.filter(({ reason }) => reason?.startsWith('lower')))
  const isRaised = (row) => contentsOf(even().moment.now, row).rivals.some(({ offeredShare }) => offeredShare > 0)
  expect(offers.filter(({ reason }) => reason.includes('open offers'))).toEqual(offers.filter(isRaised))
  expect(offers.some(isRaised)).toBe(true)
})

it('keeps the tasks that were lost with a host visible', () => {
  expect(labelsOf(shrunk().rows).filter((label) => label.includes(' lost'))).toHaveLength(2)
})

it('measures the split after a power failure from when the master has noticed it', () => {
  const { pause, items } = shrunk()
  const noticed = items.find(({ text }) => text.includes(' lost'))
  expect(pause.at / 1000 - noticed.seconds).toBeGreaterThan(35)
  expect(items[0].text).toBe('agent-3 loses power')
})

it('collapses the featured launch before the line of the fault would scroll away', () => {
  const { items } = drawn(shrunk().moment, { ...LAPTOP, height: 363 })
  const texts = items.map(({ text }) => text).join('\n')
  expect(texts).toMatch(/^agent-3 loses power\n[^]*\noffers agent-1 to builds\n\d+ more tasks finish/)
})

it('names the resources in the card of one line too', () => {
  const { contents, pause } = even()
  expect(cardOf(WORDS, contents, pause.at).brief.note).toBe('Shares then: ✓ builds 17% CPUs · reports 63% memory')
})

describe('after a second guarantee', () => {
  const guarantee = (role: string, cpus: number) => ({
    do: 'setQuota',
    role,
    guarantees: `cpus:${cpus}`,
    limits: '',
    force: true,
  })
  const first = once(() => act(even().pause, guarantee('reports', 8)))

  it('the featured offer was decided with it', () => {
    // The quota arrives while the offers of an allocation are on their way.
    const { trace, document, at } = first()
    const allocation = historyOf(first()).allocations.find(
      ({ atMs, ordinal }) => atMs > at && trace.body(ordinal).grants.length > 0,
    )
    const { pause, offer, card } = resultOf(() => act({ document, at: allocation.atMs }, guarantee('builds', 8)))
    expect(quotaAt(pause.trace, offer.decision.allocation, 'builds').guarantees).toEqual({ cpus: 8000 })
    expect(card).not.toContain('no unmet guarantee')
  })

  it('the result says if the guarantees exceed the cluster', () => {
    expect(first().text).not.toContain('add up')
    expect(act(first(), guarantee('builds', 8)).text.replaceAll('\u00a0', ' ')).toContain(
      'The guarantees add up to 16 CPUs, but the cluster has only 12 CPUs, so they cannot all be met.',
    )
  })
})
