/**
 * Finds the trace records at which playback stops in the Overview, which shows a run as chapters (one cause and its
 * outcome) made of diagram rows. It answers two questions, and looks beyond the playback position to do so:
 *
 * - Where do Back and Next stop? At each record that completes a row.
 * - Where does playing pause after an action? Where its chapter is "settled": the app runs, is stuck or keeps failing,
 *   or the consequences of a fault are over.
 *
 * All positions (`at`, `stop`, `cursor`) are indexes of trace records.
 */
import { TRAITS } from '#model/actions/traits.ts'
import { lastAtMost } from '#base/search.ts'
import type { PlaybackStop } from './chapter.ts'
import { eventsUntil, firstOrdinalAtTime } from './context.ts'
import { instanceCountsAt } from './facts.ts'
import { lastProgressOrdinal, workloadStatusAt } from './lines/workloadStatus.ts'
import { findRowStops } from './rows/arrivals.ts'
import { CRASH_LOOP_FAILURES, planRows } from './rows/plan.ts'
import { isLaunchPhase } from './waits.ts'
import { chapterEndAt, type Scan, NORMAL_WAIT_MS } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'

/** An instance that is placed but does not serve is followed for this long: past an executor's registration timeout. */
const MAX_IDLE_MS = 70_000
/** The consequences of an action are over after this time without one; a restart takes longer. */
const QUIET_MS = 2500
const RESTART_QUIET_MS = 15_000
/** Time for a status update to get from the scheduler to the user. */
const REPORT_MS = 200

interface ChapterStops {
  /** These stops were computed for this length of the trace, and after this number of changes to the chapter. */
  readonly count: number
  readonly marks: number
  readonly isFinal: boolean
  readonly byRow: ReadonlyMap<string, number>
  /** Ascending; without the rows that stop in another chapter. */
  readonly ordinals: readonly number[]
  readonly rows: readonly string[]
}

export class PlaybackStops {
  private readonly scan: Scan
  private readonly stopsCache = new Map<ChapterLog, ChapterStops>()
  private readonly settled = new Map<ChapterLog, { readonly count: number; readonly at: number | null }>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  private rowsOf(chapter: ChapterLog, cursor: number) {
    const plans = planRows(this.scan, chapter, cursor)
    const stops = findRowStops(this.scan, plans)
    return plans.map((plan) => ({ plan, stop: stops.get(plan.id) as number }))
  }

  ofChapter(chapter: ChapterLog): ChapterStops {
    const { scan } = this
    const { count } = scan.trace
    const marks = chapter.marks.length
    const known = this.stopsCache.get(chapter)
    if (known && (known.count === count || (known.isFinal && known.marks === marks))) return known
    const all = this.rowsOf(chapter, count - 1)
    const { next, listed } = chapter
    // Until the next chapter is listed, the rows that it takes over are shown in this one.
    if (next && next.from < next.at) {
      const remainingIds = new Set(all.map(({ plan }) => plan.id))
      all.push(
        ...this.rowsOf(chapter, next.at - 1).filter(({ plan, stop }) => stop < next.at && !remainingIds.has(plan.id)),
      )
    }
    const byRow = new Map(all.map(({ plan, stop }) => [plan.id, stop]))
    const stoppingRows = all
      .filter(
        ({ plan, stop }) =>
          stop < Infinity && stop >= listed && plan.events.some(({ isSkippedByNext }) => !isSkippedByNext),
      )
      .sort((a, b) => a.stop - b.stop)
    const isOld = scan.timeOf(count - 1) - scan.timeOf(chapter.marks.at(-1) as number) > MAX_IDLE_MS
    const chapterStops: ChapterStops = {
      count,
      marks,
      isFinal: isOld && all.every(({ stop }) => stop < Infinity),
      byRow,
      ordinals: stoppingRows.map(({ stop }) => stop),
      rows: stoppingRows.map(({ plan }) => `${chapter.id}/${plan.id}`),
    }
    this.stopsCache.set(chapter, chapterStops)
    return chapterStops
  }

  private stopIn(chapter: ChapterLog, ordinal: number | undefined): PlaybackStop | null {
    if (ordinal === undefined) return null
    const { ordinals, rows } = this.ofChapter(chapter)
    return { ordinal, chapter: chapter.id, row: rows[lastAtMost(ordinals, ordinal)] as string }
  }

  /** Whether a chapter has long been silent at a record, so that it has no stop after it. */
  private isLongSilent(chapter: ChapterLog, cursor: number): boolean {
    return (
      this.scan.timeOf(cursor) - this.scan.timeOf(chapter.marks.at(-1) as number) > MAX_IDLE_MS &&
      !chapter.events.at(-1)?.round
    )
  }

