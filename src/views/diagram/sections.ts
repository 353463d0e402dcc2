/**
 * The detailed sequence diagram shows one chapter at a time: an episode of the run, such as a launch. This file finds
 * each chapter's section, which is the range of trace records to show, and whose rows to show in it (`Follow`): those
 * of everything, of one owner (an app or a whole framework), or of one instance.
 *
 * A section ends where the next chapter begins. If it follows an owner, the chapters of other owners do not end it:
 *
 *     chapters           launch /web   launch /db   agent fails
 *     following all      [------------)[-----------)[----------
 *     following /web     [-------------------------)[----------
 *
 * What a section follows is decided by the first of these rules that applies:
 *
 * 1. A pin. When the user jumps to a message of a hidden instance, the page follows that instance in this one chapter.
 * 2. The user's choice in the Follow menu, if it concerns the chapter. Following /web has no effect on "launch /db".
 * 3. The chapter's default.
 *
 * A record is given by its index in the trace, its ordinal. A section begins where its chapter appears during playback
 * (`visibleFromOrdinal`), which can be later than the chapter's first record (`firstOrdinal`).
 */
import { partitionPoint } from '#base/search.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { ChapterStart } from '#narration/chapters/chapter.ts'
import { pageChapterStarts } from '#narration/contest/pageOverview.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Follow, ViewOptions } from '#facts/settings/view.ts'
import { DEPTH } from '#facts/records/depths.ts'
import type { RowList } from './rowList.ts'
import { type RunIndex, runIndex } from '#facts/records/runIndex.ts'
import { followedOwner } from './followFilter.ts'
import { knownInstances, ownerIncludes } from '#facts/records/instances.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { followedInstance } from './relay.ts'
import { sectionRows } from './sectionRows.ts'

export interface Section {
  readonly chapter: ChapterStart
  /** Ordinal after the section's last record; Infinity if no later chapter ends the section so far. */
  readonly end: number
  readonly follow: Follow
}

const EVERYTHING: Follow = { kind: 'all' }

/** Whether a chapter concerns the followed owner (null: everything). A chapter without an owner concerns them all. */
function isRelevantTo(followed: Owner | null, { owner }: ChapterStart): boolean {
  return !followed || !owner || ownerIncludes(followed, owner) || ownerIncludes(owner, followed)
}

/** The sections of the trace as it is now. Cheap to create, since the lists of rows are cached for each trace. */
export class Sections {
  readonly run: RunIndex
  private readonly view: ViewOptions
  private readonly followedIn: (chapterId: string) => string | undefined
  /** Sorted by `visibleFromOrdinal`. */
  private readonly chapters: readonly ChapterStart[]
  /** The section to which rule 1 applies, if any. */
  private readonly pinnedSection: Section | null = null
  /** For rule 2: the owner that the user follows, directly or through one of its instances. */
  private readonly chosenOwner: Owner | null = null

  constructor(trace: TraceStore, scenario: Scenario, view: ViewOptions) {
    this.chapters = pageChapterStarts(trace, scenario)
    this.run = runIndex(trace, scenario)
    this.view = view
    this.followedIn = (id) => (view.followsLaunch ? followedInstance(scanOf(trace, scenario), id) : undefined)
    // `view.follow` holds either a pin, which names its chapter, or the user's choice.
    const follow = view.follow ?? EVERYTHING
    const owner = followedOwner(trace, follow)
    if (!owner) return
    const isPin = follow.kind === 'instance' && follow.chapter !== undefined
    if (isPin) this.pinnedSection = this.makeSection(this.indexOf(follow.chapter), follow)
    else this.chosenOwner = owner
  }

  forChapter(id: string): Section | null {
    return this.sectionOf(this.indexOf(id))
  }

