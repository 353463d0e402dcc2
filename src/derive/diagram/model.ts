/**
 * All data that the diagram derives from one trace and one view, extended with the trace. Zoom and density are not
 * part of it, because they only stretch the axis.
 */
import { sameJson } from '#base/json.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { Axis } from './axis.ts'
import { Holdings } from './holdings.ts'
import { componentsOf, LaneRegistry, type Components } from './lanes.ts'
import { Marks } from './marks.ts'
import { MessageLooks } from './messages.ts'
import { perTrace } from '../trace/perTrace.ts'
import { Timers } from './timers.ts'
import { stretchOf, type ViewOptions } from '../view.ts'

export class DiagramModel {
  readonly trace: TraceStore
  readonly lanes: LaneRegistry
  readonly marks: Marks
  readonly axis: Axis
  readonly looks: MessageLooks
  readonly holdings: Holdings
  readonly timers: Timers
  readonly view: ViewOptions

  /**
   * `makeAxis`: creates another kind of axis, for two traces with shared time. `until`: number of records that are
   * read at once.
   */
  constructor(
    trace: TraceStore,
    components: Components,
    view: ViewOptions,
    makeAxis: (trace: TraceStore, marks: Marks, view: ViewOptions) => Axis = (...given) => new Axis(...given),
    until = trace.count,
  ) {
    this.trace = trace
    this.view = view
    this.lanes = new LaneRegistry(components, view)
    this.marks = new Marks(trace, this.lanes)
    this.axis = makeAxis(trace, this.marks, view)
    this.looks = new MessageLooks(trace, this.lanes)
    this.holdings = holdingsOf(trace)
    this.timers = new Timers(trace, this.lanes)
    this.grow(until)
  }

  /** Reads new records of the trace, up to the ordinal `until`. Cost: the new records and the last repetition. */
  grow(until = this.trace.count): void {
    this.marks.grow(until)
    this.axis.layout()
    this.holdings.grow()
    this.timers.grow(until)
  }
}

/** Offers and filters, which are the same for every view. */
const holdingsOf = perTrace((trace) => new Holdings(trace))

/** Cache key: the parts of a view that require another model. */
function shapeOf(view: ViewOptions): string {
  const { depth, scale, hidden, folded, open, only } = view
  return JSON.stringify([
    depth,
    scale,
    hidden,
    Object.entries(folded).toSorted(),
    open,
    only,
    view.dialect === 'driver',
  ])
}

interface Known {
  readonly model: DiagramModel
  readonly shape: string
  readonly cuts: number
  scenario: Scenario
  count: number
}

/** Most edits leave the frameworks and agents as they are, and a model needs nothing else of its scenario. */
function hasComponentsOf(known: Known, scenario: Scenario): boolean {
  return known.scenario === scenario || sameJson(known.model.lanes.components, componentsOf(scenario))
}

/** Maximum number of cached models for one trace: of the diagram, of a table, and a previous one. */
const MAX_KNOWN = 3
const KNOWN = new WeakMap<TraceStore, Known[]>()

/**
 * Returns the memoized model of a trace and a view, extended with new records. Equal views get the same instance; a
 * truncated trace gets a new one. Sets the axis' stretch from the view's zoom and density.
 */
export function diagramModel(trace: TraceStore, scenario: Scenario, view: ViewOptions): DiagramModel {
  const shape = shapeOf(view)
  const models = (KNOWN.get(trace) ?? []).filter(({ cuts }) => cuts === trace.cuts)
  let known = models.find((other) => other.shape === shape && hasComponentsOf(other, scenario))
  if (!known) {
    const model = new DiagramModel(trace, componentsOf(scenario), view)
    known = { model, shape, cuts: trace.cuts, scenario, count: trace.count }
  } else if (known.count !== trace.count) {
    known.model.grow()
    known.count = trace.count
  }
  const kept = known
  kept.scenario = scenario
  KNOWN.set(trace, [kept, ...models.filter((other) => other !== kept)].slice(0, MAX_KNOWN))
  kept.model.axis.stretch = stretchOf(view)
  return kept.model
}
