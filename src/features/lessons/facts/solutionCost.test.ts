import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { scenarioOf, traceOf } from '#features/lessons/content/lessons/runs.fixture.ts'
import { expect, it } from 'vitest'
import { solutionCost } from './solutionCost.ts'

const { scenario } = CHALLENGES.find(({ id }) => id === 'half-the-cluster-free')
const request = { framework: 'marathon', force: true }
const scaleSmall = (atMs: number, instances: number) => ({ ...request, atMs, do: 'scaleApp', app: '/small', instances })

function costOf(...actions: object[]) {
  const edited = { ...scenario, actions: [...scenario.actions, ...actions], untilMs: 60_000 }
  const trace = traceOf(edited)
  const now = { trace, scenario: scenarioOf(edited), ordinal: trace.count - 1, at: 60_000 }
  return solutionCost(now, scenario, edited).map(({ ms, ...cost }) => ({ ...cost, s: Math.round(ms / 1000) }))
}

it('finds no cost in a smaller request', () => {
  expect(costOf({ ...request, atMs: 20_001, do: 'updateApp', app: { id: '/big', cpus: 1 } })).toEqual([])
})

it.each([0, 2])('counts the time in which /small was scaled to %i', (fewest) => {
  const shrink = { ...request, atMs: 20_001, do: 'updateApp', app: { id: '/big', cpus: 1 } }
  const costs = costOf(scaleSmall(20_001, fewest), shrink, scaleSmall(30_000, 3))
  expect(costs).toEqual([{ app: '/small', before: 3, fewest, s: expect.closeTo(11, -1) }])
})