  /** The section to show at a record: that of the newest chapter that concerns what the user follows. */
  at(ordinal: number): Section | null {
    const { chapters, pinnedSection: pinned } = this
    if (pinned && ordinal >= pinned.chapter.visibleFromOrdinal && ordinal < pinned.end) return pinned
    const hasBegun = (i: number): boolean => (chapters[i] as ChapterStart).visibleFromOrdinal <= ordinal
    const begunCount = partitionPoint(0, chapters.length, hasBegun)
    let index = Math.max(0, begunCount - 1)
    while (index > 0 && !isRelevantTo(this.chosenOwner, chapters[index] as ChapterStart)) index -= 1
    return this.sectionOf(index)
  }

  /** The first record after this one at which `at` gives another section. */
  nextStart(ordinal: number): number {
    if (this.pinnedSection && this.at(ordinal) === this.pinnedSection) return this.pinnedSection.end
    const beginsLater = (next: ChapterStart) =>
      next.visibleFromOrdinal > ordinal && isRelevantTo(this.chosenOwner, next)
    return this.chapters.find(beginsLater)?.visibleFromOrdinal ?? Infinity
  }

  /** The rows of a section. The first section also shows the records before its chapter. */
  rowListOf({ chapter, end, follow }: Section): RowList {
    const first = chapter === this.chapters[0] ? 0 : chapter.visibleFromOrdinal
    const { depth, followsOne, follow: choice } = this.view
    const showsAll = choice?.kind === 'all' || (depth === DEPTH.messages && !followsOne)
    return sectionRows(this.run, this.view, { first, end, follow, owner: chapter.owner, foldsAsides: !showsAll })
  }

  /** The list of rows that shows a record. */
  rowListAt(ordinal: number): RowList | null {
    const section = this.at(ordinal)
    return section && this.rowListOf(section)
  }

  private indexOf(chapterId: string): number {
    return this.chapters.findIndex(({ id }) => id === chapterId)
  }

  private sectionOf(index: number): Section | null {
    const chapter = this.chapters[index]
    if (!chapter) return null
    if (chapter === this.pinnedSection?.chapter) return this.pinnedSection
    const choice = this.view.follow
    const concernsChosenOwner = this.chosenOwner !== null && isRelevantTo(this.chosenOwner, chapter)
    const choiceApplies = choice && (choice.kind === 'all' || concernsChosenOwner)
    return this.makeSection(index, choiceApplies ? choice : this.defaultFollow(index))
  }

  private makeSection(index: number, follow: Follow): Section | null {
    const chapter = this.chapters[index]
    return chapter ? { chapter, follow, end: this.endOf(index, followedOwner(this.run.trace, follow)) } : null
  }

  /** Where a chapter's section ends if it follows `owner` (null: everything). */
  private endOf(index: number, owner: Owner | null): number {
    let next = index + 1
    while (next < this.chapters.length && !isRelevantTo(owner, this.chapters[next] as ChapterStart)) next += 1
    return this.chapters[next]?.visibleFromOrdinal ?? Infinity
  }

  /** Rule 3: a section follows everything, unless its first launch would be hard to find or lie past its end. */
  private defaultFollow(index: number): Follow {
    const { id, owner, firstOrdinal, isLoss } = this.chapters[index] as ChapterStart
    if (!owner) return EVERYTHING
    const instances = knownInstances(this.run.trace)
    const firstInstanceBefore = (end: number) => instances.launchedIn(firstOrdinal, end, { owner, limit: 1 })[0]
    const firstInstance = firstInstanceBefore(this.endOf(index, owner))
    if (!firstInstance) return EVERYTHING

    // The deeper zoom levels add the calls inside each program, and so show only one instance at a time.
    const followsOne = this.view.depth > DEPTH.messages || this.view.followsOne
    const hasSeveralInstances = instances.byId.size > 1
    // Following only the replacement of a lost instance would hide how the loss is reported.
    if (followsOne && hasSeveralInstances)
      return isLoss ? { kind: 'app', owner } : { kind: 'instance', id: this.followedIn(id) ?? firstInstance.id }

    // If /db's chapter begins before /web has launched anything, only a section that follows /web reaches that launch.
    const nextChapterStart = this.endOf(index, null)
    const isLaunchCutOff = !firstInstanceBefore(nextChapterStart)
    return isLaunchCutOff ? { kind: 'app', owner } : EVERYTHING
  }
}
