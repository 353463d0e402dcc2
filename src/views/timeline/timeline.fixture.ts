import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { simulate } from '#sim/simulate.ts'
import { historyOf } from '#facts/history/history.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import type { Names, SeenRun } from './types.ts'

const NAMES: Names = {
  component: (id) => id,
  task: () => 'TASK',
  action: (action) => action.do,
  cause: ({ why }) => why,
}

/** A run that was seen up to its end. */
export function seenRun(document: ScenarioDocument): SeenRun {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario)
  return {
    trace,
    scenario,
    ordinal: trace.count - 1,
    at: trace.at[trace.count - 1] ?? 0,
    history: historyOf({ trace, scenario }),
    markers: [],
    hasShares: scenario.frameworks.length > 1,
    words: makeWords('en', en).with('timeline'),
    names: NAMES,
  }
}

export function seenUntil(run: SeenRun, at: number): SeenRun {
  return { ...run, at, ordinal: run.trace.ordinalAt(at) }
}
