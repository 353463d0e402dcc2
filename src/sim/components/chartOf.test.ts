import { SCENARIOS } from '#content/scenarios/index.ts'
import { type StateChange, stateIndex } from '#derive/trace/stateIndex.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { ownerOf, roleOf } from '#model/roles.ts'
import { describe, expect, it } from 'vitest'
import { simulate } from '../simulate.ts'
import { chartOf } from './chartOf.ts'
import { CLUSTER } from './index.ts'

/** The page's question about a component, made only from the trace and the scenario. */
function asked(id: string, seen: readonly StateChange[], scenario: Scenario) {
  const owner = ownerOf(id) ?? id
  const role = roleOf(owner, (component) => scenario.agents.some((agent) => agent.id === component))
  const framework = scenario.frameworks.find((spec) => spec.id === owner.split('~')[0])?.kind ?? null
  return {
    kind: 'chart' as const,
    of: id,
    role,
    framework,
    states: seen.map(({ state }) => state),
    events: seen.map(({ event }) => event),
  }
}

const POD = {
  id: '/pair',
  containers: [{ name: 'one', resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'sleep 600' } } }],
}
const SUBSCRIBE = { type: 'SUBSCRIBE', subscribe: { framework_info: { user: 'me', name: 'own' } } }
const OWN = {
  id: 'a run with a pod and an outside scheduler',
  document: {
    version: 1,
    agents: [{ id: 'a', resources: 'cpus:4;mem:4096;disk:1000' }],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      { id: 'own', kind: 'external' },
    ],
    actions: [
      { atMs: 2000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body: POD },
      { atMs: 20_000, do: 'call', framework: 'own', call: SUBSCRIBE },
    ],
    untilMs: 25_000,
  },
}

describe('the chart of a component', () => {
  for (const name of ['first-app', 'docker-app', 'bcs-launch', 'two-frameworks', 'operators-day', OWN.id]) {
    it(`is that of its own machine, for every component at the end of ${name}`, () => {
      const parsed = parseScenario([...SCENARIOS, OWN].find(({ id }) => id === name)?.document)
      if (!parsed.ok) throw new Error(name)
      const scenario = parsed.value
      const { trace, run } = simulate(scenario)
      const index = stateIndex(trace)
      const kinds = [...run.checkpoint().world.instances.values()]
      expect(kinds.length).toBeGreaterThan(8)
      for (const { id, kind } of kinds) {
        const seen = index.history(id, trace.count, 50)
        const chart = chartOf(CLUSTER, asked(id, seen, scenario))
        expect(CLUSTER.definitions.get(chart?.kind ?? '')?.machine.id, id).toBe(
          CLUSTER.definitions.get(kind)?.machine.id,
        )
      }
    })
  }

  it('is null for states that no machine has', () => {
    expect(
      chartOf(CLUSTER, {
        kind: 'chart',
        of: 'master',
        role: 'master',
        framework: null,
        states: ['nowhere'],
        events: [],
      }),
    ).toBe(null)
  })

  it('contains the next events of each state', () => {
    const chart = chartOf(CLUSTER, {
      kind: 'chart',
      of: 'master/offer:O1',
      role: 'master',
      framework: null,
      states: [],
      events: [],
    })
    expect(Object.keys(chart?.next ?? {})).toEqual(
      chart?.picture.states.filter(({ path }) => path !== '').map(({ path }) => path),
    )
  })
})
