// @module-tag long
import { expect, it } from 'vitest'
import { factsOfRun, falseFacts } from './chapterFacts.fixture.ts'
import { PAGE_ACTIONS, pageRun } from './pageRuns.fixture.ts'

it.each(PAGE_ACTIONS.map((name, seed) => [name, seed] as const))(
  'the facts of a run with %s are true',
  (name, seed) => {
    const { scenario } = pageRun(seed)
    expect(scenario.actions.map((action) => action.do)).toContain(name)
    expect(falseFacts(factsOfRun(scenario))).toEqual([])
  },
)
