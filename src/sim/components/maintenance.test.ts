/** Maintenance windows and inverse offers, with whole clusters. Source: master.cpp, updateUnavailability; hierarchical.cpp, generateInverseOffers. */
import { describe, expect, it } from 'vitest'
import { sent, textsOf, runCluster } from './records.fixture.ts'

const F = { id: 'f', kind: 'batch', api: 'v1', startAtMs: 1500, refuseMs: 2000 }
const T = { id: 't', cpus: 1, mem: 64 }
const SCHEDULE = { atMs: 5000, do: 'scheduleMaintenance', agent: 'a1', startMs: 60_000, durationMs: 10_000 }

const timesOf = (records: readonly { readonly at: number }[]): readonly number[] => records.map(({ at }) => at)

describe('a scheduled maintenance', () => {
  it('rescinds offers of the agent, and offers it again with its unavailability', () => {
    const frameworks = [{ id: 'h', kind: 'hoarder' }]
    const records = runCluster({ frameworks, actions: [SCHEDULE], untilMs: 7000 })
    expect(sent(records, 'RescindResourceOfferMessage')).toHaveLength(1)
    const offers = sent(records, 'ResourceOffersMessage').map(
      ({ body }) => (body as unknown as { offers: object[] }).offers[0],
    )
    expect(offers[0]).not.toHaveProperty('unavailability')
    const start = (Date.UTC(2026, 0, 1) + 60_000) * 1_000_000
    expect(offers[1]).toMatchObject({ unavailability: { start, duration: 10_000_000_000 } })
    // A v0 driver does not support inverse offers: the first one stays unanswered, so no second one follows.
    expect(sent(records, 'InverseOffersMessage')).toHaveLength(1)
  })

  it('sends inverse offers to frameworks with tasks there, and again after the filter of the answer', () => {
    const records = runCluster({ frameworks: [{ ...F, tasks: [T] }], actions: [SCHEDULE], untilMs: 12_000 })
    const asked = timesOf(sent(records, 'INVERSE_OFFERS'))
    expect(asked).toHaveLength(3)
    expect(Math.min(...asked.slice(1).map((at, n) => at - (asked[n] as number)))).toBeGreaterThanOrEqual(2000)
    expect(sent(records, 'DECLINE_INVERSE_OFFERS')).toHaveLength(3)
    expect(sent(records, 'ACCEPT_INVERSE_OFFERS')).toEqual([])
  })

  it('sends no inverse offers to frameworks without resources there', () => {
    const records = runCluster({ frameworks: [{ ...F, refuseMs: 60_000 }], actions: [SCHEDULE], untilMs: 12_000 })
    expect(sent(records, 'INVERSE_OFFERS')).toEqual([])
  })

  it('rescinds its inverse offers when it is cancelled', () => {
    const cancel = { atMs: 6000, do: 'cancelMaintenance', agent: 'a1' }
    const frameworks = [{ id: 'h', kind: 'hoarder' }]
    const records = runCluster({ frameworks, actions: [SCHEDULE, cancel], untilMs: 8000 })
    expect(sent(records, 'RescindInverseOfferMessage')).toHaveLength(1)
  })

  it('survives a restart of the master in its registry', () => {
    const actions = [SCHEDULE, { atMs: 6000, do: 'crashMaster' }, { atMs: 7000, do: 'restartMaster' }]
    const records = runCluster({ frameworks: [{ ...F, tasks: [T] }], actions, untilMs: 60_000 })
    expect(timesOf(sent(records, 'INVERSE_OFFERS')).some((at) => at > 7000)).toBe(true)
  })
})

describe('a machine that is taken down', () => {
  const actions = [
    SCHEDULE,
    { atMs: 8000, do: 'startMaintenance', agent: 'a1' },
    { atMs: 15_000, do: 'restartAgent', agent: 'a1' },
    { atMs: 20_000, do: 'stopMaintenance', agent: 'a1' },
    { atMs: 21_000, do: 'restartAgent', agent: 'a1' },
  ]
  const records = runCluster({ frameworks: [{ ...F, api: 'v0', tasks: [T] }], actions, untilMs: 25_000 })

  it('loses its agent and the agent’s tasks at once', () => {
    expect(textsOf(records)).toContain("Agent a1 removed: Operator initiated 'Machine DOWN'")
  })

  it('accepts no agent before it is up again', () => {
    const [, refused] = sent(records, 'ShutdownMessage')
    expect(refused?.body).toEqual({ message: 'Machine is `DOWN`' })
    const registered = timesOf(sent(records, 'SlaveRegisteredMessage'))
    expect(registered).toHaveLength(2)
    expect(registered[1]).toBeGreaterThan(21_000)
  })
})

describe('Marathon', () => {
  it('declines offers of agents in their maintenance window, and in the draining time before it', () => {
    const app = { id: '/web', cmd: 'sleep 100', cpus: 0.5, mem: 64 }
    const launchedAt = (drainingSeconds: number, atMs: number) => {
      const frameworks = [
        { id: 'marathon', kind: 'marathon', flags: { drainingSeconds, declineOfferDurationMs: 1000 } },
      ]
      const window = { ...SCHEDULE, atMs: 3000, startMs: 20_000, durationMs: 10_000 }
      const actions = [window, { atMs, do: 'submitApp', framework: 'marathon', app }]
      return sent(runCluster({ frameworks, actions, untilMs: 45_000 }), 'RunTaskMessage', 'master')[0]?.at ?? 0
    }
    expect(launchedAt(0, 15_000)).toBeLessThan(20_000)
    expect(launchedAt(10, 15_000)).toBeGreaterThan(30_000)
    expect(launchedAt(0, 21_000)).toBeGreaterThan(30_000)
  })
})
