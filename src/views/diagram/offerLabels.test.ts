import { describe, expect, it } from 'vitest'
import { declinedBy, declinesIn } from '#narration/cluster/declines.ts'
import { contentsAtStops, OVERVIEW } from '../contents/contents.fixture.ts'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { offersOfMessage } from '#facts/records/offers.ts'
import { unansweredOffers } from '../search/select.ts'
import { DEPTHS, stepThrough } from '../steps/steps.fixture.ts'
import { findOffer, nthOffer, offerCountAt, offersUntil } from '#facts/trace/offers.ts'
import { runOf, WORDS } from './diagram.fixture.ts'

const MESSAGES = { depth: 1, follow: { kind: 'all' } } as const
const WEB = submit(10_000, { id: '/web', cpus: 1, mem: 512, instances: 3 })
const UPDATE = act(20_000, 'updateApp', { app: { id: '/web', env: { V: '2' } } })
const RESTART = [
  { atMs: 35_000, do: 'crashMaster' },
  { atMs: 40_000, do: 'restartMaster' },
]
const ADD_AGENT = { atMs: 80_000, do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:8;mem:4096;ports:[1-9]' } }
const LOSE_ACCEPT = { atMs: 99_000, do: 'loseNext', from: 'driver:marathon', to: 'master', name: 'ACCEPT' }
const BIG = submit(100_000, { id: '/big', cpus: 6, mem: 512 })

function sentRecords({ trace }, name: string, fromMs = 0): readonly number[] {
  const all = Array.from({ length: trace.count }, (_, i) => i)
  return all.filter((i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === name && trace.at[i] >= fromMs)
}

const labelsOf = (run, records) =>
  records.map((record) => run.rows(MESSAGES).find((row) => row.records[0] === record)?.label)

describe('after a restart of the master', { tags: 'long' }, () => {
  const run = runOf(cluster([WEB, UPDATE, ...RESTART, ADD_AGENT, BIG], 110_000))
  const { trace, scenario } = run
  const sentOffers = sentRecords(run, 'ResourceOffersMessage').flatMap((i) => trace.body(i).offers)
  const agentOf = (id) => sentOffers.find((offer) => offer.id === id).hostname

  it('each offer is found by its full id, and in the order of creation', () => {
    const expected = sentOffers.map(({ id, hostname }) => [id, hostname])
    expect(new Set(expected.map(([id]) => id.replace(/.*-/, ''))).size).toBeLessThan(expected.length)
    expect(expected.map(([id]) => [findOffer(trace, id).id, findOffer(trace, id).agent])).toEqual(expected)
    expect([...offersUntil(trace, run.end)].reverse().map(({ id, agent }) => [id, agent])).toEqual(expected)
    expect(offerCountAt(trace, run.end)).toBe(expected.length)
    expect(expected.map((_, n) => nthOffer(trace, n).id)).toEqual(expected.map(([id]) => id))
    expect([findOffer(trace, 'O0'), findOffer(trace, 'another-master-O0')]).toEqual([null, null])
  })

  it('the label and the caption of an ACCEPT name its own agent', () => {
    const [accept] = sentRecords(run, 'ACCEPT', 100_000)
    expect(labelsOf(run, [accept])).toEqual([expect.stringMatching(/^ACCEPT: agent-4, \/big/)])
    const { step } = stepThrough(run, DEPTHS.messages, WORDS).find(({ row }) => row.records[0] === accept)
    expect(step.headline).toMatch(/^Marathon accepts agent-4 for big/)
  })

  it('the cluster marks the agents that were declined', () => {
    const declines = sentRecords(run, 'DECLINE', 40_000)
    expect(declines.length).toBeGreaterThan(3)
    for (const sent of declines) {
      const [agent, ordinal] = [agentOf(trace.body(sent).offerIds[0]), trace.outcomeOrdinal[sent] + 5]
      expect([...declinesIn(trace, [sent])]).toEqual([[agent, 'marathon']])
      expect(declinedBy({ trace, scenario, ordinal, at: trace.at[ordinal] }, agent)).toBe('marathon')
    }
  })
})

describe('with an ACCEPT that is lost after a restart of the master', { tags: 'long' }, () => {
  it('the Overview names the agent of the lost offer', () => {
    const run = runOf(cluster([WEB, UPDATE, ...RESTART, ADD_AGENT, LOSE_ACCEPT, BIG], 110_000))
    const [lost] = sentRecords(run, 'ACCEPT', 100_000)
    const { row, text } = contentsAtStops(run, OVERVIEW).find((stop) => stop.row.records.includes(lost))
    expect([row.label, text]).toEqual([expect.stringContaining('accepts agent-4'), expect.stringContaining('agent-4')])
    expect(offersOfMessage(run.trace, lost)).toMatchObject([{ agent: 'agent-4', endOrdinal: Infinity }])
  })

  it('only the new master’s offer is still open', () => {
    const run = runOf(cluster([WEB, ...RESTART, LOSE_ACCEPT, submit(100_000, { id: '/api', mem: 256 })], 130_000))
    const [[first], [last]] = [10_000, 100_000].map((ms) => sentRecords(run, 'ResourceOffersMessage', ms))
    expect(labelsOf(run, [first, last]).map((label) => label.includes('1 offer still open'))).toEqual([false, true])
    expect(unansweredOffers(run.trace, run.end)).toEqual([last])
  })
})

describe('the reason for a decline', () => {
  const declinesOf = (actions) =>
    contentsAtStops(runOf(cluster(actions, 40_000)), MESSAGES)
      .filter(({ request, contents }) => request.at > 30_000 && contents?.kind === 'decline')
      .map(({ row, text }) => [row.label, text].map((one) => one.replaceAll('\u00a0', ' ')))
  const big = (app) => submit(10_000, { id: '/web', cpus: 3, mem: 256, ...app })
  const API = submit(30_000, { id: '/api', cpus: 2, mem: 256 })

  it('is the size of an offer that was matched before the last instance was placed', () => {
    expect(declinesOf([big({}), API])).toContainEqual([
      expect.stringContaining('DECLINE: agent-1, /api needs 2 CPUs'),
      expect.stringContaining('agent-1: 1 CPU short for /api'),
    ])
  })

  it('is not the size of an offer that was matched after that', () => {
    expect(declinesOf([big({ constraints: [['hostname', 'IS', 'agent-3']] }), API])).toContainEqual([
      expect.stringContaining('DECLINE: agent-3, nothing to launch'),
      expect.not.stringMatching(/short|needs|blocked/),
    ])
  })
})
