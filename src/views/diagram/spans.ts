/**
 * Collects what lasts over several rows of one `RowList`: the lives of executors and processes, and the bars of
 * `work.ts`. It reads only the list's own records, and looks further back only for the start of a bar that ends there.
 *
 * A *place* is the index of a row, plus 0.5 for a record that has no row and lies below that one. -1 is above all rows.
 */
import { getOrAdd } from '#base/collections.ts'
import { RECORD } from '#model/trace/records.ts'
import type { Download } from '#facts/history/types.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { rowEventOf } from '#facts/records/effects.ts'
import type { TraceParticipant } from '#facts/records/participants.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import type { RowList } from './rowList.ts'
import { actorOf, isCreation, pullOf, TRANSIENT_ROLES, type Work, workOf } from './work.ts'

/** Minimum virtual ms between two rows for a pause to be drawn between them, and for a minor wait to get a bar. */
export const PAUSE_MS = 200
/** So many bars, or containers of a pod, stand side by side on one lane. Further ones share the last place. */
export const MAX_TRACKS = 6
const BLOCK_ROWS = 32
/** An agent handles the launches of one ms together. They are searched among so many rows. */
const BATCH_ROWS = 4

export interface Span {
  readonly actor: TraceParticipant
  /** Absent for a life. */
  readonly work?: Work | undefined
  /** The record that armed the bar's timer. */
  readonly armed?: number | undefined
  /** Records. A life from before the list starts at -1. `end` may be after the cursor, or Infinity. */
  readonly start: number
  end: number
  /** Places. */
  from: number
  to: number
  /** For a pod's container: its position among the others. */
  track?: number
  /** For a bar: how many timers are still running. Only a shared pull has several. */
  timers: number
  /** Equal for spans that look alike. */
  group?: string | undefined
}

/** An executor and its driver are one OS process. */
const processOf = ({ component, role }: TraceParticipant): string =>
  role === 'execdriver' ? `executor${component.slice(role.length)}` : component

export class Spans {
  private readonly list: RowList
  private readonly run: RunIndex
  private readonly all = new Set<Span>()
  /** The newest life of each OS process. */
  private readonly lives = new Map<string, Span>()
  private readonly containers = new Map<string | null, Span[]>()
  /** The bars of running timers, by state machine and timer. */
  private readonly running = new Map<TraceParticipant, Map<string, Span>>()
  private readonly pulls = new Map<Download, Span>()
  /** The last timers that were armed before the list, as far back as `earliestRead`. */
  private readonly earlierTimers = new Map<string, number>()
  private earliestRead: number
  private readonly blocks = new Map<number, readonly Span[]>()

  constructor(list: RowList) {
    this.list = list
    this.run = list.run
    this.earliestRead = list.firstRecord
  }

  /** Reads a state or timer record, after the list has given it a row or not. */
  read(record: number): void {
    if (this.blocks.size > 0) this.blocks.clear()
    const work = workOf(this.run, record)
    if (work) this.readTimer(record, work)
    else if (this.run.trace.type[record] === RECORD.state) this.readState(record)
  }

  /** Notes that the last row involves an executor or a process, which may be older than the list. */
  touch(actor: TraceParticipant, event: number): void {
    if (!TRANSIENT_ROLES.has(actor.role)) return
    if (this.blocks.size > 0) this.blocks.clear()
    const { run, list } = this
    const sent = run.sentRecordOf(event)
    const isSender = sent >= 0 && run.from(event) === actor
    const life = this.lifeOf(actor) ?? this.addEarlierLife(actor, isSender ? sent : event, event)
    // A message is drawn in the row of its arrival, so its sender's lifeline reaches that far. A late one slopes instead.
    if (life && isSender && run.delayMsOf(sent) === 0) life.to = Math.max(life.to, list.kinds.length - 1)
    if (isSender && isCreation(run, event)) this.beginWaitsAtLastRow(actor, run.causeOf(sent))
  }

