/**
 * Maps each chapter (an episode of the run, such as a launch) to its section: the range of trace records that the
 * detailed sequence diagram shows for it. A section ends where the next chapter begins. While the user follows (filters
 * by) an app, the chapters of other apps do not end it.
 */
import { partitionPoint } from '#base/search.ts'
import type { ChapterStart } from '../overview/chapter.ts'
import type { Owner } from '../trace/owners.ts'
import type { Follow, ViewOptions } from '../view.ts'
import { eventToReveal } from './effects.ts'
import { type ListOptions, ROW_KIND, RowList } from './rowList.ts'
import type { RunIndex } from './runIndex.ts'
import { followedOwner, ownerIncludes, type Instance, instanceIndexOf, FollowFilter } from './followFilter.ts'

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

/** Whether a chapter is relevant to the followed app. Cluster-wide chapters have no owner, and always are. */
function concerns(followed: Owner | null, { owner }: ChapterStart): boolean {
  return !followed || !owner || ownerIncludes(followed, owner) || ownerIncludes(owner, followed)
}

export class Sections {
  private readonly run: RunIndex
  private readonly view: ViewOptions
  /** Sorted by `listed`, the record from which a chapter appears in the list. */
  private readonly chapters: readonly ChapterStart[]
  /** The app that the user follows across chapters, or the app of the followed instance. */
  private readonly followed: Owner | null
  /** The section of the one chapter that `view.follow` is meant for, if it names one. */
  private readonly pinned: Section | null = null

  constructor(run: RunIndex, view: ViewOptions, chapters: readonly ChapterStart[]) {
    this.run = run
    this.view = view
    this.chapters = chapters
    const { follow } = view
    const owner = follow ? followedOwner(run.trace, follow) : null
    const id = follow?.kind === 'instance' ? follow.chapter : undefined
    this.followed = id === undefined ? owner : null
    const k = id === undefined ? -1 : chapters.findIndex((chapter) => chapter.id === id)
    if (follow && owner && chapters[k]) this.pinned = { chapter: chapters[k], follow, end: this.endAfter(k, owner) }
  }

  /** Returns the record at which the first chapter after the k-th begins that concerns `owner` (null: any). */
  private endAfter(k: number, owner: Owner | null): number {
    let next = k + 1
    while (next < this.chapters.length && !concerns(owner, this.chapters[next] as ChapterStart)) next += 1
    return this.chapters[next]?.listed ?? Infinity
  }

  /** The instances that are launched in a range of records, at most `limit`. */
  launchedInstances(first: number, end: number, owner: Owner | null, limit: number): readonly Instance[] {
    const { launches } = instanceIndexOf(this.run.trace)
    const found = new Set<Instance>()
    let k = partitionPoint(0, launches.length, (n) => (launches[n]?.ordinal as number) < first)
    for (let launch = launches[k]; launch && launch.ordinal < end && found.size < limit; launch = launches[(k += 1)])
      if (!owner || ownerIncludes(owner, launch.instance.owner)) found.add(launch.instance)
    return [...found]
  }

  /** What the k-th chapter is filtered by: the user's choice if it applies, else a default for the view's depth. */
  private followIn(k: number): Follow {
    const { view, followed, run } = this
    const chapter = this.chapters[k] as ChapterStart
    if (view.follow?.kind === 'all') return EVERYTHING
    if (view.follow && followed && concerns(followed, chapter)) return view.follow
    const { owner, first } = chapter
    const [instance] = owner ? this.launchedInstances(first, this.endAfter(k, owner), owner, 1) : []
    if (!owner || !instance) return EVERYTHING
    // The zoom levels that show calls within programs follow the chapter's first instance, if the run has several.
    if (view.depth > 1 && instanceIndexOf(run.trace).byId.size > 1) return { kind: 'instance', id: instance.id }
    // If another app's chapter begins before this app's launch, follow this app so that the section reaches it.
    const isCutOff = this.launchedInstances(first, this.endAfter(k, null), owner, 1).length === 0
    return isCutOff ? { kind: 'app', owner } : EVERYTHING
  }

  private section(k: number): Section | null {
    const chapter = this.chapters[k]
    if (!chapter) return null
    if (chapter === this.pinned?.chapter) return this.pinned
    const follow = this.followIn(k)
    return { chapter, follow, end: this.endAfter(k, followedOwner(this.run.trace, follow)) }
  }

  forChapter(id: string): Section | null {
    return this.section(this.chapters.findIndex((chapter) => chapter.id === id))
  }

  /** The section of the newest chapter at a record that concerns what the user follows. */
  at(record: number): Section | null {
    const { chapters, pinned } = this
    if (pinned && record >= pinned.chapter.listed && record < pinned.end) return pinned
    let k = Math.max(0, partitionPoint(0, chapters.length, (n) => (chapters[n] as ChapterStart).listed <= record) - 1)
    while (k > 0 && !concerns(this.followed, chapters[k] as ChapterStart)) k -= 1
    return this.section(k)
  }

  /** The first record after this one at which `at` gives another section. */
  nextStart(record: number): number {
    if (this.pinned && this.at(record) === this.pinned) return this.pinned.end
    return (
      this.chapters.find((chapter) => chapter.listed > record && concerns(this.followed, chapter))?.listed ?? Infinity
    )
  }

  /** The rows of a section, up to date with the trace. */
  rowListOf(section: Section): RowList {
    const regular = this.cachedList(section, [])
    const isMissing = (event: number): boolean =>
      event >= regular.first && event < section.end && regular.kinds.at(regular.rowOf(event)) !== ROW_KIND.events
    const revealed = (this.view.revealed ?? []).filter((record) => record >= 0 && record < this.run.trace.count)
    // Selecting a row reveals its record; the list is rebuilt only for records that have no row yet.
    const missing = revealed.map((record) => eventToReveal(this.run, record, this.view.depth)).filter(isMissing)
    return missing.length === 0 ? regular : this.cachedList(section, missing)
  }

  private cachedList({ chapter, end, follow }: Section, revealed: readonly number[]): RowList {
    const { run, view } = this
    const first = chapter === this.chapters[0] ? 0 : chapter.listed
    const openFolds = view.open.filter((ordinal) => ordinal >= first && ordinal < end)
    const key = JSON.stringify([first, view.depth, follow, view.hidden, openFolds, revealed])
    const lists = LIST_CACHE.get(run) ?? new Map<string, RowList>()
    LIST_CACHE.set(run, lists)
    const options = (): ListOptions => {
      const owner = followedOwner(run.trace, follow)
      const subject = owner && new FollowFilter(run, follow, owner)
      return {
        depth: view.depth,
        followFilter: subject,
        hiddenLanes: view.hidden,
        openFolds,
        revealed: new Set(revealed),
      }
    }
    const cached = lists.get(key)
    // Rebuild a list that has read past `end`, which happens when the next chapter is recognised late.
    const list = cached && cached.nextRecord <= end ? cached : new RowList(run, first, options())
    lists.delete(key)
    lists.set(key, list)
    if (lists.size > MAX_LISTS) lists.delete(lists.keys().next().value as string)
    return list.grow(Math.min(end, run.trace.count))
  }
}
