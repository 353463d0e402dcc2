// @module-tag long
import { expect, it } from 'vitest'
import { factsOfRun, falseFacts } from './chapterFacts.fixture.ts'
import { PAGE_ACTIONS, pageRun } from './pageRuns.fixture.ts'
import { variedRun } from './variedRuns.fixture.ts'

it.each(PAGE_ACTIONS.map((name, seed) => [name, seed] as const))(
  'the facts of a run with %s are true',
  (name, seed) => {
    const { scenario } = pageRun(seed)
    expect(scenario.actions.map((action) => action.do)).toContain(name)
    expect(falseFacts(factsOfRun(scenario))).toEqual([])
  },
)

// 65: a readiness check outside a deployment. 92: a BCS process never passes its check. 111: the kill of a task that
// was written off is lost. 202, 711: a lost task finishes. 465: a takeover. 971: BCS stops a task that returns.
// 806: a crash loop goes on while Marathon is down.
it.each([65, 92, 111, 202, 465, 711, 806, 971])('the facts of a run with a rare race are true: seed %i', (seed) => {
  expect(falseFacts(factsOfRun(pageRun(seed).scenario))).toEqual([])
})

// The first variations have volumes, pods, groups and BCS processes.
// 2001: an agent is drained while its host has no power.
it.each([1, 2, 3, 4, 5, 6, 7, 8, 2001])('the facts of a run with other workloads are true: seed %i', (seed) => {
  expect(falseFacts(factsOfRun(variedRun(seed).scenario))).toEqual([])
})
