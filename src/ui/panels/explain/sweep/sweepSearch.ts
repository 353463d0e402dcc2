/** State of a sweep: a search over many seeds for runs that meet a condition (hits). It outlives its dialog. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withEnd } from '#model/scenario/edit.ts'
import { type HitFound } from '#model/sweep/answers.ts'
import { readParameters, variantOf } from '#model/sweep/parameters.ts'
import { readPredicate } from '#model/sweep/measures.ts'
import type { SyntaxIssue } from '#model/sweep/grammar.ts'
import type { App } from '#store/app.ts'
import { shrink, sweep, type Found, type HitGroup, type Sweep } from '#store/simulator/sweeping.ts'
import { poolSize, WorkerPool } from '#store/simulator/workerPool.ts'
import { createStore } from 'zustand/vanilla'
import { expressionOf, varyOf, type Draft } from './draft.ts'

/** A scenario, and the moment of its run that was searched for. */
export interface ShownRun {
  readonly document: ScenarioDocument
  readonly hit: HitFound
}

/** State of shrinking: reducing a hit's scenario to a smaller one that still meets the condition. */
export type ShrinkState =
  | { readonly state: 'working' }
  | { readonly state: 'failed'; readonly why: string }
  | ({ readonly state: 'done' } & ShownRun)

export interface SearchState {
  readonly draft: Draft | null
  readonly running: boolean
  readonly stopped: boolean
  /** The search that found the hits, or null before the first one. */
  readonly sweep: Sweep | null
  /** Id of the built-in scenario on which the search is based, or null. */
  readonly base: string | null
  readonly found: Found | null
  /** The state of shrinking, by the hit's seed. */
  readonly small: ReadonlyMap<number, ShrinkState>
}

export const searchStore = createStore<SearchState>(() => ({
  draft: null,
  running: false,
  stopped: false,
  sweep: null,
  base: null,
  found: null,
  small: new Map(),
}))

/** The workers of the running search; results from an earlier pool are dropped. */
let pool: WorkerPool | null = null

export const MAX_RUNS = 10_000

export interface FieldErrors {
  readonly find: SyntaxIssue | null
  readonly vary: SyntaxIssue | null
  readonly seeds: boolean
}

function seedOf(text: string): number {
  return /^\d{1,10}$/.test(text.trim()) ? Number(text) : Number.NaN
}

/** The errors in the form that prevent a search. */
export function fieldErrorsOf(draft: Draft, document: ScenarioDocument): FieldErrors {
  const find = readPredicate(expressionOf(draft))
  const vary = readParameters(varyOf(draft), document)
  const [from, to] = [seedOf(draft.from), seedOf(draft.to)]
  return {
    find: find.ok ? null : find.error,
    vary: vary.ok ? null : vary.error,
    seeds: !(from <= to && to - from < MAX_RUNS && to <= 0xffffffff),
  }
}

export function hasNoErrors({ find, vary, seeds }: FieldErrors): boolean {
  return find === null && vary === null && !seeds
}

/** Starts a search and stops the running one. */
export function startSearch(app: App, draft: Draft, document: ScenarioDocument, base: string | null): void {
  stopSearch()
  const workers = poolSize(navigator.hardwareConcurrency)
  const ownPool = new WorkerPool(app.makeWorker, workers)
  pool = ownPool
  const wanted: Sweep = {
    document: withEnd(document),
    find: expressionOf(draft),
    vary: varyOf(draft),
    from: seedOf(draft.from),
    to: seedOf(draft.to),
  }
  const total = wanted.to - wanted.from + 1
  const found: Found = { tried: 0, total, hits: 0, impossible: 0, failed: 0, hitGroups: [] }
  searchStore.setState({ running: true, stopped: false, sweep: wanted, base, found, small: new Map() })
  const onProgress = (next: Found): void => {
    if (pool === ownPool) searchStore.setState({ found: next })
  }
  void sweep(wanted, ownPool, workers, onProgress, () => pool !== ownPool).then(() => {
    if (pool === ownPool) endPool()
  })
}

function endPool(): void {
  pool?.stop()
  pool = null
  searchStore.setState({ running: false })
}

/** Stops the search and keeps its results. */
export function stopSearch(): void {
  if (!searchStore.getState().running) return
  endPool()
  searchStore.setState({ stopped: true })
}

function setShrinkState(seed: number, small: ShrinkState): void {
  searchStore.setState((now) => ({ small: new Map(now.small).set(seed, small) }))
}

/** Shrinks a hit's scenario in a separate worker, so that a running search continues. */
export async function shrinkHit({ makeWorker }: App, seed: number): Promise<void> {
  const { sweep: search } = searchStore.getState()
  if (!search) return
  setShrinkState(seed, { state: 'working' })
  const ownPool = new WorkerPool(makeWorker, 1)
  const answer = await shrink(search, seed, ownPool)
  ownPool.stop()
  if (searchStore.getState().sweep !== search) return
  setShrinkState(seed, answer.ok ? { state: 'done', ...answer.value } : { state: 'failed', why: answer.why })
}

/** Scenario and moment of a group of hits, from the shrunk scenario if there is one. */
export function shownOf({ sweep: search, small }: SearchState, { hit }: HitGroup): ShownRun | null {
  const shrunk = small.get(hit.seed)
  if (shrunk?.state === 'done') return shrunk
  if (!search) return null
  const parameters = readParameters(search.vary, search.document)
  return parameters.ok ? { document: variantOf(search.document, hit.seed, parameters.value), hit } : null
}
