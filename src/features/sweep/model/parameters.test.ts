import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { readScenario } from '#model/scenario/parse.ts'
import { type Parameter, parameterNames, readParameters, variantOf } from './parameters.ts'

const DOCUMENT: ScenarioDocument = {
  version: 1,
  network: { latencyMs: [2, 9] },
  agents: [{ id: 'a' }, { id: 'node', count: 2 }],
  frameworks: [
    { id: 'marathon', kind: 'marathon', flags: { launchTokens: 4 } },
    { id: 'b', kind: 'batch' },
  ],
  actions: [{ atMs: 5, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 1' } }],
  untilMs: 9000,
}

function turned(text: string, seed = 7): ScenarioDocument {
  const parameters = readParameters(text, DOCUMENT)
  if (!parameters.ok) throw new Error(parameters.error.message)
  return variantOf(DOCUMENT, seed, parameters.value)
}

describe('a parameter', () => {
  it('changes only the value that it names', () => {
    expect(turned('latencyMs=50..50').network).toEqual({ latencyMs: [2, 50] })
    expect(turned('latencyMs=1..1').network).toEqual({ latencyMs: [1, 1] })
    expect(turned('refuseMs(b)=77..77').frameworks).toMatchObject([{ flags: { launchTokens: 4 } }, { refuseMs: 77 }])
    expect(turned('refuseMs=77..77').frameworks[0]).toMatchObject({
      flags: { launchTokens: 4, declineOfferDurationMs: 77 },
    })
    expect(turned('instances(/web)=4..4').actions?.[0]).toMatchObject({ app: { id: '/web', instances: 4 } })
    expect(turned('/frameworks/0/flags/launchTokens=9..9')).toMatchObject({
      ...DOCUMENT,
      seed: 7,
      frameworks: [{ flags: { launchTokens: 9 } }, { id: 'b' }],
    })
  })

  it.each([
    [0, []],
    [2, [{ id: 'a' }, { id: 'node', count: 1 }]],
    [5, [{ id: 'a' }, { id: 'node', count: 4 }]],
  ])('makes %i agents', (n, agents) => expect(turned(`agents=${n}..${n}`).agents).toEqual(agents))

  it('loses messages between the master and its peers, within the run', () => {
    const lost = turned('losses=9..9').actions?.slice(1) ?? []
    expect(lost).toHaveLength(9)
    for (const action of lost) {
      expect(action).toMatchObject({ do: 'loseNext' })
      expect([action['from'], action['to']]).toContain('master')
      expect(action.atMs).toBeLessThan(9000)
    }
  })

  it('loses messages of existing agents, whichever parameter comes first', () => {
    for (const text of ['losses=9..9,agents=1..1', 'agents=1..1,losses=9..9']) {
      const lost = turned(text, 0).actions?.slice(1) ?? []
      for (const { from, to } of lost as { from?: string; to?: string }[]) expect(`${from} ${to}`).not.toContain('node')
      expect(readScenario(turned(text, 0)).ok).toBe(true)
    }
  })

  it('has a value within its limits that depends only on seed and name', () => {
    const seeds = Array.from({ length: 60 }, (_, seed) => seed)
    const alone = seeds.map((seed) => turned('instances(/web)=1..5', seed).actions?.[0])
    const beside = seeds.map((seed) => turned('latencyMs=1..9,instances(/web)=1..5', seed).actions?.[0])
    expect(beside).toEqual(alone)
    expect(new Set(alone.map((action) => JSON.stringify(action))).size).toBe(5)
  })

  it('creates valid scenarios, and is parsed as it was printed', async () => {
    const names = parameterNames(DOCUMENT)
    expect(names).toEqual([
      'latencyMs',
      'losses',
      'agents',
      'refuseMs',
      'refuseMs(marathon)',
      'refuseMs(b)',
      'instances(/web)',
    ])
    const bound = fc.integer({ min: 1, max: 50 })
    const parameter = fc.tuple(fc.constantFrom(...names), bound, bound)
    await fc.assert(
      fc.property(fc.uniqueArray(parameter, { selector: ([name]) => name, maxLength: 7 }), fc.nat(), (all, seed) => {
        const parameters = all.map(([name, a, b]): Parameter => ({ name, from: Math.min(a, b), to: Math.max(a, b) }))
        expect(
          readParameters(parameters.map(({ name, from, to }) => `${name}=${from}..${to}`).join(','), DOCUMENT),
        ).toEqual({
          ok: true,
          value: parameters,
        })
        expect(readScenario(variantOf(DOCUMENT, seed, parameters)).ok).toBe(true)
      }),
      { numRuns: 40 },
    )
  })
})

describe('an error in a parameter', () => {
  it.each([
    ['latency', 0, 'not a parameter'],
    ['speed=1..2', 0, 'no parameter'],
    ['latencyMs=1..2,refuseMs(c)=1..2', 15, 'no parameter'],
    ['instances=1..2', 0, 'no parameter'],
    ['losses=1..101', 0, '0 to 100'],
    ['losses=0.5..1', 0, 'whole'],
    ['latencyMs=1..2, latencyMs=1..2', 15, 'twice'],
    ['/nowhere/at/all=1..2', 0, 'there is nothing'],
  ])('%s', (text, at, message) => {
    const read = readParameters(text, DOCUMENT)
    expect(read.ok).toBe(false)
    if (!read.ok) expect([read.error.at, read.error.message]).toEqual([at, expect.stringContaining(message)])
  })

  it('never throws, whatever the text', async () => {
    await fc.assert(fc.property(fc.string({ maxLength: 80 }), (text) => void readParameters(text, DOCUMENT)))
  })
})
