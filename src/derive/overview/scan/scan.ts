/**
 * The result of the scan: the single pass that sorts a trace's records into the Overview's chapters. A chapter is one
 * cause and its outcome, such as "Scale /web to 5: all running". A topic is an app or job with its series of chapters.
 * An `ordinal` is the index of a trace record. scanner.ts drives the pass.
 */
import type { Task } from '../../history/types.ts'
import { CauseIndex } from './causes.ts'
import { LatestChapters } from './latestChapters.ts'
import { RunReader } from './runReader.ts'
import { Topics } from './topics.ts'
import type { ChapterEnd, ChapterLog, Moment, TaskLog, TrackedUpdate } from './types.ts'

/** A plain launch may wait this long for an offer: Marathon takes up to 5 s to ask for one, the allocator 1 s. */
export const NORMAL_WAIT_MS = 7000
export const NO_MESSAGES: readonly number[] = []

export class Scan extends RunReader {
  /** In the order of their first records. `openChapter` adds to both collections. */
  readonly chapters: ChapterLog[] = []
  readonly byId = new Map<string, ChapterLog>()

  // Three ways to find the chapter for a record: by its app or job, by its component, and by its chain of causes.
  readonly topics: Topics = new Topics(this)
  readonly latest = new LatestChapters()
  readonly causes = new CauseIndex(this.trace)
  /** The status updates that may still be forwarded, by the ordinal of their newest message. */
  readonly updatesInFlight = new Map<number, TrackedUpdate>()

  // The remaining fields hold ordinals that only the texts of chapters need.
  /** The messages that rescind an offer because of an action or an event in the cluster, not after a timeout. */
  readonly rescindedByAction = new Set<number>()
  /** The calls with which each framework has asked for offers again. */
  readonly revives = new Map<string, number[]>()
  /** The messages with which each agent has said that it shuts down. */
  readonly unregistered = new Map<string, number[]>()
  /** The first request to run an app and the first ACCEPT for one, whose captions introduce terms; -1 until then. */
  firstSubmit = -1
  firstAccept = -1

  /** The chapter about the start of the cluster. The scanner opens it before it reads a record. */
  get startChapter(): ChapterLog {
    return this.chapters[0] as ChapterLog
  }

  taskLog(task: Task): TaskLog {
    return this.topics.ensureTaskLog(task)
  }
}

/** One occasion on which the scan judges the state of topics. */
export interface Check {
  readonly scan: Scan
  /** The record being read, from which on the conclusions are visible in playback. */
  readonly ordinal: number
  /** The moment that is judged: that of the record, or the one just before it. */
  readonly moment: Moment
  readonly isEndOfRun: boolean
}

/** The end of a chapter as it is known at a record, by default the newest; null while the chapter is under way. */
export function chapterEndAt({ ends }: ChapterLog, ordinal = Infinity): ChapterEnd | null {
  return ends.findLast((decision) => decision.ordinal <= ordinal)?.end ?? null
}

/** For a chapter that continues others, the first of that series; any other chapter itself. */
export function rootChapterOf(chapter: ChapterLog): ChapterLog {
  return chapter.root ?? chapter
}
