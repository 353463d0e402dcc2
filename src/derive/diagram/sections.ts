/**
 * Maps each chapter (an episode of the run, such as a launch) to its section: the range of trace records that the
 * detailed sequence diagram shows for it. A section ends where the next chapter begins. While the user follows (filters
 * by) an app, the chapters of other apps do not end it. An owner is an app, or a whole framework.
 *
 * A section begins at `chapter.listed`, the record at which the chapter is recognised. Its launches are searched from
 * `chapter.first`, its first record, which may be earlier.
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
import { followedOwner, ownerIncludes, type Instance, knownInstances, FollowFilter } from './followFilter.ts'

export interface Section {
  readonly chapter: ChapterStart
  /** Ordinal after the section's last record; Infinity if no later chapter ends the section so far. */
  readonly end: number
  readonly follow: Follow
}

const EVERYTHING: Follow = { kind: 'all' }
/** Size of the LRU cache of row lists for one trace. */
const MAX_LISTS = 16
const LIST_CACHE = new WeakMap<RunIndex, Map<string, RowList>>()

/** A Map keeps the order of insertion, so its first key is the least recently used one. */
function storeAsNewest(lists: Map<string, RowList>, key: string, list: RowList): void {
  lists.delete(key)
  lists.set(key, list)
  if (lists.size > MAX_LISTS) lists.delete(lists.keys().next().value as string)
}

/** Whether a chapter is relevant to the followed app. Cluster-wide chapters have no owner, and always are. */
function concerns(followedApp: Owner | null, { owner }: ChapterStart): boolean {
  return !followedApp || !owner || ownerIncludes(followedApp, owner) || ownerIncludes(owner, followedApp)
}

/** The sections of the trace as it is now. Cheap to create, since the lists of rows are cached for each trace. */
export class Sections {
  readonly run: RunIndex
  private readonly view: ViewOptions
  /** Sorted by `listed`. */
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
      const k = chapters.findIndex(({ id }) => id === follow.chapter)
      if (owner && chapters[k]) this.filteredSection = { chapter: chapters[k], follow, end: this.endAfter(k, owner) }
    } else this.followedApp = owner
  }

  /** Returns the record at which the first chapter after the k-th begins that concerns `owner` (null: any). */
  private endAfter(k: number, owner: Owner | null): number {
    let next = k + 1
    while (next < this.chapters.length && !concerns(owner, this.chapters[next] as ChapterStart)) next += 1
    return this.chapters[next]?.listed ?? Infinity
  }

  /** The instances that are launched in a range of records; by default all, of any owner. */
  launchedInstances(first: number, end: number, only: { owner?: Owner | null; limit?: number } = {}): Instance[] {
    const { owner, limit = Infinity } = only
    const { launches } = knownInstances(this.run.trace)
    const found = new Set<Instance>()
    let k = partitionPoint(0, launches.length, (n) => (launches[n]?.ordinal as number) < first)
    for (let launch = launches[k]; launch && launch.ordinal < end && found.size < limit; launch = launches[(k += 1)])
      if (!owner || ownerIncludes(owner, launch.instance.owner)) found.add(launch.instance)
    return [...found]
  }

  /** What the k-th chapter is filtered by: the user's choice if it applies, else a default for the view's depth. */
  private filterOfChapter(k: number): Follow {
    const { view, followedApp, run } = this
    const chapter = this.chapters[k] as ChapterStart
    if (view.follow?.kind === 'all') return EVERYTHING
    if (view.follow && followedApp && concerns(followedApp, chapter)) return view.follow
    const { owner, first } = chapter
    const [instance] = owner ? this.launchedInstances(first, this.endAfter(k, owner), { owner, limit: 1 }) : []
    if (!owner || !instance) return EVERYTHING
    // The zoom levels that show calls within programs follow the chapter's first instance, if the run has several.
    if (view.depth > DEPTH.messages && knownInstances(run.trace).byId.size > 1)
      return { kind: 'instance', id: instance.id }
    // If another app's chapter begins before this app's launch, follow this app so that the section reaches it.
    const isCutOff = this.launchedInstances(first, this.endAfter(k, null), { owner, limit: 1 }).length === 0
    return isCutOff ? { kind: 'app', owner } : EVERYTHING
  }

  private section(k: number): Section | null {
    const chapter = this.chapters[k]
    if (!chapter) return null
    if (chapter === this.filteredSection?.chapter) return this.filteredSection
    const follow = this.filterOfChapter(k)
    return { chapter, follow, end: this.endAfter(k, followedOwner(this.run.trace, follow)) }
  }

  forChapter(id: string): Section | null {
    return this.section(this.chapters.findIndex((chapter) => chapter.id === id))
  }

  /** The section of the newest chapter at a record that concerns what the user follows. */
  at(record: number): Section | null {
    const { chapters, filteredSection } = this
    if (filteredSection && record >= filteredSection.chapter.listed && record < filteredSection.end)
      return filteredSection
    let k = Math.max(0, partitionPoint(0, chapters.length, (n) => (chapters[n] as ChapterStart).listed <= record) - 1)
    while (k > 0 && !concerns(this.followedApp, chapters[k] as ChapterStart)) k -= 1
    return this.section(k)
  }

  /** The first record after this one at which `at` gives another section. */
  nextStart(record: number): number {
    if (this.filteredSection && this.at(record) === this.filteredSection) return this.filteredSection.end
    const next = this.chapters.find((chapter) => chapter.listed > record && concerns(this.followedApp, chapter))
    return next?.listed ?? Infinity
  }

  /** The rows of a section, up to date with the trace. */
  rowListOf(section: Section): RowList {
    const regular = this.cachedList(section, [])
    const isMissing = (event: number): boolean =>
      event >= regular.first && event < section.end && !regular.hasOwnRow(event)
    const revealed = (this.view.revealed ?? []).filter((record) => record >= 0 && record < this.run.trace.count)
    // Selecting a row reveals its record; the list is rebuilt only for records that have no row yet.
    const missing = revealed.map((record) => eventToReveal(this.run, record, this.view.depth)).filter(isMissing)
    return missing.length === 0 ? regular : this.cachedList(section, missing)
  }

  /** The list of rows that shows a record. */
  rowListAt(record: number): RowList | null {
    const section = this.at(record)
    return section && this.rowListOf(section)
  }

  private cachedList({ chapter, end, follow }: Section, revealed: readonly number[]): RowList {
    const { run, view } = this
    const first = chapter === this.chapters[0] ? 0 : chapter.listed
    const openFolds = view.open.filter((ordinal) => ordinal >= first && ordinal < end)
    const key = JSON.stringify([first, view.depth, follow, view.hidden, openFolds, revealed])
    const lists = getOrAdd(LIST_CACHE, run, () => new Map<string, RowList>())
    let list = lists.get(key)
    // Rebuild a list that has read past `end`, which happens when the next chapter is recognised late.
    if (!list || list.nextRecord > end) {
      const owner = followedOwner(run.trace, follow)
      const filters = { followFilter: owner && new FollowFilter(run, follow, owner), hiddenLanes: view.hidden }
      list = new RowList(run, first, { ...filters, depth: view.depth, openFolds, revealed: new Set(revealed) })
    }
    storeAsNewest(lists, key, list)
    return list.grow(Math.min(end, run.trace.count))
  }
}
