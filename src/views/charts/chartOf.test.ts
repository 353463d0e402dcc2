import { SCENARIOS } from '#content/scenarios/index.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { CHARTS } from '#sim/components/charts.ts'
import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { chartOf } from './chartOf.ts'
import { Story } from '#facts/trace/trace.fixture.ts'

const POD = {
  id: '/pair',
  containers: [{ name: 'one', resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'sleep 600' } } }],
}
const SUBSCRIBE = { type: 'SUBSCRIBE', subscribe: { framework_info: { user: 'me', name: 'own' } } }
const OWN = {
  id: 'a run with a pod, an added agent and an outside scheduler',
  document: {
    version: 1,
    agents: [{ id: 'a', resources: 'cpus:4;mem:4096;disk:1000' }],
    frameworks: [
      { id: 'marathon', kind: 'marathon' },
      { id: 'own', kind: 'external' },
    ],
    actions: [
      { atMs: 2000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body: POD },
      { atMs: 9000, do: 'addAgent', agent: { id: 'b', resources: 'cpus:1;mem:512' } },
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
      const kinds = [...run.checkpoint().world.instances.values()]
      expect(kinds.length).toBeGreaterThan(8)
      for (const { id, kind } of kinds) expect(chartOf({ trace, scenario }, id)?.kind, id).toBe(kind)
      expect(chartOf({ trace, scenario }, 'nobody')).toBeNull()
    })
  }

  it('is null for a state that no chart has', () => {
    const story = new Story()
    story.state('master', 'nowhere')
    expect(chartOf({ trace: story.into(), scenario: parseScenario(OWN.document).value }, 'master')).toBeNull()
  })

  it('survives the conversion to JSON in the build', () => {
    expect(JSON.parse(JSON.stringify(CHARTS))).toEqual(CHARTS)
  })

  it('contains the next events of each state', () => {
    const chart = CHARTS['master/offer']
    expect(Object.keys(chart?.next ?? {})).toEqual(
      chart?.picture.states.filter(({ path }) => path !== '').map(({ path }) => path),
    )
  })
})
