/** A user who reads the caption and follows its suggestions, below the browser. */
import { forBothSides } from '#views/compare/chapters.ts'
import { compareResults } from '#views/compare/incidents.ts'
import { describedApp, suggestionsAt } from '#narration/suggestions/experiments.ts'
import { showsSummary } from '#views/moment/summary.ts'
import { replayToTest } from '#narration/suggestions/replays.ts'
import { resultLines } from '#narration/result/resultText.fixture.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { replayExperiments } from '#features/whatIf/ui/replays.ts'
import { simulateComparedBranch } from '#store/compare/comparedRun.ts'
import { simulatedEndMs, watchComparisonEnd } from '#store/compare/comparisonEnd.ts'
import { momentOf } from '#store/playback/moment.ts'
import { WORDS, watching } from '#store/playback/watching.fixture.ts'
import { appFromShortForm, DEFAULT_SHORT_FIELDS } from '../panels/act/submit/shortForm.ts'
import { compareWords } from '../panels/explain/compare/compareWords.ts'
import { figureRows } from '../panels/explain/compare/figureRows.ts'
import { summaryOf } from '../panels/explain/compare/sentences.ts'
import { sideNames } from '../panels/explain/compare/sideNames.ts'
import { experimentEntries } from './experimentMenu.ts'
import { performUserAction } from './perform.ts'

/** What the playground's form submits if it is left as it is. */
export const WEB = {
  do: 'submitApp',
  framework: 'marathon',
  app: appFromShortForm({ ...DEFAULT_SHORT_FIELDS, name: '/web' }),
}

function comparisonLines({ app, work }): readonly string[] {
  const { current: left, comparedWith: right } = app.store.getState()
  let endMs = null
  const stops = [
    simulateComparedBranch(app, right),
    watchComparisonEnd(app, WORDS, { left, right }, (ms) => (endMs = ms)),
  ]
  for (let round = 0; round < 100; round += 1) work()
  for (const stop of stops) stop()
  if (endMs === null) throw new Error('The comparison has no end')
  const runs = forBothSides((side) => {
    const branch = app.store.getState().branches[{ left, right }[side]]
    const at = Math.min(endMs, simulatedEndMs(branch))
    return { ...branch, at, ordinal: branch.trace.ordinalAt(at) }
  })
  const { branches } = app.store.getState()
  const nameOf = (id: string): string => (branches[id].parent ? branches[id].name : WORDS.t('branch.main'))
  const words = compareWords(WORDS.with('compare'), sideNames(WORDS, branches, { left, right }, nameOf))
  const { outcomes, causes, subjects } = compareResults(runs, { ...DEFAULT_VIEW, figure: 'overview' }, WORDS)
  const { headline, paragraphs } = summaryOf(words, runs, outcomes, subjects)
  const tables = outcomes.workloads.map((one) => {
    const rows = figureRows(words, one).map((row) => `[${row.label}: ${row.left.text} | ${row.right.text}]`)
    return `${one.name} ${rows.join(' ')}`
  })
  return [headline, ...tables, ...Object.values(causes ?? {}).filter(Boolean), ...paragraphs]
}

export async function userOf(scenarioId = 'playground') {
  const user = await watching(scenarioId)
  const { app, watch } = user
  const moment = () => momentOf(app.store.getState(), WORDS)
  const isComparing = (): boolean => app.store.getState().comparedWith !== null
  return {
    ...user,
    moment,
    act: (draft): Promise<number> => (performUserAction(app, WORDS, draft), watch()),
    /** The buttons of Try next. */
    async suggestions() {
      const { now, chapter, result, isSummary } = moment()
      if (isComparing() || !chapter || chapter.kind === 'start') return []
      const replay = isSummary ? replayToTest(now, describedApp(now, { chapter, result })) : null
      const tested = replay ? await replayExperiments(app, replay, new AbortController().signal) : []
      const { experiments, mayCompare = false } = suggestionsAt(now, { chapter, result }, !isSummary, tested)
      return experimentEntries(app, WORDS, now, experiments, { mayCompare, result })
    },
    /** The caption, or the summary of the comparison. */
    read(): readonly string[] {
      if (isComparing()) return comparisonLines(user)
      const [{ result, caption }, isSummary] = [moment(), showsSummary(moment())]
      if (result && isSummary) return resultLines(result)
      return [`(${isSummary ? 'a chapter' : 'a row'}, no result) ${caption?.headline}`, ...(caption?.sentences ?? [])]
    },
  }
}
