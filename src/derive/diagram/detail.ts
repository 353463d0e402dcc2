/**
 * Builds the sequence diagram at its three detailed zoom levels (Messages, Inside, Wire), and finds where the Next and
 * Back buttons land.
 * - A chapter is one episode of the run, such as a launch. Its section is its range of trace records.
 * - `cursor` is the index of the user's current record, and `newest` the last row that has arrived by then.
 * - A lane is a lifeline. `revealed` lists the records that must be shown despite the zoom level and the filters.
 * - A stop is the record on which the cursor lands for a row. A fold is a row of collapsed repetitions.
 */
import { getOrAdd } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import type { PlaybackStop } from '../overview/chapter.ts'
import { frameworkName, shortTask } from '../text/names.ts'
import { ownerKey } from '../trace/owners.ts'
import type { Follow, ViewOptions } from '../view.ts'
import { effectsOf, rowEventOf } from './effects.ts'
import type { LabelContext } from './labels.ts'
import { buildLanes } from './laneHeads.ts'
import { instanceOfId } from './participants.ts'
import { isClientEvent } from './repetitions.ts'
import { ROW_KIND, type RowList } from './rowList.ts'
import { messageRow, buildRow, type RowContext, rowId } from './rows.ts'
import type { RunIndex } from './runIndex.ts'
import type { Section, Sections } from './sections.ts'
import { buildStateMark } from './stateMarks.ts'
import { followedOwner } from './followFilter.ts'
import type { DiagramBody, FollowChoice, Lane, LaunchStop } from './types.ts'

type Context = Pick<LabelContext, 'run' | 'words' | 'cursor'>

/** Maximum number of instances, and of apps, in the Follow menu. Others can be followed from a row's menu. */
const MAX_CHOICES = 20

/** Builds the Follow menu, which filters the diagram by one instance or app. */
function followMenuOf({ run, words }: Context, sections: Sections, section: Section): DiagramBody['follow'] {
  const { chapter, end, follow } = section
  // The instances of `owner` (an app or framework; null for any) that are launched in this section.
  const launched = (owner = followedOwner(run.trace, follow) ?? chapter.owner) =>
    sections.launchedInstances(chapter.first, end, owner, Infinity)
  const choiceOf = (value: Follow, instances = launched()): FollowChoice => {
    if (value.kind === 'all') return { value, label: words.t('follow.all') }
    if (value.kind === 'app') return { value, label: value.owner.app ?? frameworkName(value.owner.framework) }
    const id = instanceOfId(value.id)
    const n = instances.findIndex((instance) => instance.id === id) + 1
    return { value, label: n > 0 ? words.t('follow.instance', { n, count: instances.length }) : shortTask(id) }
  }
  const choices = (): readonly FollowChoice[] => {
    const instances = launched()
    const owners = [chapter.owner ?? [], ...launched(null).map(({ owner }) => owner)].flat()
    const apps = [...new Map(owners.map((owner) => [ownerKey(owner), owner])).values()]
    const values: Follow[] = [
      ...instances.slice(0, MAX_CHOICES).map(({ id }) => ({ kind: 'instance', id }) as const),
      ...apps.slice(0, MAX_CHOICES).map((owner) => ({ kind: 'app', owner }) as const),
      { kind: 'all' },
    ]
    return values.map((value) => choiceOf(value, instances))
  }
  return { current: choiceOf(follow, follow.kind === 'instance' ? launched() : []), choices }
}

