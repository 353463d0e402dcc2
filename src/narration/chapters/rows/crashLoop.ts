/**
 * How the diagram of an Overview chapter shows a crash loop. An attempt is a launch of the app's missing instances, and
 * every attempt but the first is a retry. The first attempt and its failure are drawn in full. Failed retries are only
 * counted, and the first two of them get a note each (a row without arrows).
 *
 * An ordinal is the index of a trace record, and `cursor` is the ordinal of the playback position.
 */
import { isTerminal } from '#model/taskState.ts'
import { countStepsUntil, eventsUntil, tasksOf } from '#facts/history/steps.ts'
import type { OverviewContext } from '../context.ts'
import { launchKey } from '#facts/history/census.ts'
import { NO_MESSAGES, type Scan } from '../scan/scan.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'

const MAX_NOTED_RETRIES = 2
const MAX_LISTED_DELAYS = 4

export function isAfterFirstFailure({ failures: [firstFailure] }: ChapterLog, event: ChapterEvent): boolean {
  return firstFailure !== undefined && event.ordinal > firstFailure.ordinal
}

/** Returns a function that tells whether an event belongs to a failed retry. */
export function failedRetryPredicate(chapter: ChapterLog, cursor: number): (event: ChapterEvent) => boolean {
  const failures = eventsUntil(chapter.failures, cursor)
  const [firstFailure] = failures
  if (!firstFailure) return () => false
  const failedRetries = tasksOf(failures).filter((task) => task.acceptOrdinal > firstFailure.ordinal)
  const failedLaunches = new Set(failedRetries.map(launchKey)) // The containers of a pod share their key.
  const lastRetryOrdinal = failedRetries.reduce((last, task) => Math.max(last, task.acceptOrdinal), 0)
  return (event) => {
    if (event.task) return failedLaunches.has(launchKey(event.task))
    // Other events count if they lie between the first failure and the last retry.
    const offerOrdinal = event.round?.sentOrdinal // An answer to an offer counts from the time of that offer.
    const beginOrdinal = offerOrdinal ?? event.ordinal
    return event.ordinal > firstFailure.ordinal && beginOrdinal < lastRetryOrdinal
  }
}

/** The notes "/web fails again". Each has the `messages` of its status update, so that it appears when they arrive. */
export function failedAgainNotes(scan: Scan, chapter: ChapterLog, cursor: number): readonly ChapterEvent[] {
  const [, ...retryFailures] = chapter.firstFailurePerAttempt(cursor, 1 + MAX_NOTED_RETRIES)
  return retryFailures.map(({ ordinal, task }) => {
    const updatesSoFar = scan.taskLog(task).updates.filter(({ messages }) => messages.some((sent) => sent <= ordinal))
    const update = updatesSoFar.find(({ state }) => isTerminal(state))
    return { ordinal, kind: 'failedAgain', task, messages: update?.messages ?? NO_MESSAGES, isSkippedByNext: false }
  })
}

/** `1 s, 1.2 s, … 5.2 s`: Marathon's delays before the launches of a crash loop; empty if it had none. */
export function backoffDelaysText({ phrases, cursor, scan, chapter }: OverviewContext): string {
  // A timer before the first failure is the rest of an earlier chapter's delay, so it is left out.
  const timers = eventsUntil(chapter.events, cursor).filter(
    (event) => event.kind === 'backoff' && isAfterFirstFailure(chapter, event),
  )
  // When several instances fail together, each timer replaces the one before. Only the last of them counts.
  const effectiveTimers = timers.filter((timer, index) => {
    const next = timers[index + 1]
    return !next || scan.timeOf(next.ordinal) - scan.timeOf(timer.ordinal) >= scan.delayMs(timer.ordinal)
  })
  // Marathon also restarts the delay when an instance starts. Such a timer follows no new failure.
  const failuresBefore = effectiveTimers.map(({ ordinal }) => countStepsUntil(chapter.failures, ordinal))
  const delays = effectiveTimers
    .filter((_, index) => failuresBefore[index] !== failuresBefore[index - 1])
    .map(({ ordinal }) => phrases.duration(scan.delayMs(ordinal)))
  if (delays.length <= MAX_LISTED_DELAYS) return phrases.words.series(delays)
  return phrases.words.series([...delays.slice(0, MAX_LISTED_DELAYS - 1), `… ${delays.at(-1)}`])
}
