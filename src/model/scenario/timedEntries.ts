/** Edits the entries of a scenario document that happen at a time: its actions, and the starts of its frameworks. */
import { expandAction } from './action.ts'
import type { Action, ScenarioDocument } from './document.ts'

export interface TimedEntry {
  readonly list: 'actions' | 'frameworks'
  readonly index: number
}

/** A framework that starts sooner is part of the cluster's start. */
const LATE_START_MS = 1000

/** A run with an end lasts at least this long after an entry that was moved beyond it. */
const AFTERMATH_MS = 30_000

export const startsLate = ({ startAtMs = 0 }: { readonly startAtMs?: number }): boolean => startAtMs > LATE_START_MS

export function timeOfEntry(document: ScenarioDocument, { list, index }: TimedEntry): number {
  return (list === 'actions' ? document.actions?.[index]?.atMs : document.frameworks[index]?.startAtMs) ?? 0
}

/** The actions and the frameworks that start late, in order of time. */
export function timedEntries(document: ScenarioDocument): readonly TimedEntry[] {
  return [
    ...(document.actions ?? []).map((_, index): TimedEntry => ({ list: 'actions', index })),
    ...document.frameworks.flatMap((one, index): TimedEntry[] =>
      startsLate(one) ? [{ list: 'frameworks', index }] : [],
    ),
  ].sort((a, b) => timeOfEntry(document, a) - timeOfEntry(document, b))
}

/** For each action of the parsed scenario, which are expanded and sorted, its time and its index in the document. */
export function expandedTimes({ actions = [] }: ScenarioDocument): readonly { atMs: number; index: number }[] {
  return actions
    .flatMap((action, index) =>
      expandAction({ ...action, atMs: action.atMs ?? 0 }).map(({ atMs }) => ({ atMs, index })),
    )
    .sort((a, b) => a.atMs - b.atMs)
}

export function documentIndexes(document: ScenarioDocument): readonly number[] {
  return expandedTimes(document).map(({ index }) => index)
}

export function withActionAt(document: ScenarioDocument, index: number, action: Action): ScenarioDocument {
  return { ...document, actions: (document.actions ?? []).with(index, action) }
}

/** A changed arrival keeps its distance from the action. */
export function movedAction(action: Action, atMs: number): Action {
  if (action.do !== 'deliverAt') return { ...action, atMs }
  return { ...action, atMs, deliverMs: Math.max(atMs, action.deliverMs + atMs - (action.atMs ?? 0)) }
}

export function withEntryMoved(
  document: ScenarioDocument,
  { list, index }: TimedEntry,
  atMs: number,
): ScenarioDocument {
  const { actions = [], frameworks, untilMs } = document
  const end = typeof untilMs === 'number' && atMs >= untilMs ? { untilMs: atMs + AFTERMATH_MS } : {}
  if (list === 'actions')
    return { ...document, ...end, actions: actions.map((one, i) => (i === index ? movedAction(one, atMs) : one)) }
  return {
    ...document,
    ...end,
    frameworks: frameworks.map((one, i) => (i === index ? { ...one, startAtMs: atMs } : one)),
  }
}

/** Leaves what refers to the entry to `withoutOrphans`. */
export function withoutEntry(document: ScenarioDocument, { list, index }: TimedEntry): ScenarioDocument {
  return { ...document, [list]: (document[list] ?? []).toSpliced(index, 1) }
}