  /** One step starts a process and the wait for it. The wait begins at the arrow that starts the process. */
  private beginWaitsAtLastRow(creator: TraceParticipant, step: number): void {
    for (const bar of this.running.get(creator)?.values() ?? [])
      if (this.run.causeOf(bar.start) === step) bar.from = this.list.kinds.length - 1
  }

  get hasOpenBar(): boolean {
    return this.running.size > 0
  }

  lifeOf(actor: TraceParticipant): Span | undefined {
    return this.lives.get(processOf(actor))
  }

  /** Whether a fired timer belongs to a shared pull that another timer has just ended. */
  hasEnded(fired: number): boolean {
    const pull = pullOf(this.run, this.run.causeOf(fired))
    return pull !== undefined && (this.pulls.get(pull)?.end ?? Infinity) < fired
  }

  /** The spans near a row. Thousands can pass it on one lane, and a few of those are enough to draw. */
  near(row: number): readonly Span[] {
    const first = row - (row % BLOCK_ROWS)
    return getOrAdd(this.blocks, first, () => {
      const [top, bottom] = [first - 2, first + BLOCK_ROWS]
      const counts = new Map<string, number>()
      const found: Span[] = []
      for (const span of this.all) {
        const { from, to } = span
        const group = from < bottom && to >= top && (span.group ??= this.groupOf(span))
        if (!group) continue
        const key = from <= top && to >= bottom ? group : `${group} ${Math.max(from, top)} ${Math.min(to, bottom)}`
        const count = counts.get(key) ?? 0
        counts.set(key, count + 1)
        if (count < MAX_TRACKS) found.push(span)
      }
      return found
    })
  }

  /** Undefined while no row uses the span's lane. An executor's life is also drawn on the lane of its driver. */
  private groupOf({ actor, work }: Span): string | undefined {
    const { lanes, visibility } = this.list
    const lane = visibility.assignedLaneOf(actor)
    const isDrawn = lanes.has(lane) || (!work && lane === 'executor' && lanes.has('execdriver'))
    return isDrawn ? `${lane} ${work?.name}` : undefined
  }

  private readState(record: number): void {
    const { trace } = this.run
    const machine = this.run.from(record)
    if (machine.program === 'master') return
    const state = trace.newStateAt(record)
    if (state === '') {
      // The timers of a removed machine end without a record.
      for (const bar of this.running.get(machine)?.values() ?? []) this.stopTimer(bar, record)
      this.running.delete(machine)
    }
    if (machine.key !== '' || machine.role === 'execdriver' || !TRANSIENT_ROLES.has(machine.role)) return
    // A process is `created` before the message that really starts it.
    const wasAlive = !['', 'created'].includes(trace.oldStateAt(record))
    const isShown = (): boolean => this.list.visibility.showsStatesOf(machine)
    if (state === '' && wasAlive) {
      const life = this.lifeOf(machine) ?? (isShown() && this.addLife(machine, -1))
      if (life) this.close(life, record)
    } else if (!wasAlive && state !== '' && state !== 'created' && isShown())
      this.addLife(machine, this.run.causeOf(record) < 0 ? -1 : record)
  }

  private addEarlierLife(actor: TraceParticipant, aliveAt: number, event: number): Span | undefined {
    const states = stateIndex(this.run.trace)
    // A driver sends its first message just before its executor's first record.
    const change = states.at(processOf(actor), aliveAt) ?? states.at(processOf(actor), event)
    if (!change?.state || change.state === 'created') return undefined
    const life = this.addLife(this.run.from(change.ordinal), -1)
    const last = states.at(processOf(actor), event)
    if (last?.state === '') this.close(life, last.ordinal)
    return life
  }

  private addLife(actor: TraceParticipant, start: number): Span {
    const life = this.add({ actor, start })
    this.lives.set(actor.component, life)
    if (this.list.visibility.laneOf(actor) !== 'task') return life
    const siblings = getOrAdd(this.containers, actor.instance, () => [])
    life.track = Math.min(MAX_TRACKS - 1, siblings.filter(({ to }) => to > life.from).length)
    siblings.push(life)
    return life
  }

