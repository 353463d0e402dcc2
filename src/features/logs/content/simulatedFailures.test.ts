// @module-tag long
import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { overviewOf } from '#narration/chapters/overview.ts'
import { LOG_CAUSES } from '#features/logs/model/causes.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { simulatedFailure } from './simulatedFailures.ts'

const SHOWN = {
  'image-pull-failed': /pull/i,
  'fetch-failed': /fetch/i,
  'container-start-failed': /container/i,
  'executor-timeout': /register/i,
  'out-of-memory': /memory/i,
  'health-check-failed': /health/i,
  'command-failed': /exited with code 1/,
  backoff: /exited with code 1/,
  'constraint-unmet': /rack/,
  'port-unavailable': /8080/,
  'insufficient-resources': /6 CPUs/,
  'agent-lost': /agent-1/,
}

it.each(LOG_CAUSES.filter(simulatedFailure))('the simulated %s ends in that trouble', (cause) => {
  const { document, actionAtMs } = simulatedFailure(cause)
  const scenario = parseScenario({ ...document, untilMs: 400_000 }).value
  const { trace } = simulate(scenario)
  const overview = overviewOf(trace, scenario, makeWords('en', en))
  const { id } = overview.chaptersAt(trace.count - 1).find(({ fromMs }) => fromMs >= actionAtMs)
  const settled = overview.settledAt(id)
  const { result } = overview.chaptersAt(settled).find((chapter) => chapter.id === id)
  const { headline, sentences, rule } = overview.captionAt(id, settled)
  expect([result, headline, ...sentences, rule].join(' ')).toMatch(SHOWN[cause])
})
