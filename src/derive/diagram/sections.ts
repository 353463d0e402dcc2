/**
 * Maps each chapter (an episode of the run, such as a launch) to its section: the range of trace records that the
 * detailed sequence diagram shows for it. A section ends where the next chapter begins. While the user follows (filters
 * by) an app, the chapters of other apps do not end it. An owner is an app, or a whole framework.
 *
 *     chapters           launch /web   launch /db   agent fails
 *     following all      [------------)[-----------)[----------
 *     following /web     [-------------------------)[----------
 *
 * A section begins at `chapter.visibleFromOrdinal`, the record from which the chapter is listed. The chapter's first
 * record (`firstOrdinal`) may be earlier, so `defaultFilter` looks for its launches from there.
 *
 * A chapter's filter is the first of these that exists:
 * 1. an instance that is followed in this chapter alone (`filteredSection`);
 * 2. the user's choice, if it is "all" or its app (`followedApp`) is relevant to the chapter;
 * 3. `defaultFilter`.
 */
import { getOrAdd } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ChapterStart } from '../overview/chapter.ts'
import { chapterStarts } from '../overview/overview.ts'
import type { Owner } from '../trace/owners.ts'
import type { Follow, ViewOptions } from '../view.ts'
import { DEPTH } from './depths.ts'
import { eventToReveal } from './effects.ts'
import { RowList } from './rowList.ts'
import { type RunIndex, runIndex } from './runIndex.ts'
import { followedOwner, FollowFilter } from './followFilter.ts'
import { knownInstances, ownerIncludes } from './instances.ts'
import { RowListBuilder } from './rowListBuilder.ts'
import { Visibility } from './visibility.ts'

export interface Section {
  readonly chapter: ChapterStart
  /** Index after the section's last record; Infinity if no later chapter ends the section so far. */
  readonly end: number
  readonly follow: Follow
}

const EVERYTHING: Follow = { kind: 'all' }
/** Size of the LRU cache of row lists for one trace. */
const MAX_CACHED_LISTS = 16
const LIST_CACHE = new WeakMap<RunIndex, Map<string, RowListBuilder>>()

/** Whether a chapter is relevant to the followed app. Cluster-wide chapters have no owner, and always are. */
function isRelevantTo(followedApp: Owner | null, { owner }: ChapterStart): boolean {
  return !followedApp || !owner || ownerIncludes(followedApp, owner) || ownerIncludes(owner, followedApp)
}

/** The sections of the trace as it is now. Cheap to create, since the lists of rows are cached for each trace. */
export class Sections {
  readonly run: RunIndex
  private readonly view: ViewOptions
  /** Sorted by `visibleFromOrdinal`. */
  private readonly chapters: readonly ChapterStart[]
  /** The app that the user follows across chapters, or the app of the followed instance. */
  private readonly followedApp: Owner | null = null
  /** Set instead of `followedApp` if the filter applies to one chapter only: that chapter's section. */
  private readonly filteredSection: Section | null = null

  constructor(trace: TraceStore, scenario: Scenario, view: ViewOptions) {
    const chapters = chapterStarts(trace, scenario)
    this.run = runIndex(trace, scenario)
    this.view = view
    this.chapters = chapters
    const { follow } = view
    const owner = follow ? followedOwner(trace, follow) : null
    if (follow?.kind === 'instance' && follow.chapter !== undefined) {
      const index = chapters.findIndex(({ id }) => id === follow.chapter)
      const chapter = chapters[index]
      if (owner && chapter) this.filteredSection = { chapter, follow, end: this.endOf(index, owner) }
    } else this.followedApp = owner
  }

  /** The record at which the next chapter relevant to `owner` (null: any chapter) begins, or Infinity. */
  private endOf(index: number, owner: Owner | null): number {
    let next = index + 1
    while (next < this.chapters.length && !isRelevantTo(owner, this.chapters[next] as ChapterStart)) next += 1
    return this.chapters[next]?.visibleFromOrdinal ?? Infinity
  }