  /** If several chapters have a stop at the same record, the latest chapter wins. */
  next(cursor: number): PlaybackStop | null {
    let best: PlaybackStop | null = null
    for (const chapter of this.scan.chapters) {
      if (best && chapter.first > best.ordinal) break
      if (cursor >= 0 && this.isLongSilent(chapter, cursor)) continue
      const { ordinals } = this.ofChapter(chapter)
      const ordinal = ordinals[lastAtMost(ordinals, cursor) + 1]
      if (ordinal !== undefined && ordinal <= (best?.ordinal ?? Infinity)) best = this.stopIn(chapter, ordinal)
    }
    return best
  }

  previous(cursor: number): PlaybackStop | null {
    let best: PlaybackStop | null = null
    for (const chapter of this.scan.chapters.toReversed()) {
      if (chapter.first >= cursor || (best && this.isLongSilent(chapter, best.ordinal))) continue
      const { ordinals } = this.ofChapter(chapter)
      const ordinal = ordinals[lastAtMost(ordinals, cursor - 1)]
      if (ordinal !== undefined && ordinal > (best?.ordinal ?? -1)) best = this.stopIn(chapter, ordinal)
    }
    return best
  }

  settledAt(chapter: ChapterLog): number | null {
    const { count } = this.scan.trace
    const known = this.settled.get(chapter)
    if (known?.count === count) return known.at
    const at = this.refusedAt(chapter) ?? (chapter.topic ? this.workloadSettled(chapter) : this.actionSettled(chapter))
    const end = at ?? (this.scan.trace.typeOf(count - 1) === 'halted' ? count - 1 : null)
    this.settled.set(chapter, { count, at: end })
    return end
  }

  /** The record at which the chapter's action proves impossible, refused or lost; otherwise null. */
  private refusedAt(chapter: ChapterLog): number | null {
    const { scan } = this
    if (chapter.action?.impossible !== undefined) return chapter.first
    // A request's chapter begins with the action, the HTTP request and, if there is one, the refusal.
    const [, request, answer] = chapter.events
    if (answer?.kind === 'refusal') return scan.deliveryAt(answer.at) === 'sent' ? null : scan.arrivalOrLoss(answer.at)
    return request?.kind === 'action' && scan.deliveryAt(request.at) === 'lost' ? scan.arrivalOrLoss(request.at) : null
  }

  /** The first record at which a workload waits for an obstacle, or has not moved for long. */
  private stuckAt(chapter: ChapterLog, before: number): number | null {
    const { scan } = this
    const { events, wait, listed } = chapter
    const idle = events.flatMap(({ at, kind }) =>
      kind === 'offer' ? [] : firstOrdinalAtTime(scan, scan.timeOf(at) + MAX_IDLE_MS),
    )
    const candidates = [...this.ofChapter(chapter).byRow.values(), ...idle, wait?.at ?? Infinity]
    for (const at of new Set(candidates.filter((one) => one >= listed && one < before).sort((a, b) => a - b))) {
      if (scan.timeOf(at) - scan.timeOf(lastProgressOrdinal(chapter, at)) >= MAX_IDLE_MS) return at
      const why = workloadStatusAt(scan, chapter, at).found?.why
      // An obstacle that does not last, as in a rolling upgrade, is no outcome.
      if (why && !isLaunchPhase(why) && (wait !== null || before >= scan.trace.count)) return at
    }
    return null
  }

  /** A replacement is over when the old instances have ended too, or when it hangs on one of them. */
  private deploymentOverAt(chapter: ChapterLog): number | null {
    const { topic, ends, next } = chapter
    const endOrdinal = ends.at(-1)?.at as number
    const { scan } = this
    if (!topic || chapterEndAt(chapter)?.state !== 'running' || !instanceCountsAt(topic, endOrdinal)?.deploying)
      return endOrdinal
    if (next?.chapter.root && next.chapter.wait) return this.settledAt(next.chapter)
    const done = topic.workload?.counts.find(({ ordinal, deploying }) => ordinal > endOrdinal && !deploying)?.ordinal
    const at = Math.min(
      done ?? Infinity,
      (next?.at ?? Infinity) - 1,
      firstOrdinalAtTime(scan, scan.timeOf(endOrdinal) + MAX_IDLE_MS),
    )
    return at < scan.trace.count ? Math.max(at, endOrdinal) : null
  }

  private workloadSettled(chapter: ChapterLog): number | null {
    const { scan } = this
    const { byRow } = this.ofChapter(chapter)
    const { next, ends } = chapter
    const end = chapterEndAt(chapter)
    // A crash loop is settled at its third failure. The first failure has no `failedAgain` row, hence the 2.
    const thirdFailure =
      [...byRow].filter(([id]) => id.startsWith('failedAgain'))[CRASH_LOOP_FAILURES - 2]?.[1] ?? Infinity
    const stuck = this.stuckAt(chapter, Math.min(thirdFailure, end ? (ends.at(-1)?.at as number) : scan.trace.count))
    if (stuck === null && thirdFailure < Infinity) return thirdFailure
    if (stuck === null && end?.state === 'interrupted' && next)
      return next.chapter.root ? this.settledAt(next.chapter) : next.at - 1
    const at = stuck ?? (end && this.deploymentOverAt(chapter))
    if (at === null) return null
    // Include the rows that complete just afterwards, so that playback does not pause in the middle of an update.
    return [...byRow.values()].reduce(
      (newest, stop) => (stop > newest && scan.timeOf(stop) - scan.timeOf(at) <= REPORT_MS ? stop : newest),
      at,
    )
  }

