/** Builds and caches the rows that the detailed sequence diagram shows for a section: a range of trace records. */
import { getOrAdd } from '#base/collections.ts'
import type { Follow, ViewOptions } from '#facts/settings/view.ts'
import { rowEventOf } from '#facts/records/effects.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { Asides } from './asides.ts'
import { followedOwner, FollowFilter } from './followFilter.ts'
import { RowList } from './rowList.ts'
import { RowListBuilder } from './rowListBuilder.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { Visibility } from './visibility.ts'

/** The records from the index `first` up to, but not including, `end`, and the app or instance to filter them by. */
interface Range {
  readonly first: number
  readonly end: number
  readonly follow: Follow
  /** What the chapter is about, and whether the exchanges that do not concern it collapse. */
  readonly owner: Owner | null
  readonly foldsAsides: boolean
}

const MAX_CACHED_LISTS = 16
const BUILDERS = new WeakMap<RunIndex, Map<string, RowListBuilder>>()

export function sectionRows(run: RunIndex, view: ViewOptions, range: Range): RowList {
  const regularRows = cachedRows(run, view, range, [])
  // The user can reveal records that the view would hide. A record is shown by the row of its event, such as the
  // arrival of a message, but a timer gets its own. We need a second list only if the regular one lacks such a row.
  const extraEvents = (view.revealed ?? [])
    .filter((record) => record >= 0 && record < run.trace.count)
    .map((record) => (run.trace.typeOf(record) === 'timer' ? record : rowEventOf(run, record, view.depth)))
    .filter((event) => event >= regularRows.firstRecord && event < range.end && !regularRows.hasOwnRow(event))
  return extraEvents.length === 0 ? regularRows : cachedRows(run, view, range, extraEvents)
}

function cachedRows(run: RunIndex, view: ViewOptions, range: Range, extraEvents: readonly number[]) {
  const { first, end, follow, foldsAsides } = range
  const { followsLaunch = false } = view
  const expandedRepetitions = view.open.filter((record) => record >= first && record < end)
  const key = JSON.stringify([
    first,
    view.depth,
    follow,
    range.owner,
    foldsAsides,
    followsLaunch,
    view.hidden,
    expandedRepetitions,
    extraEvents,
  ])
  const builders = getOrAdd(BUILDERS, run, () => new Map<string, RowListBuilder>())
  let builder = builders.get(key)
  // A section shrinks if the start of the next one is recognized late. Its builder has then read too far.
  if (!builder || builder.nextRecord > end) {
    const owner = followedOwner(run.trace, follow)
    const visibility = new Visibility(run, view.depth, view.hidden, owner && new FollowFilter(run, follow, owner))
    const asides = range.owner && new Asides(run, range.owner, first)
    builder = new RowListBuilder(
      new RowList(visibility, first, { openFolds: expandedRepetitions, asides, foldsAsides, followsLaunch }),
      extraEvents,
    )
  }
  // A Map keeps the order of insertion, so its first key is the least recently used one.
  builders.delete(key)
  builders.set(key, builder)
  if (builders.size > MAX_CACHED_LISTS) builders.delete(builders.keys().next().value as string)
  return builder.readUntil(Math.min(end, run.trace.count))
}
