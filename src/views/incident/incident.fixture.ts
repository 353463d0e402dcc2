/** Plans incidents without a browser, and checks them against the trace. */
import { sum } from 'd3'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { type Moment, momentAt } from '../moment/moment.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { barsOf } from './bars.ts'
import { subjectsOf } from './chapters.ts'
import { planIncident, showIncident } from './incident.ts'
import { brokenLaws } from './laws.fixture.ts'

const ALIVE_STATES: ReadonlySet<string> = new Set(['running', 'launching', 'foreground'])

export const OVERVIEW = { ...DEFAULT_VIEW, figure: 'overview' }

export const momentOfTime = ({ trace, scenario }, at: number): Moment =>
  momentAt({ trace, scenario, ordinal: trace.ordinalAt(at), at }, OVERVIEW, WORDS)

/** Where playback pauses after a change. */
export function momentOfResult({ trace, scenario }, change): Moment {
  const ordinal = findOutcomeRecord(pageOverviewOf(trace, scenario, WORDS), { trace, scenario, at: Infinity }, change)
  return momentAt({ trace, scenario, ordinal, at: trace.at[ordinal] }, OVERVIEW, WORDS)
}

/** The incident in a view with room for so many lines and rows, of which a card takes two. */
export function incidentAt(moment: Moment, room: number) {
  const spare = ({ lines, stretches }, card) =>
    room - lines.length - sum(stretches, ({ rows }) => rows.length) - (card ? 2 : 0)
  const plan = planIncident(moment, WORDS, spare)
  const shown = showIncident(plan, { view: moment.view })
  return { ...shown, plan, bars: barsOf(plan, shown, moment.now.ordinal) }
}

export const barsAt = ({ bars }, position: number) =>
  bars.filter(({ from, to, end }) => from <= position && (position < to || end === null))

function problemsOfBars({ plan, lines, bars }): readonly string[] {
  if (!bars?.bars.length) return []
  const { trace, ordinal, at } = plan.context.now
  const subjects = subjectsOf(plan.situation, lines)
  return [...bars.anchors, { rowId: 'the end', atMs: at }].flatMap(({ rowId, atMs }, position) => {
    const record = Math.min(ordinal, trace.ordinalAt(atMs))
    const isAlive = ({ id }) => ALIVE_STATES.has(stateIndex(trace).at(`task:${id}`, record)?.state)
    const [alive, drawn] = [
      subjects.flatMap(({ tasks }) => tasks.filter(isAlive)),
      barsAt(bars, position).flatMap(({ tasks }) => tasks),
    ].map((tasks) =>
      tasks
        .map(({ id }) => id)
        .sort()
        .join(),
    )
    return alive === drawn ? [] : `at ${rowId} (${atMs} ms), the bars are [${drawn}], but [${alive}] are alive`
  })
}

function problemsOfRows({ plan, stretches }): readonly string[] {
  const plain = showIncident({ ...plan, folding: 'none' }, plan.context).open.flatMap((one) => one.rows)
  const rows = stretches.flatMap((one) => one.rows)
  const records = new Set(rows.flatMap((row) => row.records))
  const ids = rows.flatMap((row) => row.members ?? row).map(({ id }) => id)
  const inLaunches = rows.flatMap(({ fold, members = [] }) => (fold ? members : []))
  return [
    ...plain
      .filter((row) => row.records.some((record) => !records.has(record)))
      .map(({ id }) => `${id} has lost a record`),
    ...ids.filter((id, index) => ids.indexOf(id) < index).map((id) => `${id} is there twice`),
    ...inLaunches.filter(({ isTrouble, remark }) => isTrouble || remark).map(({ id }) => `a launch hides ${id}`),
    ...(plan.ids.includes(plan.context.current.id) && plan.ids.length <= 3 ? [] : [`${plan.ids} are open`]),
  ]
}

/** Checks a result in a phone's, a laptop's and a very tall window. */
export function incidentProblems(moment: Moment): readonly string[] {
  const incidents = [5, 15, 100].map((room) => incidentAt(moment, room))
  return [...incidents.flatMap(problemsOfRows), ...incidents.flatMap(problemsOfBars), ...brokenLaws(moment)]
}