  private readTimer(record: number, work: Work): void {
    const { run } = this
    const actor = actorOf(run, record)
    if (!this.list.visibility.showsStatesOf(actor)) return
    const [name, event] = [run.trace.nameAt(record), run.trace.timerEventOf(record)]
    const timers = getOrAdd(this.running, run.from(record), () => new Map<string, Span>())
    const bar = getOrAdd(timers, name, () => this.startTimer(actor, work, this.armingOf(record)))
    if (event === 'armed' || (event === 'fired' && work.isRetried)) return
    timers.delete(name)
    if (timers.size === 0) this.running.delete(run.from(record))
    if (event === 'fired') this.close(bar, record)
    else this.stopTimer(bar, record)
  }

  /** The record that first armed a timer. Unlike a firing, a cancellation does not point to it. */
  private armingOf(record: number): number {
    const { run, earlierTimers } = this
    const { trace } = run
    const keyOf = (i: number): string => `${trace.from[i]} ${trace.name[i]}`
    let armed = record
    if (trace.timerEventOf(record) === 'cancelled') {
      const key = keyOf(record)
      while (!earlierTimers.has(key) && this.earliestRead > 0) {
        const i = (this.earliestRead -= 1)
        if (workOf(run, i)) getOrAdd(earlierTimers, keyOf(i), () => i)
      }
      armed = earlierTimers.get(key) ?? record
    }
    const isSameTimer = (i: number) => trace.name[i] === trace.name[record] && trace.from[i] === trace.from[record]
    while (isSameTimer(run.causeOf(armed))) armed = run.causeOf(armed)
    return armed
  }

  private startTimer(actor: TraceParticipant, work: Work, armed: number): Span {
    const pull = pullOf(this.run, armed)
    const add = (): Span => this.add({ actor, work, armed, start: pull?.start.ordinal ?? armed })
    const bar = pull ? getOrAdd(this.pulls, pull, add) : add()
    // A pull goes on without its containers, so a later one can still join it.
    if (bar.timers === 0) bar.end = bar.to = Infinity
    bar.timers += 1
    return bar
  }

  private stopTimer(bar: Span, record: number): void {
    bar.timers -= 1
    if (bar.timers === 0) this.close(bar, record)
  }

  private add({ actor, work, armed, start }: Pick<Span, 'actor' | 'work' | 'armed' | 'start'>): Span {
    const span = { actor, work, armed, start, end: Infinity, from: this.placeOf(start), to: Infinity, timers: 0 }
    this.all.add(span)
    return span
  }

  private close(span: Span, record: number): void {
    if (span.end < record) return
    span.end = record
    if (this.isTooBrief(span, record)) this.all.delete(span)
    else span.to = Math.max(span.from, this.placeOf(record))
  }

  /** Whether a minor wait has no bar up to a record. */
  isTooBrief({ work, start }: Span, record: number): boolean {
    if (!work?.isMinor || this.list.visibility.depth === DEPTH.wire) return false
    return this.run.timeOf(record) - this.run.timeOf(start) < PAUSE_MS
  }

  private placeOf(record: number): number {
    const { run, list } = this
    if (record < list.firstRecord) return -1
    const last = list.lastRowUntil(record)
    if (list.lastEvent === run.causeOf(record) && run.timeOf(list.lastEvent) === run.timeOf(record)) return last
    const event = rowEventOf(run, record, list.visibility.depth)
    const { name, to } = run.trace
    if (run.trace.nameAt(run.causeOf(record)) === 'launchAuthorization' && run.isMessage(event))
      for (let row = last; row >= 0 && row > last - BATCH_ROWS; row -= 1) {
        const launch = list.firstEventOf(row)
        if (launch >= event && name[launch] === name[event] && to[launch] === to[event]) return row
      }
    const own = list.rowOfEvent(event)
    return own < 0 ? last + 0.5 : own
  }
}
