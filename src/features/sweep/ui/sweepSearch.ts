/** State of a sweep: a search over many seeds for runs that meet a condition (hits). Outlives the dialog, but not the run. */
import type { HitFound } from '#features/sweep/model/answers.ts'
import { readPredicate } from '#features/sweep/model/measures.ts'
import { readParameters, variantOf } from '#features/sweep/model/parameters.ts'
import {
  shrink,
  sweep,
  type SweepFindings,
  type HitGroup,
  type Sweep,
  workerCountFor,
} from '#features/sweep/store/sweeping.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withDefaultEnd } from '#model/scenario/edit.ts'
import type { App } from '#store/app.ts'
import { createStore } from 'zustand/vanilla'
import { conditionExpression, lacksNumber, parametersExpression, type SweepDraft } from './draft.ts'

/** A scenario, and the moment at which its run meets the condition. */
export interface ShownRun {
  readonly document: ScenarioDocument
  readonly hit: HitFound
}

/** State of shrinking: reducing a hit's scenario to a smaller one that still meets the condition. */
export type ShrinkState =
  | { readonly state: 'working' }
  | { readonly state: 'failed'; readonly why: string }
  | ({ readonly state: 'done' } & ShownRun)

const NO_SEARCH = {
  draft: null as SweepDraft | null,
  running: false,
  /** Whether the user stopped the search before its end. */
  stopped: false,
  /** The input of the latest search: scenario, condition, parameters and seeds. */
  sweep: null as Sweep | null,
  /** Id of the built-in scenario on which the search is based, or null. */
  base: null as string | null,
  found: null as SweepFindings | null,
  shrinkBySeed: new Map<number, ShrinkState>(),
}
type SearchState = Readonly<typeof NO_SEARCH>

export const searchStore = createStore<SearchState>(() => NO_SEARCH)

/** Stops the latest search. */
let searching = new AbortController()
/** Stops the shrinking of its hits, which outlasts the search. */
let shrinking = new AbortController()

export const MAX_RUNS = 10_000
const MAX_SEED = 0xffffffff

export type FieldErrors = ReturnType<typeof fieldErrorsOf>

function parseSeed(text: string): number {
  return /^\d{1,10}$/.test(text.trim()) ? Number(text) : Number.NaN
}

/** Errors that prevent a search. `find` is the condition's error, `vary` that of the parameters. */
export function fieldErrorsOf(draft: SweepDraft, document: ScenarioDocument) {
  const find = readPredicate(conditionExpression(draft))
  const vary = readParameters(parametersExpression(draft), document)
  const [from, to] = [parseSeed(draft.from), parseSeed(draft.to)]
  const isSeedRangeValid = from <= to && to - from < MAX_RUNS && to <= MAX_SEED
  return {
    find: find.ok ? null : find.error,
    vary: vary.ok ? null : vary.error,
    seeds: !isSeedRangeValid,
    number: lacksNumber(draft),
  }
}

export function hasNoErrors({ find, vary, seeds, number }: FieldErrors): boolean {
  return find === null && vary === null && !seeds && !number
}

/** Starts a search and stops the running one. */
export function startSearch(app: App, draft: SweepDraft, document: ScenarioDocument, base: string | null): void {
  stopSearch()
  shrinking.abort()
  searching = new AbortController()
  shrinking = new AbortController()
  const { signal } = searching
  app.store.getState().lifetime.addEventListener('abort', forgetSearch)
  const [from, to] = [parseSeed(draft.from), parseSeed(draft.to)]
  const [find, vary] = [conditionExpression(draft), parametersExpression(draft)]
  const search = { document: withDefaultEnd(document), find, vary, from, to }
  const found: SweepFindings = { tried: 0, total: to - from + 1, hits: 0, impossible: 0, failed: 0, hitGroups: [] }
  searchStore.setState({ running: true, stopped: false, sweep: search, base, found, shrinkBySeed: new Map() })
  const onProgress = (next: SweepFindings): void => searchStore.setState({ found: next })
  void sweep(search, app.workers, workerCountFor(navigator.hardwareConcurrency), onProgress, signal).then(() => {
    if (!signal.aborted) searchStore.setState({ running: false })
  })
}

/** The results belong to the run that was searched. The form's values are adapted to the next one. */
function forgetSearch(): void {
  searching.abort()
  shrinking.abort()
  searchStore.setState(({ draft }) => ({ ...NO_SEARCH, draft }))
}

/** Stops the search and keeps its results. */
export function stopSearch(): void {
  if (!searchStore.getState().running) return
  searching.abort()
  searchStore.setState({ running: false, stopped: true })
}

function setShrinkState(seed: number, state: ShrinkState): void {
  searchStore.setState((search) => ({ shrinkBySeed: new Map(search.shrinkBySeed).set(seed, state) }))
}

/** Shrinks a hit's scenario in a separate worker, so that a running search continues. */
export async function shrinkHit({ workers }: App, seed: number): Promise<void> {
  const { sweep: search } = searchStore.getState()
  if (!search) return
  setShrinkState(seed, { state: 'working' })
  const reply = await shrink(search, seed, workers, shrinking.signal)
  if (searchStore.getState().sweep !== search) return
  setShrinkState(seed, reply.ok ? { state: 'done', ...reply.answer } : { state: 'failed', why: String(reply.answer) })
}

/** Scenario and moment of a group of hits, from the shrunk scenario if there is one. */
export function representativeRun({ sweep: search, shrinkBySeed }: SearchState, { hit }: HitGroup): ShownRun | null {
  const shrunk = shrinkBySeed.get(hit.seed)
  if (shrunk?.state === 'done') return shrunk
  if (!search) return null
  const parameters = readParameters(search.vary, search.document)
  return parameters.ok ? { document: variantOf(search.document, hit.seed, parameters.value), hit } : null
}
