/**
 * Finds the two results that a comparison is about. A run has a result for each change, so there are several pairs: one
 * for the first action that only one run has, and one for each later fault or request. The comparison shows the pair
 * whose figures differ most.
 */
import { TRAITS } from '#model/actions/traits.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import { getOrAdd } from '#base/collections.ts'
import { greatest, least, min, sort } from 'd3'
import { findResult, lastChangeMs, whenRecovered } from '../moment/findResult.ts'
import { type Moment, momentAt, type MomentWords } from '../moment/moment.ts'
import { Phrases, roundedTime } from '#narration/text/phrases.ts'
import { resultAt } from '#narration/result/result.ts'
import type { Result } from '#narration/result/types.ts'
import type { Formats } from '#narration/text/whyText.ts'
import { momentOfRecord, type TraceMoment } from '#facts/trace/moment.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { type Both, forBothSides, type SideName, SIDES } from './chapters.ts'
import { type Edits, editsBetween, isSameButForTime } from './edits.ts'
import { compareEnds, downGapOfResults, rankOfResults, withResults } from './outcomes.ts'

export type ComparedRun = TraceMoment & { readonly document: ScenarioDocument }

/** Each pair takes two results to compute, and a long session has many changes. */
const MAX_CHANGES = 4

/** The times of the latest changes that both runs have after they diverge. A repair belongs to the result of its fault. */
function sharedChangeTimes(runs: Both<ComparedRun>, ownTimes: readonly number[], divergesAtMs: number): number[] {
  const { actions, frameworks } = runs.left.scenario
  const times = new Set([
    ...actions.filter((action) => TRAITS[action.do].kind !== 'recovery').map(({ atMs }) => atMs),
    ...frameworks.map(({ startAtMs }) => startAtMs),
  ])
  const endMs = Math.min(runs.left.at, runs.right.at)
  const shared = [...times].filter((ms) => ms > 0 && ms >= divergesAtMs && ms <= endMs && !ownTimes.includes(ms))
  return sort(shared).reverse().slice(0, MAX_CHANGES)
}

/** The times of the latest changes that only one run has, after its first. A moved action stays with its counterpart. */
function furtherOwnTimes(runs: Both<ComparedRun>, edits: Edits): number[] {
  const times = SIDES.flatMap((side) => {
    const others = edits[side === 'left' ? 'right' : 'left']
    return edits[side]
      .filter((action) => TRAITS[action.do].kind !== 'recovery' && !others.some((one) => isSameButForTime(one, action)))
      .map(({ atMs = 0 }) => atMs)
      .filter((ms) => ms > (edits[side][0]?.atMs ?? 0) && ms <= runs[side].at)
  })
  return sort(new Set(times)).slice(-MAX_CHANGES)
}

/** Returns a function that finds a run's result for the changes from a time on. `starts` begin other pairs. */
function resultSearch(run: ComparedRun, starts: readonly number[], view: ViewOptions, words: MomentWords) {
  const known = new Map<number, { readonly moment: Moment; readonly isOver: boolean }>()
  const resultOfChange = (atMs: number) =>
    getOrAdd(known, atMs, () => {
      const found = findResult({ ...run, at: Infinity }, words, atMs, whenRecovered(run.at))
      const isDue = found.outcome !== null && found.outcome <= run.ordinal
      const moment = isDue ? found.momentIn(view) : momentAt(momentOfRecord(run, run.ordinal), view, words)
      return { moment, isOver: found.isFinal && found.isAtOutcome }
    })
  const times = sort(new Set([...run.scenario.actions.map(({ atMs }) => atMs), lastChangeMs(run.scenario, run.at)]))
  const changes = times.filter((ms) => ms > 0 && ms <= run.at)
  return (fromMs: number): Moment | null => {
    // A run without a change since then keeps the result of its last one.
    const later = changes.some((ms) => ms >= fromMs) ? changes.filter((ms) => ms >= fromMs) : changes.slice(-1)
    for (const [index, atMs] of later.entries()) {
      const { moment, isOver } = resultOfChange(atMs)
      const nextMs = later[index + 1]
      // A later repair may end the trouble, and a later fault may follow a harmless change.
      const isComplete = isOver && (moment.result?.affected || starts.includes(nextMs ?? 0))
      if (nextMs === undefined || isComplete) return moment.result ? moment : null
    }
    return null
  }
}

