import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { ConceptComponents } from '#derive/concept/components.ts'
import { boxStates } from '#derive/concept/boxStates.ts'
import { componentsOf } from '#derive/trace/components.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'

it('the concept figure has the state of each box', () => {
  const scenario = parseScenario(FIRST_APP).value
  const { trace } = simulate(scenario)
  const components = new ConceptComponents(componentsOf(scenario), { columns: 10, expanded: [] })
  const boxAt = (ordinal: number, role: string) =>
    boxStates({ trace, scenario, ordinal, at: trace.at[ordinal] }, components).find(({ box }) => box.role === role)
  const step = (n: number): number => trace.type.findIndex((_, i) => trace.stepOf(i) === n)
  const end = trace.count - 1
  expect(boxAt(0, 'executor')).toMatchObject({ state: null, alive: 0 })
  expect(boxAt(end, 'executor')).toMatchObject({
    state: 'running',
    alive: 1,
    newest: expect.stringMatching(/^executor:/),
  })
  expect(boxAt(end, 'task')).toMatchObject({ taskState: 'TASK_RUNNING', alive: 1 })
  expect(boxAt(end, 'agent')).toMatchObject({ cpus: { used: 1, total: 1 }, waiting: 0 })
  expect(boxAt(step(11), 'agent')?.waiting).toBeGreaterThan(0)
  expect(boxAt(step(5), 'master')?.offers).toBe(1)
})
