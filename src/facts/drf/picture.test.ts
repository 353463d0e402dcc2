import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { WEIGHTED_ROLES } from '#content/scenarios/weighted-roles.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { historyOf } from '../history/history.ts'
import { latestDecision } from './latest.ts'
import { drfOrderAfter, drfOrderForGrant } from './order.ts'
import { roleSettingAction, frameworkSettingsAt, TASK_SETTINGS, withTaskSetting } from './settings.ts'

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
        const { allocation, grant } = latestDecision(trace, ordinal)
        expect(`driver:${drfOrderForGrant(trace, allocation, grant).grant.framework}`, `${ordinal}`).toBe(
          trace.text(trace.to[ordinal]),
        )
      }
    },
  )
})

it.each([TWO_FRAMEWORKS, WEIGHTED_ROLES])(
  'a role has its weight before the allocator first sorts it',
  { tags: 'long' },
  (document) => {
    const scenario = scenarioOf(document)
    const { trace } = simulate(scenario, { untilMs: 100 })
    const entries = Array.from({ length: trace.count }, (_, i) => drfOrderAfter(trace, i)?.entries ?? []).flat()
    expect(entries.length).toBeGreaterThan(0)
    for (const { role, weight } of entries) expect(weight, role).toBe(scenario.roles[role]?.weight ?? 1)
  },
)

describe('the settings of a framework', () => {
  function momentOf(document, at) {
    const scenario = scenarioOf(document)
    const { trace } = simulate(scenario, { untilMs: at })
    return { trace, scenario, at, ordinal: trace.count - 1 }
  }

  function withChanges(changes) {
    return changes.reduce((before, [setting, value], k) => {
      const [{ id, role }] = before.frameworks
      if (TASK_SETTINGS.includes(setting)) return withTaskSetting(before, id, setting, value)
      const action = roleSettingAction(momentOf(before, 6000 + 100 * k), role, setting, value)
      return { ...before, actions: [...(before.actions ?? []), { atMs: 6001 + 100 * k, ...action }] }
    }, TWO_FRAMEWORKS)
  }

  function changed(...changes) {
    const moment = momentOf(withChanges(changes), 6900)
    return frameworkSettingsAt(moment, moment.scenario.frameworks[0])
  }

  it('of a role act from their moment on, also a limit below what runs, and kill nothing', () => {
    const document = withChanges([['limit', 1]])
    const [before, after] = [momentOf(document, 5900), momentOf(document, 6900)]
    expect([before, after].map((moment) => frameworkSettingsAt(moment, moment.scenario.frameworks[0]).limit)).toEqual([
      null,
      1,
    ])
    const [job] = historyOf(after).workloads.filter(({ framework }) => framework === 'memory-hungry')
    expect(job.counts.at(-1).running).toBe(3)
  })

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

it('shows a quota although that of another role was refused at the same time', () => {
  const frameworks = [{ id: 'f', kind: 'batch', role: 'a' }]
  const quota = (role, guarantees) => ({ atMs: 3000, do: 'setQuota', role, guarantees, limits: '' })
  const actions = [quota('b', 'cpus:999'), quota('a', 'cpus:1')]
  const scenario = scenarioOf({ version: 1, agents: [{ id: 'n' }], frameworks, actions, untilMs: 4000 })
  const { trace } = simulate(scenario)
  const moment = { trace, scenario, ordinal: trace.count - 1, at: 4000 }
  expect(frameworkSettingsAt(moment, scenario.frameworks[0]).guarantee).toBe(1)
})
