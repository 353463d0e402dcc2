// @module-tag long
import { recordAt } from '#model/trace/decode.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import { seeds } from '#verification/truth/seeds.fixture.ts'
import { describe, expect, it } from 'vitest'
import { runOf } from '#views/diagram/diagram.fixture.ts'
import { cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { findOffer, nthOffer, offerCountAt, offersUntil } from './offers.ts'

function sentOffers(trace) {
  return Array.from({ length: trace.count }, (_, i) => recordAt(trace, i))
    .filter(
      ({ type, from, name }) => type === 'sent' && from === 'master' && /^(?:ResourceOffersMessage|OFFERS)$/.test(name),
    )
    .flatMap(({ body }) => body.offers.map(({ id, hostname }) => [id, hostname]))
}

function expectAllOffers(trace) {
  const sent = sentOffers(trace)
  const described = ({ id, agent }) => [id, agent]
  expect(sent.map(([id]) => described(findOffer(trace, id)))).toEqual(sent)
  expect([...offersUntil(trace, Infinity)].reverse().map(described)).toEqual(sent)
  expect(Array.from({ length: offerCountAt(trace, Infinity) }, (_, n) => described(nthOffer(trace, n)))).toEqual(sent)
}

describe('the offers of a trace', () => {
  it('are found if inverse offers take some numbers and the master restarts', () => {
    const actions = [
      submit(5000, { id: '/web', cpus: 1, mem: 128, instances: 3, constraints: [['hostname', 'UNIQUE']] }),
      { atMs: 10_000, do: 'scheduleMaintenance', agent: 'agent-1', startMs: 600_000, durationMs: 10_000 },
      { atMs: 20_000, do: 'crashMaster' },
      { atMs: 25_000, do: 'restartMaster' },
      submit(50_000, { id: '/db', cpus: 1, mem: 128 }),
    ]
    const { trace } = runOf(cluster(actions))
    const numbers = sentOffers(trace).map(([id]) => Number(id.replace(/.*-O/, '')))
    expect(numbers.some((number, n) => number > numbers[n - 1] + 1)).toBe(true)
    expectAllOffers(trace)
  })

  it.each(seeds(10, { nightly: 200 }))('are those that the master has sent, in the random run of seed %i', (seed) => {
    expectAllOffers(fuzzRun(seed).trace)
  })
})
