/** Finds the result that each compared run shows in the Overview, and its sentence of cause. */
import { TRAITS } from '#model/actions/traits.ts'
import type { Action } from '#model/scenario/document.ts'
import { greatest, sort } from 'd3'
import { serviceAt } from '#facts/history/service.ts'
import { findResult, lastChangeMs, whenRecovered } from '../moment/findResult.ts'
import { type Moment, momentAt, type MomentWords } from '../moment/moment.ts'
import { Phrases, roundedTime } from '#narration/text/phrases.ts'
import { actionRemark } from '#narration/text/actionRemarks.ts'
import { resultAt } from '#narration/result/result.ts'
import type { Result } from '#narration/result/types.ts'
import type { Formats } from '#narration/text/whyText.ts'
import { momentOfRecord, type TraceMoment } from '#facts/trace/moment.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { type Both, forBothSides } from './chapters.ts'
import { causeOfSplit } from './contest.ts'
import type { Edits } from './edits.ts'

/** The time of the first fault that only this run has (`own`), or else of its last change, and of each later action. */
function changeTimes({ scenario, at }: TraceMoment, own: readonly Action[]): readonly number[] {
  const firstMs = own.find((action) => TRAITS[action.do].kind === 'fault')?.atMs ?? lastChangeMs(scenario, at)
  const later = scenario.actions.map(({ atMs }) => atMs).filter((ms) => ms > firstMs && ms <= at)
  return firstMs > 0 ? sort(new Set([firstMs, ...later])) : []
}

function longestPhase({ phases }: Result, words: Formats): string {
  const phase = greatest(phases, ({ ms }) => ms)
  const phrases = new Phrases(words)
  return phase ? phrases.sentence(`${roundedTime(phrases, phase.ms)} ${phase.label}`) : ''
}

/** The result's first note that the `other` result lacks, or else its first note, or else where most of the time went. */
export function causeOf(words: Formats, result: Result, other?: Result): string {
  const note = result.notes.find((one) => !other?.notes.includes(one)) ?? result.notes[0]
  return note ?? ((result.measure && longestPhase(result, words)) || result.detail)
}

/** If an app has lost instances and lacks the same number in both runs, its wait does not explain their difference. */
function hasSameWait(runs: Both<TraceMoment>, results: Both<Result>): boolean {
  const { left, right } = forBothSides((side) => {
    const { affected, waiting, subject } = results[side]
    return affected && waiting && subject ? `${subject.id} ${serviceAt(subject, runs[side].ordinal)}` : null
  })
  return left !== null && left === right
}

/** What a fault of the result's kind does. */
function faultRemark({ period }: Result, run: TraceMoment, words: Formats): string {
  const fault = period.change.actions.find(({ kind }) => kind === 'fault')
  return (fault && !words.hidesCauses && actionRemark(run, new Phrases(words), fault.firstOrdinal)) || ''
}

/** The first kind of sentence that tells the runs apart. Null if their results read the same. */
function causesOf(words: Formats, runs: Both<TraceMoment>, { left, right }: Both<Result | null>) {
  if (!left || !right) return null
  const kinds: readonly ((result: Result, run: TraceMoment) => string)[] = [
    (result, run) => (hasSameWait(runs, { left, right }) ? faultRemark(result, run, words) : ''),
    // The note of a contest is a general rule.
    (result, run) =>
      result.splits.length > 0 ? causeOfSplit(run, words) : causeOf(words, result, result === left ? right : left),
    (result) => longestPhase(result, words),
    ({ headline }) => new Phrases(words).sentence(headline),
    ({ detail }) => detail,
  ]
  return (
    kinds
      .map((textOf): Both<string> => ({ left: textOf(left, runs.left), right: textOf(right, runs.right) }))
      .find((pair) => pair.left && pair.right && pair.left !== pair.right) ?? null
  )
}

/**
 * `incidents` are the moments of both results. They are null if a run has none, or if both read the same: the runs then
 * differ elsewhere, which only their aligned rows show.
 */
export function compareResults(runs: Both<TraceMoment>, edits: Edits, view: ViewOptions, words: MomentWords) {
  const overview: ViewOptions = { ...view, figure: 'overview' }
  // Each side shows the first change whose result ends its trouble, or else the last change.
  const moments = forBothSides((side) => {
    const run = runs[side]
    let moment: Moment | null = null
    for (const atMs of changeTimes(run, edits[side])) {
      const found = findResult({ ...run, at: Infinity }, words, atMs, whenRecovered(run.at))
      const isDue = found.outcome !== null && found.outcome <= run.ordinal
      moment = isDue ? found.momentIn(overview) : momentAt(momentOfRecord(run, run.ordinal), overview, words)
      if (found.isFinal && found.isAtOutcome && moment.result?.affected) break
    }
    return moment?.result ? moment : null
  })
  const results = forBothSides((side) => moments[side]?.result ?? resultAt(runs[side], words))
  const [causes, { left, right }] = [causesOf(words, runs, results), moments]
  const incidents = view.figure === 'overview' && causes && left && right ? { left, right } : null
  return { incidents, causes, subjects: forBothSides((side) => causes && results[side]?.subject) }
}