  /** How long a chapter may be silent before a further consequence follows. */
  private maxQuietMs({ action, subject, first }: ChapterLog, seenKinds: ReadonlySet<string>): number {
    const { master, frameworks } = this.scan.scenario
    const name = action?.do
    const traits = name && TRAITS[name]
    const isAgent = subject !== null && subject !== 'master' && !this.scan.frameworks.has(subject)
    // The master marks a silent agent unreachable only after its pings have timed out.
    if ((name === 'crashAgent' || traits?.fault === 'cut') && isAgent && !seenKinds.has('agentUnreachable'))
      return master.agentPingTimeoutMs * (master.maxAgentPingTimeouts + 1) + QUIET_MS
    const spec = frameworks.find(({ id }) => id === subject)
    const failoverMs = name === 'crashScheduler' && spec?.kind === 'batch' ? spec.failoverTimeoutMs : Infinity
    if (failoverMs <= MAX_IDLE_MS && !seenKinds.has('frameworkRemoved')) return failoverMs + QUIET_MS
    // Marathon exits when the master changes, and returns only after its supervisor's delay.
    if (name === 'restartMaster' && seenKinds.has('masterLeads') && !seenKinds.has('frameworkBack'))
      return (
        RESTART_QUIET_MS + Math.max(0, ...frameworks.map((one) => (one.kind === 'marathon' ? one.restartDelayMs : 0)))
      )
    const before =
      name === 'healLink' && isAgent
        ? this.scan.chapters.findLast((one) => one.first < first && one.subject === subject)
        : undefined
    if (before?.events.some(({ kind }) => kind === 'agentUnreachable') && !seenKinds.has('agentBack'))
      return 2 * MAX_IDLE_MS
    return traits?.hasLateEffects ? RESTART_QUIET_MS : QUIET_MS
  }

  /** An action is settled at its last row before a long silence, once the chapters that it affects are settled. */
  private actionSettled(chapter: ChapterLog): number | null {
    const { scan } = this
    const seenKinds = new Set<string>()
    let last = chapter.listed
    for (const stop of [...this.ofChapter(chapter).byRow.values()].sort((a, b) => a - b)) {
      if (stop === Infinity) return null
      if (scan.timeOf(stop) - scan.timeOf(last) > this.maxQuietMs(chapter, seenKinds)) break
      last = Math.max(last, stop)
      for (const { kind } of eventsUntil(chapter.events, last)) seenKinds.add(kind)
    }
    const end = scan.trace.count - 1
    if (
      scan.trace.typeOf(end) !== 'halted' &&
      scan.timeOf(end) - scan.timeOf(last) < this.maxQuietMs(chapter, seenKinds)
    )
      return null
    const others = [...chapter.children, ...this.chaptersUnblockedBy(chapter)].map((child) =>
      this.outcomeAfter(child, chapter.first),
    )
    return others.includes(null) ? null : others.reduce<number>((latest, at) => Math.max(latest, at as number), last)
  }

  /** The chapters of waiting workloads that launch soon after an action, such as the addition of an agent. */
  private chaptersUnblockedBy(action: ChapterLog): readonly ChapterLog[] {
    const { scan } = this
    if (action.origin !== 'action' || action.kind === 'fault') return []
    const isSoon = (at: number): boolean =>
      at > action.first && scan.timeOf(at) - scan.timeOf(action.first) < NORMAL_WAIT_MS
    return scan.chapters.filter(
      ({ topic, first, root, events }) =>
        topic &&
        (root ?? { first }).first < action.first &&
        events.some(({ kind, at }) => kind === 'accept' && isSoon(at)),
    )
  }

  /** Where a chapter has an outcome after a record. A chapter that was already waiting then has it at its last row. */
  private outcomeAfter(chapter: ChapterLog, after: number): number | null {
    const at = this.settledAt(chapter)
    if (at === null || at > after) return at
    const sequel = chapter.next?.chapter
    if (sequel?.root && sequel.first > after) return this.outcomeAfter(sequel, after)
    const isNear = (stop: number): boolean => this.scan.timeOf(stop) - this.scan.timeOf(after) < MAX_IDLE_MS
    return this.ofChapter(chapter).ordinals.findLast(isNear) ?? at
  }
}
