/**
 * Aligns the runs of two branches and computes their common layout in slices between frames; repeated when the runs
 * grow or the view changes.
 */
import type { Steps } from '#base/steps.ts'
import { aligning, CHANGED, MOVED, ONLY, type Alignment, type Side } from '#derive/compare/alignment.ts'
import { shownDifferencesInSteps, type Differences } from '#derive/compare/differences.ts'
import { commonRowsInSteps } from '#derive/compare/rows.ts'
import { layingOut, SharedModel } from '#derive/compare/sharedAxis.ts'
import type { ViewOptions } from '#derive/view.ts'
import { RECORD } from '#model/trace/records.ts'
import type { App } from '#store/app.ts'
import type { Branch } from '#store/session/session.ts'

/** Duration of a slice, and minimum pause between two pairings, ms of real time. */
const SLICE_MS = 6
const REST_MS = 120
const RECORDS_PER_REST_MS = 100
/** Records that a model reads in one step, and measured number of records of both runs for each step in total. */
const READ_AT_ONCE = 3000
const RECORDS_PER_STEP = 450

export interface Models {
  readonly left: SharedModel
  readonly right: SharedModel
}

/** Result of a pairing. The object stays the same until a position or a difference changes. */
export interface Laid {
  readonly models: Models
  readonly differences: Differences
  /** Highlights of differing messages by side, keyed by the ordinal of the `sent` record. */
  readonly marks: { readonly left: ReadonlyMap<number, string>; readonly right: ReadonlyMap<number, string> }
  readonly alignment: Alignment
  /** Whether both runs have ended, so that no records will be added. */
  readonly isFinal: boolean
  /** Number of cuts of both traces when the pairing was computed. */
  readonly cuts: number
}

/** The requested comparison. */
export interface Wanted {
  readonly view: ViewOptions
  /** Opened folds, by ordinals of the left run. */
  readonly open: readonly number[]
}

function isOver({ halted, aheadMs, trace }: Branch): boolean {
  return halted !== null && trace.count > 0 && aheadMs >= (trace.at[trace.count - 1] as number)
}

/** Time up to which both runs are simulated; later records are not compared. A quiet run counts as complete. */
function untilOf(left: Branch, right: Branch): number {
  const ends = [left, right].map((branch) => (branch.halted === 'quiet' ? Infinity : branch.aheadMs))
  return Math.min(...ends)
}

function cutsOf(left: Branch, right: Branch): number {
  return left.trace.cuts + right.trace.cuts
}

/** Whether the aligned records are still those of the branches. */
export function isFresh({ alignment, cuts }: Laid, left: Branch, right: Branch): boolean {
  const same = alignment.left.trace === left.trace && alignment.right.trace === right.trace
  return same && cuts === cutsOf(left, right)
}

const HOW: Readonly<Record<number, string>> = { [MOVED]: 'moved', [CHANGED]: 'changed', [ONLY]: 'only' }

function* pointedOut({ trace, verdict, count }: Side): Steps<ReadonlyMap<number, string>> {
  const found = new Map<number, string>()
  for (let i = 0; i < count; i += 1) {
    if (i % (4 * READ_AT_ONCE) === 0) yield
    const how = trace.type[i] === RECORD.sent ? HOW[verdict[i] as number] : undefined
    if (how) found.set(i, how)
  }
  return found
}

function* grown(model: SharedModel): Steps<void> {
  const { count } = model.trace
  for (let n = 0; n < count; n += READ_AT_ONCE) {
    model.marks.grow(Math.min(count, n))
    model.timers.grow(Math.min(count, n))
    yield
  }
  model.grow(count)
  yield
}

/** The cached model of a side if its trace and view are the same, else a new one. */
function modelOf(cached: SharedModel | undefined, { trace, scenario }: Branch, view: ViewOptions): SharedModel {
  return cached?.trace === trace && cached.view === view ? cached : new SharedModel(trace, scenario, view, 0)
}

interface Listeners {
  readonly found: (laid: Laid) => void
  readonly progress: (part: number) => void
}