/** The messages in flight that get a row. Those that will be folded on arrival get one only if the run has halted. */
function messagesInFlight({ run, list, cursor, end, revealed }: RowContext, newest: number): readonly number[] {
  if (cursor >= end) return []
  // A shared URL may put the cursor on a `sent` record. Show that message leaving, unless the cursor is at a stop.
  const isAtStop = newest >= 0 && list.stopOf(newest, end) === cursor
  const leaving = !isAtStop && run.sentRecordOf(cursor) === cursor && list.showsMessage(cursor) ? [cursor] : []
  const isInFlight = (i: number): boolean =>
    run.sentRecordOf(i) === i && i <= cursor && !(run.arrivalOrLossOf(i) >= 0 && run.arrivalOrLossOf(i) <= cursor)
  const hasHalted = run.trace.typeOf(cursor) === 'halted'
  const willFold = (i: number): boolean =>
    (run.messageTypeOf(i).isPeriodic || isClientEvent(run, i)) && run.delayMsOf(i) === 0
  const isShown = (i: number): boolean => (hasHalted || !willFold(i)) && list.showsMessage(i)
  const inFlight = new Set([...run.inFlight(cursor).filter(isShown), ...leaving, ...revealed.filter(isInFlight)])
  const { due } = run.trace
  return [...inFlight].sort((a, b) => (due[a] as number) - (due[b] as number) || a - b)
}

interface InFlightAndLanes {
  readonly key: string
  readonly inFlight: readonly number[]
  readonly lanes: readonly Lane[]
}

const IN_FLIGHT_CACHE = new WeakMap<RowList, InFlightAndLanes>()

/**
 * The messages in flight and the lanes at a cursor. A large cluster has thousands in flight, so the newest result is
 * cached. Equal lanes stay the same array.
 */
function inFlightAndLanesOf(context: RowContext, newest: number): InFlightAndLanes {
  const { run, list, cursor, end, revealed, words, dialect } = context
  const key = [cursor, end, run.trace.count, words.lang, dialect, ...revealed].join()
  const cached = IN_FLIGHT_CACHE.get(list)
  if (cached?.key === key) return cached
  const inFlight = messagesInFlight(context, newest)
  const laneUses = new Map(list.lanes)
  // A message that arrives within the chapter has its lanes already.
  const lacksOwnRow = (sent: number): boolean =>
    list.kinds.at(list.rowOf(run.arrivalOrLossOf(sent))) !== ROW_KIND.events
  const revealedStates = revealed.filter((record) => run.trace.typeOf(record) === 'state')
  for (const record of [...inFlight.filter(lacksOwnRow), ...revealedStates])
    for (const part of list.participantsOf(record)) getOrAdd(laneUses, list.laneOf(part), () => ({ part, rows: 0 }))
  const lanes = buildLanes(context, run.scenario, laneUses)
  const computed = { key, inFlight, lanes: cached && sameJson(cached.lanes, lanes) ? cached.lanes : lanes }
  IN_FLIGHT_CACHE.set(list, computed)
  return computed
}

export function detailBody(base: Context, view: ViewOptions, sections: Sections, section: Section): DiagramBody {
  const { run, cursor } = base
  const { end, follow } = section
  const list = sections.rowListOf(section)
  const revealed = (view.revealed ?? []).filter((record) => record < run.trace.count)
  const context = { ...base, dialect: view.dialect, isOneInstance: follow.kind === 'instance', list, end, revealed }
  const newest = list.rowAt(Math.min(cursor, end - 1))
  const { inFlight, lanes } = inFlightAndLanesOf(context, newest)
  const count = newest + 1 + inFlight.length
  // Messages in flight follow the arrived rows. They have no arrival records and no stop yet.
  const rowOf = (k: number) =>
    k <= newest ? buildRow(context, k) : messageRow(context, inFlight[k - newest - 1] as number, [], Infinity)
  return {
    count,
    newest,
    slice: (from, to) => {
      const first = Math.max(0, from)
      return Array.from({ length: Math.max(0, Math.min(to, count) - first) }, (_, k) => rowOf(first + k))
    },
    indexOf: (record) => {
      if (record < 0 || record >= run.trace.count) return -1
      const inFlightIndex = inFlight.indexOf(run.sentRecordOf(record))
      if (inFlightIndex >= 0) return newest + 1 + inFlightIndex
      const event = list.rowOf(record) >= 0 ? record : rowEventOf(run, record, view.depth)
      return event <= cursor ? list.rowOf(event) : -1
    },
    markOf: (state) => buildStateMark(run, base.words, state, list.laneOf(run.from(state))),
    hidden: list.hidden.lastAtMost(cursor) + 1,
    lanes,
    follow: followMenuOf(base, sections, section),
  }
}