  /** What a chapter is filtered by unless the user has chosen a filter that applies to it. */
  private defaultFilter(index: number): Follow {
    const { owner, firstOrdinal } = this.chapters[index] as ChapterStart
    if (!owner) return EVERYTHING
    const instances = knownInstances(this.run.trace)
    const firstLaunchBefore = (end: number) => instances.launchedIn(firstOrdinal, end, { owner, limit: 1 })[0]
    const instance = firstLaunchBefore(this.endOf(index, owner))
    if (!instance) return EVERYTHING
    // The zoom levels that show calls within programs follow the chapter's first instance, if the run has several.
    if (this.view.depth > DEPTH.messages && instances.byId.size > 1) return { kind: 'instance', id: instance.id }
    // If another app's chapter begins before this app's launch, follow this app so that the section reaches it.
    return firstLaunchBefore(this.endOf(index, null)) ? EVERYTHING : { kind: 'app', owner }
  }

  private section(index: number): Section | null {
    const chapter = this.chapters[index]
    if (!chapter) return null
    if (chapter === this.filteredSection?.chapter) return this.filteredSection
    const userFilter = this.view.follow
    const applies = userFilter?.kind === 'all' || (this.followedApp !== null && isRelevantTo(this.followedApp, chapter))
    const follow = userFilter && applies ? userFilter : this.defaultFilter(index)
    return { chapter, follow, end: this.endOf(index, followedOwner(this.run.trace, follow)) }
  }

  forChapter(id: string): Section | null {
    return this.section(this.chapters.findIndex((chapter) => chapter.id === id))
  }

  /** The section of the newest chapter at a record that is relevant to what the user follows. */
  at(record: number): Section | null {
    const { chapters, filteredSection } = this
    if (filteredSection && record >= filteredSection.chapter.visibleFromOrdinal && record < filteredSection.end)
      return filteredSection
    const hasBegun = (i: number): boolean => (chapters[i] as ChapterStart).visibleFromOrdinal <= record
    const begunCount = partitionPoint(0, chapters.length, hasBegun)
    let index = Math.max(0, begunCount - 1)
    while (index > 0 && !isRelevantTo(this.followedApp, chapters[index] as ChapterStart)) index -= 1
    return this.section(index)
  }

  /** The first record after this one at which `at` gives another section. */
  nextStart(record: number): number {
    if (this.filteredSection && this.at(record) === this.filteredSection) return this.filteredSection.end
    const beginsLater = (next: ChapterStart) => next.visibleFromOrdinal > record && isRelevantTo(this.followedApp, next)
    return this.chapters.find(beginsLater)?.visibleFromOrdinal ?? Infinity
  }

  /** The rows of a section, up to date with the trace. */
  rowListOf(section: Section): RowList {
    const regularList = this.cachedList(section, [])
    const lacksRow = (event: number): boolean =>
      event >= regularList.firstRecord && event < section.end && !regularList.hasOwnRow(event)
    const revealed = (this.view.revealed ?? []).filter((record) => record >= 0 && record < this.run.trace.count)
    // Revealed records are those that the user asked to see. Only if one lacks a row do we need another list.
    const eventsWithoutRow = revealed.map((record) => eventToReveal(this.run, record, this.view.depth)).filter(lacksRow)
    return eventsWithoutRow.length === 0 ? regularList : this.cachedList(section, eventsWithoutRow)
  }

  /** The list of rows that shows a record. */
  rowListAt(record: number): RowList | null {
    const section = this.at(record)
    return section && this.rowListOf(section)
  }

  private cachedList({ chapter, end, follow }: Section, revealed: readonly number[]): RowList {
    const { run, view } = this
    const first = chapter === this.chapters[0] ? 0 : chapter.visibleFromOrdinal
    const openFolds = view.open.filter((ordinal) => ordinal >= first && ordinal < end)
    const key = JSON.stringify([first, view.depth, follow, view.hidden, openFolds, revealed])
    const builders = getOrAdd(LIST_CACHE, run, () => new Map<string, RowListBuilder>())
    let builder = builders.get(key)
    // Rebuild a list that was read past `end`, which happens when the next chapter is listed late.
    if (!builder || builder.nextRecord > end) {
      const owner = followedOwner(run.trace, follow)
      const visibility = new Visibility(run, view.depth, view.hidden, owner && new FollowFilter(run, follow, owner))
      builder = new RowListBuilder(new RowList(visibility, first, openFolds), revealed)
    }
    // A Map keeps the order of insertion, so its first key is the least recently used one.
    builders.delete(key)
    builders.set(key, builder)
    if (builders.size > MAX_CACHED_LISTS) builders.delete(builders.keys().next().value as string)
    return builder.readUntil(Math.min(end, run.trace.count))
  }
}
