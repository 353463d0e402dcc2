/** Gathers the typed facts that the chapters of a run print, and checks each field against the simulator's state. */
import { wordsFor } from '#content/locales/allLanguages.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { chapterFacts } from '#narration/chapters/overview.ts'
import { historyOf } from '#facts/history/history.ts'
import { MIN_PERIOD_MS } from '#facts/history/lostPeriods.ts'
import { shortfallsOf } from '#facts/history/service.ts'
import { falseFields } from './fieldChecks.fixture.ts'
import { runWithLedger } from './ledger.fixture.ts'
import { LOST_CHECKS, REASON_CHECKS } from './lostFacts.fixture.ts'
import { certainOutageStarts, serviceBoundsOf, SHORTFALL_CHECKS } from './shortfalls.fixture.ts'
import { ENDED_CHECKS, INSTANCES_CHECKS } from './taskFacts.fixture.ts'

/** Chapters are read just before each action, as a user sees them, and at the end of the run. */
export function factsOfRun(scenario: Scenario) {
  const { trace, ledger } = runWithLedger(scenario)
  const history = historyOf({ trace, scenario })
  const cursors = [...scenario.actions.map(({ atMs }) => trace.ordinalAt(atMs - 1)), trace.count - 1]
  const chapters = cursors.map((cursor) => chapterFacts(trace, scenario, wordsFor('en', 'chapters'), cursor))
  // The ledger goes by the ids of tasks, which a scheduler without its stored data uses again.
  const isUnique = ({ id }: { id: string }): boolean => history.tasksWithId(id, trace.count).length === 1
  const facts = chapters.flat().flatMap((chapter) => chapter.facts.filter(({ tasks }) => tasks.every(isUnique)))
  const bounds = serviceBoundsOf(history.workloads, trace, ledger)
  const told = chapters.at(-1)?.flatMap(({ periods }) => periods) ?? []
  const end = { ordinal: trace.count - 1, at: trace.at[trace.count - 1] }
  return {
    trace,
    instances: facts.flatMap((fact) => (fact.kind === 'instances' ? { fact, state: ledger } : [])),
    ended: facts.flatMap((fact) => (fact.kind === 'ended' ? { fact, state: ledger } : [])),
    lost: facts.flatMap((fact) => (fact.kind === 'lost' ? { fact, state: ledger } : [])),
    shortfalls: [...bounds].flatMap(([app, state]) => shortfallsOf(app, end).map((fact) => ({ app, fact, state }))),
    told,
    bounds,
  }
}

/** One text for each false fact, and for each outage that no chapter tells. */
export function falseFacts({
  instances,
  ended,
  lost,
  shortfalls,
  told,
  bounds,
}: ReturnType<typeof factsOfRun>): readonly string[] {
  const shown = (fact: object): string =>
    JSON.stringify(fact, (key, value) => (key === 'task' || key === 'workload' || value?.steps ? value?.id : value))
  const problem = (fact: object, fields: readonly string[]) => (fields.length > 0 ? `${fields}: ${shown(fact)}` : [])
  const untold = [...bounds].flatMap(([app, own]) => {
    const outages = told
      .flatMap(([one, periods]) => (one === app ? periods : []))
      .filter(({ serving }) => serving === 0)
    // Outages that are less than a second apart are told as one.
    const isJoined = (ms: number): boolean =>
      own.some(({ least, toMs }) => least === 0 && toMs < ms && ms - toMs < MIN_PERIOD_MS) &&
      outages.some(({ fromMs, toMs }) => fromMs < ms && ms <= (toMs ?? Infinity))
    return certainOutageStarts(own)
      .filter((ms) => !outages.some(({ fromMs }) => fromMs === ms) && !isJoined(ms))
      .map((ms) => `the outage of ${app.id} at ${ms} ms is not told`)
  })
  return [
    ...new Set([
      ...instances.flatMap(({ fact, state }) => problem(fact, falseFields(INSTANCES_CHECKS, fact, state))),
      ...ended.flatMap(({ fact, state }) => problem(fact, falseFields(ENDED_CHECKS, fact, state))),
      ...lost.flatMap(({ fact, state }) =>
        problem(fact, [...falseFields(LOST_CHECKS, fact, state), ...falseFields(REASON_CHECKS, fact.why, state)]),
      ),
      ...shortfalls.flatMap(({ fact, state }) => problem(fact, falseFields(SHORTFALL_CHECKS, fact, state))),
      ...untold,
    ]),
  ]
}
