/** A user who acts at each result, as the page times it. */
import { readFileSync } from 'node:fs'
import { withAction } from '#model/scenario/edit.ts'
import { TraceStore } from '#model/trace/store.ts'
import { startRun } from '#sim/simulate.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { showsSummary } from '#views/moment/summary.ts'
import { findOutcomeRecord } from '../pauses/outcome.ts'
import { cluster } from '../chapters/chapters.fixture.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { nextActionMs as nextActionMsAt } from './nextAction.ts'
import { resultLines } from './resultText.fixture.ts'

const STEP_MS = 30_000
const MAX_WAIT_MS = 3_600_000

export function resultOf(now, words = WORDS) {
  const moment = momentAt(now, { ...DEFAULT_VIEW, figure: 'overview' }, words)
  const result = showsSummary(moment) ? moment.result : null
  return { ...now, result, lines: result ? resultLines(result).map((line) => line.replaceAll('\u00a0', ' ')) : [] }
}

/** The result at which playback pauses after a change at `atMs`. */
export function pauseAfter(document, atMs: number) {
  const scenario = scenarioOf(document)
  const [run, trace] = [startRun(scenario), new TraceStore()]
  for (let untilMs = atMs + STEP_MS; untilMs < atMs + MAX_WAIT_MS; untilMs += STEP_MS) {
    run.advance({ untilMs })
    trace.append(run.takeChunk())
    const overview = pageOverviewOf(trace, scenario, WORDS)
    const ordinal = findOutcomeRecord(overview, { trace, scenario, at: run.halted ? Infinity : untilMs }, { atMs })
    if (ordinal !== null) return { document, ...resultOf({ trace, scenario, ordinal, at: trace.at[ordinal] }) }
  }
  throw new Error('no result within an hour')
}

/** The result of a saved run's last action up to a time. */
export function resultOfCase(name: string, untilMs = Infinity) {
  const document = JSON.parse(readFileSync(new URL(`__cases__/${name}.json`, import.meta.url), 'utf8'))
  const actions = document.actions.filter(({ atMs }) => atMs <= untilMs)
  return pauseAfter({ ...document, actions }, actions.at(-1).atMs)
}

export const nextActionMs = (last): number => (last.trace ? nextActionMsAt(last) : 10_000)

/** Three agents with 4 CPUs each. */
export const START = { document: { ...cluster([]), untilMs: undefined }, at: 5000 }

export function after(start, ...actions) {
  return actions.reduce((last, action) => {
    const atMs = nextActionMs(last)
    return pauseAfter(withAction(last.document, { ...action, atMs }), atMs)
  }, start)
}

export const submit = (id: string, app = {}) => ({
  do: 'submitApp',
  framework: 'marathon',
  app: { id, cmd: 'serve', cpus: 1, mem: 128, instances: 1, ...app },
})
