/** Running timers per lane at a moment, drawn as pies. */
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { IntColumn } from '../trace/columns.ts'
import type { LaneRegistry } from './lanes.ts'

export interface RunningTimer {
  /** Ordinal of the `timer` record that armed it. */
  readonly ordinal: number
  readonly of: string
  readonly name: string
  readonly armedAt: number
  readonly dueAt: number
}

/** Records of one timer of one component. */
interface TimerLine {
  readonly component: number
  readonly ordinals: IntColumn
}

/**
 * Timers by lane. Only for lanes with a single component, because the timers of a thousand folded agents are not
 * informative.
 */
export class Timers {
  private readonly lines = new Map<number, Map<number, TimerLine>>()
  private read = 0
  private readonly trace: TraceStore
  private readonly lanes: LaneRegistry

  constructor(trace: TraceStore, lanes: LaneRegistry) {
    this.trace = trace
    this.lanes = lanes
  }

  /** Reads new records of the trace, up to the ordinal `until`. */
  grow(until = this.trace.count): void {
    const { trace, lanes } = this
    for (let i = this.read; i < until; i += 1) {
      if (trace.type[i] !== RECORD.timer) continue
      const component = trace.from[i] as number
      if (trace.text(component).includes('/')) continue
      const lane = lanes.laneOfNumber(trace, component)
      if (lane.component !== null) this.take(i, component, lane.n)
    }
    this.read = Math.max(this.read, until)
  }

  private take(i: number, component: number, lane: number): void {
    const ofLane = this.lines.get(lane) ?? new Map<number, TimerLine>()
    this.lines.set(lane, ofLane)
    const key = component * 65_536 + (this.trace.name[i] as number)
    const line = ofLane.get(key) ?? { component, ordinals: new IntColumn(16) }
    ofLane.set(key, line)
    line.ordinals.push(i)
  }

  /** Running timers of a lane at a moment, soonest first. */
  running(lane: number, ordinal: number): RunningTimer[] {
    const { trace } = this
    const found: RunningTimer[] = []
    for (const { component, ordinals } of this.lines.get(lane)?.values() ?? []) {
      const k = ordinals.lastAtMost(ordinal)
      if (k < 0) continue
      const i = ordinals.at(k)
      if (trace.whatOf(i) !== 'armed') continue
      found.push({
        ordinal: i,
        of: trace.text(component),
        name: trace.text(trace.name[i] as number),
        armedAt: trace.at[i] as number,
        dueAt: trace.due[i] as number,
      })
    }
    return found.sort((a, b) => a.dueAt - b.dueAt)
  }
}
