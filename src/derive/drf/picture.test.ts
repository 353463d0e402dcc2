import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { WEIGHTED_ROLES } from '#content/scenarios/weighted-roles.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { shareHistories } from './history.ts'
import { latestOffer } from './latest.ts'
import { orderAt } from './order.ts'
import { settingsOf, withSetting } from './settings.ts'

function scenarioOf(document) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return parsed.value
}

describe('the latest offer', () => {
  it.each([TWO_FRAMEWORKS, WEIGHTED_ROLES])(
    'goes to the framework that the offer at the cursor goes to',
    (document) => {
      const { trace } = simulate(scenarioOf(document))
      const offers = Array.from({ length: trace.count }, (_, i) => i).filter(
        (i) => trace.text(trace.name[i]) === 'ResourceOffersMessage' && ['sent', 'delivered'].includes(trace.typeOf(i)),
      )
      expect(offers.length).toBeGreaterThan(8)
      for (const ordinal of offers) {
        const { allocation, grants, turn } = latestOffer(trace, ordinal)
        expect(`driver:${orderAt(trace, allocation, grants[turn]).grant.framework}`, `${ordinal}`).toBe(
          trace.text(trace.to[ordinal]),
        )
      }
    },
  )
})

describe('the shares over time', () => {
  it('rise task by task, without the spikes of answered offers', () => {
    const scenario = scenarioOf(TWO_FRAMEWORKS)
    const { trace } = simulate(scenario)
    const percents = (at) =>
      shareHistories({ trace, scenario, at, ordinal: trace.ordinalAt(at) }, 7).map(({ steps }) => [
        ...new Set(steps.map(([, share]) => Math.round(share * 100))),
      ])
    expect(percents(3005).toSorted()).toEqual([
      [0, 22, 44],
      [0, 33],
    ])
    expect(percents(6900).toSorted()).toEqual([
      [0, 22, 44, 67],
      [0, 33, 67],
    ])
  })
})

describe('the settings of a framework', () => {
  function changed(...changes) {
    const document = changes.reduce((before, [setting, value]) => {
      const scenario = scenarioOf(before)
      return withSetting(before, scenario, { spec: scenario.frameworks[0], setting, value })
    }, TWO_FRAMEWORKS)
    const scenario = scenarioOf(document)
    return settingsOf(scenario, scenario.frameworks[0])
  }

  it('are read back as they were written', () => {
    expect(changed()).toEqual({ cpus: 1, mem: 4096, count: 10, weight: 1, guarantee: null, limit: null })
    expect(changed(['cpus', 0.5], ['count', 3], ['weight', 2], ['limit', 4])).toMatchObject({
      cpus: 0.5,
      count: 3,
      weight: 2,
      limit: 4,
    })
    expect(changed(['limit', 4], ['limit', null])).toEqual(changed())
  })

  it('keep the guarantee within the limit', () => {
    expect(changed(['limit', 2], ['guarantee', 3])).toMatchObject({ guarantee: 3, limit: 3 })
    expect(changed(['guarantee', 3], ['limit', 1])).toMatchObject({ guarantee: 1, limit: 1 })
  })
})
