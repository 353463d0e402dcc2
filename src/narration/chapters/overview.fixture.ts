import { en } from '#content/locales/en/index.ts'
import { zh } from '#content/locales/zh/index.ts'
import { type Lang, makeWords } from '#content/locales/words.ts'
import { BUILT_IN } from '#content/scenarios/index.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { simulate } from '#sim/simulate.ts'
import type { Overview } from './chapter.ts'
import { overviewOf } from './overview.ts'

export function scenarioOf(document: unknown): Scenario {
  const parsed = parseScenario(
    typeof document === 'string' ? BUILT_IN.find(({ id }) => id === document)?.document : document,
  )
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return parsed.value
}

export function overviewIn(lang: Lang, trace: TraceStore, scenario: Scenario): Overview {
  return overviewOf(trace, scenario, makeWords(lang, { en, zh }[lang]))
}

/** Runs a document, or the built-in scenario with this id. */
export function overviewOfRun(document: unknown, lang: Lang = 'en') {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario)
  const overview = overviewIn(lang, trace, scenario)
  const end = trace.count - 1
  return { scenario, trace, overview, end, chapters: overview.chaptersAt(end) }
}