export class Pairing {
  private readonly app: App
  private readonly ids: readonly [string, string]
  private readonly heard: Listeners
  private wanted: Wanted
  private cached: Laid | null = null
  private working: Steps<Laid> | null = null
  private cuts = 0
  private steps = 0
  private restMs = 0
  /** Inputs of the running alignment; inputs of the last finished one. */
  private pendingInputs: readonly unknown[] = []
  private finishedInputs = ''
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(app: App, ids: readonly [string, string], wanted: Wanted, heard: Listeners) {
    this.app = app
    this.ids = ids
    this.wanted = wanted
    this.heard = heard
  }

  stop(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.working = null
  }

  /** Changes the view or the opened folds, which restarts the pairing at once. */
  want(wanted: Wanted): void {
    if (wanted.view === this.wanted.view && wanted.open === this.wanted.open) return
    this.wanted = wanted
    this.stop()
    this.restMs = 0
    this.look()
  }

  private pair(): readonly [Branch, Branch] | null {
    const { branches } = this.app.store.getState()
    const [left, right] = this.ids.map((id) => branches[id])
    return left && right && left.trace.count > 0 && right.trace.count > 0 ? [left, right] : null
  }

  /** Starts a pairing if the runs have grown or were truncated. */
  look(): void {
    const pair = this.pair()
    if (!pair) return
    if (this.working && this.cuts !== cutsOf(...pair)) this.stop()
    if (this.working || this.timer !== undefined) return
    const { view, open } = this.wanted
    const state = [stateOf(...pair), view, open]
    if (state.every((part, n) => part === this.pendingInputs[n])) return
    this.timer = setTimeout(() => this.begin(), this.restMs)
  }

  private begin(): void {
    this.timer = undefined
    const pair = this.pair()
    if (!pair) return
    const { view, open } = this.wanted
    this.pendingInputs = [stateOf(...pair), view, open]
    this.cuts = cutsOf(...pair)
    this.steps = 0
    this.working = this.work(...pair, this.wanted)
    this.slice()
  }

  private *work(left: Branch, right: Branch, { view, open }: Wanted): Steps<Laid> {
    const state = stateOf(left, right)
    const cuts = cutsOf(left, right)
    const cached = this.cached?.cuts === cuts ? this.cached : null
    const isFinal = isOver(left) && isOver(right)
    const kept = this.finishedInputs === state ? cached?.alignment : undefined
    const alignment = kept ?? (yield* aligning(left.trace, right.trace, { untilMs: untilOf(left, right) }))
    const models = {
      left: modelOf(cached?.models.left, left, view),
      right: modelOf(cached?.models.right, right, view),
    }
    yield* grown(models.left)
    yield* grown(models.right)
    const rows = yield* commonRowsInSteps(alignment, models.left, models.right, open)
    const put = yield* layingOut(models.left, models.right, rows)
    const differences = yield* shownDifferencesInSteps(alignment, models.left, models.right)
    const marks = { left: yield* pointedOut(alignment.left), right: yield* pointedOut(alignment.right) }
    put()
    this.finishedInputs = state
    return { models, differences, marks, alignment, isFinal, cuts }
  }

  private slice(): void {
    const pair = this.pair()
    this.timer = undefined
    if (!this.working || !pair) return
    if (this.cuts !== cutsOf(...pair)) {
      this.working = null
      return this.look()
    }
    const began = performance.now()
    while (performance.now() - began < SLICE_MS) {
      const { done, value } = this.working.next()
      this.steps += 1
      if (done === true) return this.finish(value)
    }
    const records = pair[0].trace.count + pair[1].trace.count
    this.heard.progress(Math.min(0.99, this.steps / (records / RECORDS_PER_STEP)))
    this.timer = setTimeout(() => this.slice(), 0)
  }

  private finish(laid: Laid): void {
    this.working = null
    this.cached = laid
    const records = laid.alignment.left.count + laid.alignment.right.count
    this.restMs = Math.max(REST_MS, records / RECORDS_PER_REST_MS)
    this.heard.found(laid)
    this.look()
  }
}

function stateOf(left: Branch, right: Branch): string {
  return [left, right].map(({ trace, aheadMs, halted }) => `${trace.count}/${trace.cuts}/${aheadMs}/${halted}`).join()
}