function longestPhase({ phases }: Result, words: Formats): string {
  const phase = greatest(phases, ({ ms }) => ms)
  const phrases = new Phrases(words)
  return phase ? phrases.sentence(`${roundedTime(phrases, phase.ms)} ${phase.label}`) : ''
}

/** The result's first note that the `other` result lacks, or else its first note, or else where most of the time went. */
export function causeOf(words: Formats, result: Result, other?: Result): string {
  // The note of a contest is a general rule.
  if (result.splits.length > 0) return result.detail
  const note = result.notes.find((one) => !other?.notes.includes(one)) ?? result.notes[0]
  return note ?? ((result.measure && longestPhase(result, words)) || result.detail)
}

/** The first kind of sentence that tells the results apart. Null if they read the same. */
function causesOf(words: Formats, { left, right }: Both<Result | null>): Both<string> | null {
  if (!left || !right) return null
  // If an app is left with the same instances in both runs, its wait does not explain their difference.
  const hasSameWait = left.affected && left.waiting && left.headline === right.headline
  const kinds: readonly ((result: Result) => string)[] = [
    (result) => (hasSameWait ? '' : causeOf(words, result, result === left ? right : left)),
    (result) => longestPhase(result, words),
    ({ headline }) => new Phrases(words).sentence(headline),
    ({ detail }) => detail,
  ]
  const pairs = kinds.map((textOf) => ({ left: textOf(left), right: textOf(right) }))
  return pairs.find((pair) => pair.left && pair.right && pair.left !== pair.right) ?? null
}

/**
 * `incidents` are the moments of both results. They are null if a run has none, or if both read the same: the runs then
 * differ elsewhere, which only their aligned rows show.
 */
export function compareResults(runs: Both<ComparedRun>, view: ViewOptions, words: MomentWords) {
  const divergesAtMs = identicalUntilMs(runs.left.document, runs.right.document)
  const edits = editsBetween(runs.left.document, runs.right.document)
  const ownTimes = SIDES.flatMap((side) => edits[side].map(({ atMs = 0 }) => atMs))
  const shared = sharedChangeTimes(runs, ownTimes, divergesAtMs)
  const searches = forBothSides((side) => resultSearch(runs[side], shared, { ...view, figure: 'overview' }, words))
  const ends = compareEnds(runs, divergesAtMs)
  const pairFrom = (fromMs: number) => {
    const moments = forBothSides((side) => searches[side](fromMs))
    const results = forBothSides((side) => moments[side]?.result ?? resultAt(runs[side], words))
    return { fromMs, moments, results, outcomes: withResults(ends, results, fromMs) }
  }
  const ownPairs = sort(
    [min(ownTimes) ?? shared.at(-1) ?? 0, ...furtherOwnTimes(runs, edits)].map(pairFrom),
    (pair) => -downGapOfResults(pair.outcomes),
  )
  const pairs = [...shared.map(pairFrom), ...ownPairs]
  const chosen = least(pairs, (pair) => rankOfResults(pair.outcomes)) as (typeof pairs)[number]
  const { fromMs, moments, results, outcomes } = chosen
  const texts = causesOf(words, results)
  // A result that was complete before the runs diverged explains nothing, unless its trouble lasts.
  const isEarlier = (side: SideName): boolean => (moments[side]?.now.at ?? Infinity) < fromMs && !results[side]?.waiting
  const causes = texts && forBothSides((side) => (isEarlier(side) ? '' : texts[side]))
  const { left, right } = moments
  const incidents = view.figure === 'overview' && causes && left && right ? { left, right } : null
  return { results, outcomes, incidents, causes, subjects: forBothSides((side) => causes && results[side]?.subject) }
}