/** Null for a pause, a heading, and a fold that may still grow, so that an idle cluster has no further stops. */
function stopAt(list: RowList, row: number, { chapter }: Section, end: number): PlaybackStop | null {
  const kind = list.kinds.at(row)
  const first = list.events.at(list.starts.at(row))
  if (first >= end || kind === ROW_KIND.pause || kind === ROW_KIND.heading) return null
  if (kind === ROW_KIND.fold && row === list.starts.length - 1 && end === Infinity) return null
  return { ordinal: list.stopOf(row, end), chapter: chapter.id, row: rowId(first) }
}

export function nextDetailStop(sections: Sections, cursor: number): PlaybackStop | null {
  for (let start = Math.max(0, cursor); start < Infinity;) {
    const section = sections.at(start)
    if (!section) return null
    const end = Math.min(section.end, sections.nextStart(start))
    const list = sections.rowListOf(section)
    // A row that is drawn whole at the cursor is passed, even if its stop lies a few records later.
    const lastDrawnRow = list.rowAt(cursor)
    const isFullyDrawn = lastDrawnRow >= 0 && (list.eventsOf(lastDrawnRow, end - 1).at(-1) as number) <= cursor
    for (let row = Math.max(0, lastDrawnRow + Number(isFullyDrawn)); row < list.starts.length; row += 1) {
      if (list.events.at(list.starts.at(row)) >= end) break
      const stop = stopAt(list, row, section, end)
      if (stop && stop.ordinal > cursor) return stop
    }
    start = end
  }
  return null
}

export function previousDetailStop(sections: Sections, cursor: number): PlaybackStop | null {
  for (let start = cursor - 1; start >= 0;) {
    const section = sections.at(start)
    if (!section) return null
    const end = Math.min(section.end, sections.nextStart(start))
    const list = sections.rowListOf(section)
    for (let row = list.rowAt(start); row >= 0; row -= 1) {
      const stop = stopAt(list, row, section, end)
      if (stop && stop.ordinal < cursor) return stop
    }
    start = list.first - 1
  }
  return null
}

/** Maximum number of records that `launchStop` searches. */
const MAX_SEARCHED = 100_000

/** The stop at the next or previous of a launch's 12 numbered messages (steps), before the following one is sent. */
export function launchStop(run: RunIndex, sections: Sections, cursor: number, direction: 1 | -1): LaunchStop | null {
  const { trace } = run
  const start = Math.min(cursor + direction, trace.count - 1)
  for (let i = start; i >= 0 && i < trace.count && Math.abs(i - start) < MAX_SEARCHED; i += direction) {
    const section = trace.typeOf(i) === 'delivered' && trace.stepOf(i) > 0 ? sections.at(i) : null
    const list = section && sections.rowListOf(section)
    if (!list || list.kinds.at(list.rowOf(i)) !== ROW_KIND.events) continue
    const { last: lastEffect, sent } = effectsOf(run, i, list.options.depth)
    const nextStepSent = sent.find((record) => trace.stepOf(record) > 0) ?? Infinity
    const nextEventIndex = list.events.lastAtMost(i) + 1
    const nextEvent = nextEventIndex < list.events.length ? list.events.at(nextEventIndex) : Infinity
    const ordinal = Math.min(lastEffect, nextStepSent - 1, nextEvent - 1)
    if ((ordinal - cursor) * direction > 0) return { ordinal, step: trace.stepOf(i) }
  }
  return null
}
