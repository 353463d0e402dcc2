/** Makes a user's changes to a run, and gives what the page shows where it pauses after each. */
import { withAction } from '#model/scenario/edit.ts'
import { simulate } from '#sim/simulate.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { findOutcomeRecord } from '../pauses/outcome.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { resultLines } from '../result/resultText.fixture.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { pageOverviewOf } from './pageOverview.ts'
import { withTeams } from './teams.ts'

/** As far as the page's worker looks ahead. */
const LOOK_AHEAD_MS = 60_000

function pauseAfter(document, atMs: number, aheadMs = LOOK_AHEAD_MS) {
  const scenario = scenarioOf(document)
  const { trace } = simulate(scenario, { untilMs: atMs + aheadMs })
  const overview = pageOverviewOf(trace, scenario, WORDS)
  const ordinal = findOutcomeRecord(overview, { trace, scenario, at: atMs + aheadMs }, { atMs })
  let rowsPlayed = 0
  for (let stop = overview.nextStop(trace.ordinalAt(atMs - 1)); stop && stop.ordinal <= ordinal; rowsPlayed += 1)
    stop = overview.nextStop((stop.shortcut ?? stop).ordinal)
  const now = { trace, scenario, ordinal, at: trace.at[ordinal] }
  const { chapter, result, isResult } = momentAt(now, { ...DEFAULT_VIEW, figure: 'overview' }, WORDS)
  return {
    ...now,
    document,
    overview,
    rowsPlayed,
    chapter,
    isResult,
    result,
    text: resultLines(result).join(' '),
  }
}

export const act = ({ document, at }, action, aheadMs?: number) =>
  pauseAfter(withAction(document, { ...action, atMs: at + 1 }), at + 1, aheadMs)

/** Launches an app on agents with these CPUs and MB, then lets two teams compete. */
export function compete(sizes: readonly (readonly number[])[], seed = 1) {
  const agents = sizes.map(([cpus, mem], n) => ({
    id: `agent-${n + 1}`,
    resources: `cpus:${cpus};mem:${mem};ports:[31000-32000]`,
  }))
  const document = { version: 1, seed, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }] }
  const app = { id: '/web', cmd: 'serve', cpus: 1, mem: 512, instances: 3 }
  const launched = act({ document, at: 10_000 }, { do: 'submitApp', framework: 'marathon', app }, 3000)
  return pauseAfter(withTeams(launched.document, launched), launched.at + 1)
}
